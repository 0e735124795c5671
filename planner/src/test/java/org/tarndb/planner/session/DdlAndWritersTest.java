package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Tests the locking rules in which Tarn differs from PostgreSQL. {@link ScheduleScriptTest} covers the others. */
class DdlAndWritersTest {
    private final ScheduledDatabase db = new ScheduledDatabase();
    private final ScheduledDatabase.Connection migration = db.connect();
    private final ScheduledDatabase.Connection first = db.connect();
    private final ScheduledDatabase.Connection second = db.connect();

    @BeforeEach
    void createTable() {
        migration.run("CREATE TABLE t (id serial PRIMARY KEY, n int)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private void advanceMillis(int millis) {
        for (int elapsed = 0; elapsed < millis; elapsed += 5) {
            db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(5));
            db.scheduler.runUntilIdle();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE t ADD x int",
                "CREATE INDEX ON t (n)",
                "LOCK t IN EXCLUSIVE MODE",
                "ALTER SEQUENCE t_id_seq CYCLE"
            })
    void waitingDdlLetsWritersPassAnIdleTransaction(String ddl) {
        first.run("BEGIN");
        first.run("INSERT INTO t (n) VALUES (1)");
        migration.run("BEGIN");
        Call<String> waiting = migration.startBlocked(ddl);
        Call<String> insert = second.startBlocked("INSERT INTO t (n) VALUES (2)");
        advanceMillis(10);
        assertEquals("1", insert.result());
        advanceMillis(5000);
        second.run("INSERT INTO t (n) VALUES (3)");
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        waiting.result();
        assertEquals("[[3]]", second.run("SELECT count(*) FROM t"));
    }

    /** Some writer is always open, so the DDL must eventually hold back new ones. */
    @ParameterizedTest
    @ValueSource(ints = {20, 400, 1500, 3000})
    void overlappingWritersDoNotStarveDdl(int transactionMillis) {
        List<ScheduledDatabase.Connection> writers = List.of(first, second);
        for (ScheduledDatabase.Connection writer : writers) {
            writer.run("BEGIN");
            writer.run("INSERT INTO t (n) VALUES (1)");
            advanceMillis(transactionMillis / 2);
        }
        Call<String> alter = migration.startBlocked("ALTER TABLE t ADD x int");
        for (int turn = 0; !alter.isDone(); turn++) {
            ScheduledDatabase.Connection writer = writers.get(turn % 2);
            writer.start("COMMIT");
            writer.start("BEGIN");
            writer.start("INSERT INTO t (n) VALUES (1)");
            advanceMillis(transactionMillis / 2);
        }
        alter.result();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER TABLE u ADD FOREIGN KEY (n) REFERENCES t", "TRUNCATE u, t", "DROP TABLE u, t"})
    void ddlOnTwoTablesDoesNotHoldOneWhileItWaitsForTheOther(String ddl) {
        migration.run("CREATE TABLE u (n int)");
        first.run("BEGIN");
        first.run("INSERT INTO t (n) VALUES (1)");
        Call<String> waiting = migration.startBlocked(ddl);
        Call<String> insert = second.startBlocked("INSERT INTO u VALUES (1)");
        advanceMillis(30);
        assertEquals("1", insert.result());
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        waiting.result();
    }

    @Test
    void writeDoesNotStoreLabelThatHasChangedItsMeaning() {
        migration.run("CREATE TYPE state AS ENUM ('paid', 'open')");
        migration.run("CREATE TABLE bill (s state)");
        first.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        first.run("SELECT 1");
        migration.run("ALTER TYPE state ADD VALUE 'late'");
        first.run("SAVEPOINT s");
        first.run("INSERT INTO bill VALUES ('paid')");
        first.run("ROLLBACK TO s");
        migration.run("ALTER TYPE state RENAME VALUE 'paid' TO 'void'");
        first.fails(ErrorCode.SCHEMA_CHANGED, "INSERT INTO bill VALUES ('paid')");
    }

    @Test
    void onlineBuildDoesNotInvalidateUncommittedDdl() {
        migration.run("BEGIN");
        migration.run("ALTER TABLE t DROP n");
        first.fails(ErrorCode.OBJECT_IN_USE, "CREATE INDEX ON t (n) ONLINE");
        first.run("CREATE INDEX ON t (id) ONLINE NOWAIT");
        migration.run("COMMIT");
    }

    @Test
    void failedCommitEndsTheBlock() {
        migration.run("ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES t DEFERRABLE INITIALLY DEFERRED");
        migration.run("BEGIN");
        migration.run("INSERT INTO t VALUES (1, 2)");
        migration.fails(ErrorCode.FOREIGN_KEY_VIOLATION, "COMMIT");
        assertEquals("[]", migration.run("SELECT n FROM t"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE bill SET n = nextval('t_id_seq') RETURNING s",
                "INSERT INTO bill VALUES (1, 'open', nextval('t_id_seq')) ON CONFLICT (id) DO UPDATE SET n = 0 RETURNING s"
            })
    void newLabelDoesNotRestartStatementWithSideEffects(String sql) {
        migration.run("CREATE TYPE state AS ENUM ('open')");
        migration.run("CREATE TABLE bill (id int PRIMARY KEY, s state, n bigint)");
        migration.run("INSERT INTO bill VALUES (1, 'open', 0)");
        first.run("BEGIN");
        first.run("SELECT * FROM bill FOR UPDATE");
        Call<String> waiting = second.startBlocked(sql);
        migration.run("ALTER TYPE state ADD VALUE 'paid'");
        first.run("UPDATE bill SET s = 'paid'");
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        ScheduledDatabase.failure(ErrorCode.OBJECT_IN_USE, waiting);
        assertEquals("[[2]]", migration.run("SELECT nextval('t_id_seq')"));
    }

    @Test
    void writeFailsIfItsSourceWasReplacedAfterTheReadSnapshot() {
        migration.run("CREATE TABLE u AS SELECT 1 AS n");
        first.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        first.run("SELECT 1");
        migration.run("DROP TABLE u");
        migration.run("CREATE TABLE u AS SELECT 2 AS n");
        first.fails(ErrorCode.SCHEMA_CHANGED, "INSERT INTO t (n) TABLE u");
    }

    @Test
    void ddlDoesNotRepeatItsSideEffects() {
        migration.run("CREATE TABLE u AS SELECT 1 AS n");
        migration.run("BEGIN");
        migration.run("ALTER TABLE t ADD m int");
        Call<String> alter = first.startBlocked("ALTER TABLE u ADD c int DEFAULT nextval('t_id_seq') REFERENCES t");
        migration.run("INSERT INTO t (id) VALUES (1), (2)");
        migration.run("COMMIT");
        db.scheduler.runUntilIdle();
        ScheduledDatabase.failure(ErrorCode.OBJECT_IN_USE, alter);
        assertEquals("[[2]]", migration.run("SELECT nextval('t_id_seq')"));
    }

    @Test
    void createTableAsRejectsViewThatWasReplacedWithLockingQuery() {
        migration.run("CREATE VIEW v AS TABLE t");
        migration.run("BEGIN");
        migration.run("CREATE OR REPLACE VIEW v AS SELECT * FROM t FOR UPDATE");
        Call<String> create = first.startBlocked("CREATE TABLE u AS TABLE v");
        migration.run("COMMIT");
        db.scheduler.runUntilIdle();
        ScheduledDatabase.failure(ErrorCode.FEATURE_NOT_SUPPORTED, create);
    }

    /** The lock of a foreign key check covers that of a later read, which therefore does not wait again. */
    @Test
    void writeSeesUnconfirmedTruncationAfterForeignKeyCheck() {
        ControlledJournal journal = new ControlledJournal();
        journal.setAutomatic(true);
        try (InMemoryDatabase slow = new InMemoryDatabase(
                Database.withJournal(
                        "slow",
                        InMemoryDatabase.env(db.scheduler),
                        DatabaseOptions.defaults(),
                        JobOptions.DEFAULT,
                        journal),
                SqlEngine.PlanningPath.SIMPLE_FIRST)) {
            Client writer = slow.connect();
            writer.run("CREATE TABLE parent (id int PRIMARY KEY)");
            writer.run("CREATE TABLE child (id int REFERENCES parent)");
            writer.run("INSERT INTO parent VALUES (1), (2)");
            writer.run("INSERT INTO child VALUES (1)");
            journal.setAutomatic(false);
            db.scheduler.actor("truncate").call(() -> slow.connect().outcome("TRUNCATE child"));
            writer.run("BEGIN");
            writer.run("DELETE FROM parent WHERE id = 2");
            Call<String> insert = db.scheduler
                    .actor("writer")
                    .call(() -> writer.outcome("INSERT INTO parent SELECT id + 10 FROM child"));
            journal.pendingCsns().forEach(journal::acknowledge);
            journal.setAutomatic(true);
            db.scheduler.runUntilIdle();
            assertEquals("0", insert.result());
        }
    }

    @Test
    void listsLocksOnRowsWhoseKeyHasAnUncommittedType() {
        migration.run("CREATE TABLE u (id uuid PRIMARY KEY)");
        migration.run("BEGIN");
        migration.run("ALTER TABLE u ALTER id TYPE text");
        migration.run("INSERT INTO u VALUES ('a')");
        first.run("SELECT * FROM information_schema.tarn_locks");
        migration.run("ROLLBACK");
    }

    @Test
    void cycleThroughWaitingDdlIsNoDeadlock() {
        migration.run("CREATE TABLE u AS SELECT 1 AS n");
        first.run("BEGIN");
        first.run("INSERT INTO t (n) VALUES (1)");
        second.run("BEGIN");
        second.run("UPDATE u SET n = 2");
        Call<String> alter = migration.startBlocked("ALTER TABLE t ADD x int");
        Call<String> insert = second.startBlocked("INSERT INTO t (n) VALUES (2)");
        Call<String> update = first.startBlocked("UPDATE u SET n = 3");
        advanceMillis(10);
        insert.result();
        second.run("COMMIT");
        db.scheduler.runUntilIdle();
        update.result();
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        alter.result();
    }

    @Test
    void queriesAndOnlineJobsDoNotWait() {
        first.run("BEGIN");
        first.run("SELECT * FROM t");
        migration.run("BEGIN");
        migration.run("ALTER TABLE t ADD x int");
        assertEquals("[]", first.run("SELECT * FROM t"));
        second.run("CREATE INDEX ON t (n) ONLINE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void migrationNeverCopiesFromOutdatedReadSnapshot(boolean alterComesFirst) {
        first.run("BEGIN");
        first.run("INSERT INTO t (n) VALUES (1)");
        migration.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        if (!alterComesFirst) {
            migration.run("SELECT 1");
        }
        Call<String> rename = migration.startBlocked("ALTER TABLE t RENAME TO previous");
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        rename.result();
        if (alterComesFirst) {
            assertEquals("1", migration.run("CREATE TABLE t AS TABLE previous"));
        } else {
            migration.fails(ErrorCode.SERIALIZATION_FAILURE, "CREATE TABLE t AS TABLE previous");
        }
    }

    @Test
    void writeDoesNotUseTableThatAnotherHasHidden() {
        migration.run("CREATE SCHEMA app");
        first.run("SET search_path = app, public");
        first.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        first.run("SELECT 1");
        migration.run("CREATE TABLE app.t (n int)");
        first.fails(ErrorCode.SCHEMA_CHANGED, "INSERT INTO t (n) VALUES (1)");
    }

    @Test
    void explainAnalyzeRunsThePlanForTheNewDefinition() {
        migration.run("BEGIN");
        migration.run("ALTER TABLE t ALTER n SET DEFAULT 7");
        first.run("BEGIN");
        Call<String> explain = first.startBlocked("EXPLAIN ANALYZE INSERT INTO t DEFAULT VALUES");
        migration.run("COMMIT");
        db.scheduler.runUntilIdle();
        explain.result();
        assertEquals("[[1, 7]]", first.run("TABLE t"));
    }

    /** Each wait lets the other connection change a row that the update has yet to reach, and add one more. */
    @Test
    void wholeTableUpdateFinishesDespiteEndlessChanges() {
        migration.run("INSERT INTO t (n) SELECT 0 FROM generate_series(1, 300)");
        migration.run("CREATE SEQUENCE calls");
        List<ScheduledDatabase.Connection> writers = List.of(first, second);
        first.run("BEGIN");
        first.run("UPDATE t SET n = 10 WHERE id = 1");
        Call<String> update = migration.startBlocked("UPDATE t SET n = n + 1 WHERE nextval('calls') > 0");
        for (int id = 2; id <= 300; id++) {
            assertFalse(update.isDone());
            ScheduledDatabase.Connection next = writers.get((id - 1) % 2);
            next.run("BEGIN");
            next.run("INSERT INTO t (n) VALUES (0)");
            next.run(id % 3 == 0 ? "DELETE FROM t WHERE id = ?" : "UPDATE t SET n = 10, id = -id WHERE id = ?", id);
            writers.get(id % 2).run("COMMIT");
            db.scheduler.runUntilIdle();
        }
        second.run("COMMIT");
        db.scheduler.runUntilIdle();
        assertEquals("200", update.result());
        assertEquals("[[0, 299], [11, 200]]", first.run("SELECT n, count(*) FROM t GROUP BY n ORDER BY n"));
        assertEquals("[[true]]", first.run("SELECT nextval('calls') <= 501"));
    }

    @Test
    void rowLimitOfTheClientLimitsLocksAndSideEffects() {
        migration.run("INSERT INTO t (n) VALUES (1), (2)");
        first.run("BEGIN");
        first.client.session().setMaxRows(1);
        assertEquals("[[1]]", first.run("SELECT n FROM t ORDER BY id FOR UPDATE"));
        assertEquals("[[2]]", second.run("SELECT n FROM t FOR UPDATE SKIP LOCKED"));
        assertEquals("[[3]]", first.run("SELECT nextval('t_id_seq') FROM t"));
        assertEquals("[[4]]", second.run("SELECT nextval('t_id_seq')"));
        first.client.session().setCopyOutput(new StringWriter());
        assertEquals("2", first.run("COPY (SELECT n FROM t FOR UPDATE) TO STDOUT"));
    }

    @Test
    void rowLimitOfTheClientDoesNotApplyWithinDo() {
        migration.run("INSERT INTO t (n) VALUES (1), (2)");
        first.run("BEGIN");
        first.client.session().setMaxRows(1);
        first.run("DO $$ BEGIN PERFORM n FROM t FOR UPDATE; END $$");
        assertEquals("[]", second.run("SELECT n FROM t FOR UPDATE SKIP LOCKED"));
    }
}
