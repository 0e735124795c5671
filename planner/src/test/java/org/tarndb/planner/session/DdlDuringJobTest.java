package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Tests of how jobs and deferred locks interact with other statements. */
class DdlDuringJobTest {
    private static final String SLOW = " ONLINE NOWAIT WITH (max_rows_per_second = 1)";

    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final ControlledJournal journal = new ControlledJournal();
    private final InMemoryDatabase db = new InMemoryDatabase(
            Database.withJournal(
                    "test", InMemoryDatabase.env(scheduler), DatabaseOptions.defaults(), JobOptions.DEFAULT, journal),
            SqlEngine.PlanningPath.SIMPLE_FIRST);
    private final Client migration = db.connect();
    private final Client other = db.connect();
    private int calls;

    @BeforeEach
    void createTables() {
        journal.setAutomatic(true);
        run(migration, """
                CREATE TABLE p (id int PRIMARY KEY);
                CREATE TABLE t (id int PRIMARY KEY, b int);
                CREATE INDEX t_id ON t (id);
                INSERT INTO p SELECT generate_series(1, 9);
                INSERT INTO t SELECT n, n FROM generate_series(1, 10) n""");
    }

    @AfterEach
    void close() {
        db.close();
        scheduler.close();
    }

    private Call<?> start(Client client, String statements) {
        Call<?> call = scheduler
                .actor("client " + ++calls)
                .submit(() -> Stream.of(statements.split(";")).forEach(client::run));
        scheduler.runUntilIdle();
        return call;
    }

    private void run(Client client, String statements) {
        start(client, statements).result();
    }

    private void fails(ErrorCode code, Client client, String statements) {
        assertEquals(
                code, start(client, statements).failure(TarnException.class).code(), statements);
    }

    private void finishJob() {
        run(migration, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
        assertEquals("[[DONE]]", migration.text("SELECT phase FROM information_schema.tarn_jobs"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replayWaitsForRemovalOfItsJob(boolean journalFails) {
        run(migration, "SET online_ddl = prefer; SET lock_timeout = 0; BEGIN; CREATE INDEX t_b ON t (b)");
        run(migration, "ALTER TABLE t ADD at timestamptz; UPDATE t SET at = now(); DELETE FROM t WHERE at < now()");
        scheduler.advance(TimeUnit.SECONDS.toNanos(1));
        run(other, "INSERT INTO t VALUES (11, 11)");
        journal.setAutomatic(false);
        Call<?> commit = start(migration, "COMMIT");
        for (int i = 0; i < 5; i++) {
            scheduler.advance(TimeUnit.SECONDS.toNanos(1));
            scheduler.runUntilIdle();
        }
        assertTrue(commit.isBlocked());
        if (journalFails) {
            journal.fail(journal.pendingCsns().get(0));
            scheduler.runUntilIdle();
            assertNotEquals(
                    ErrorCode.OBJECT_IN_USE, commit.failure(TarnException.class).code());
        } else {
            journal.setAutomatic(true);
            scheduler.runUntilIdle();
            commit.result();
            assertEquals("[[11, 1]]", other.text("SELECT count(*), count(DISTINCT at) FROM t"));
        }
    }

    @Test
    void keepsOwnerOfNewSequence() {
        run(migration, "CREATE USER a; CREATE USER b; ALTER TABLE t OWNER TO a; ALTER TABLE t ADD n serial" + SLOW);
        for (String sql : List.of("ALTER TABLE t OWNER TO b", "REASSIGN OWNED BY a TO b")) {
            fails(ErrorCode.OBJECT_IN_USE, other, sql);
        }
        run(other, "GRANT SELECT ON t TO b; ALTER TABLE p OWNER TO b; ALTER USER a RENAME TO c");
        finishJob();
        run(other, "REASSIGN OWNED BY c TO b; DROP USER c; SET ROLE b; INSERT INTO t VALUES (11)");
    }

    @Test
    void rejectsNewDependentOfObjectThatJobDrops() {
        run(migration, "ALTER TABLE t ADD n serial; CREATE VIEW v AS SELECT n FROM t");
        run(migration, "ALTER TABLE t DROP n CASCADE, ALTER b SET NOT NULL" + SLOW);
        fails(ErrorCode.OBJECT_IN_USE, other, "CREATE VIEW w AS TABLE v");
        fails(ErrorCode.OBJECT_IN_USE, other, "ALTER TABLE p ADD n int DEFAULT nextval('t_n_seq')");
        finishJob();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE VIEW v AS SELECT id FROM t",
                "CREATE VIEW v AS SELECT id FROM p JOIN t USING (id)",
                "SET online_ddl = prefer; CREATE VIEW v AS SELECT id FROM t",
                "CREATE TABLE c (id int REFERENCES t)",
                "DROP INDEX t_id",
                "CREATE INDEX ON t (b)",
                "COMMENT ON TABLE t IS 'x'",
                "ALTER TABLE t ADD y int"
            })
    void waitingDdlLetsMigrationCommit(String sql) {
        run(migration, "SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD x int");
        Call<?> waiting = start(other, sql);
        assertTrue(waiting.isBlocked());
        run(migration, "COMMIT");
        waiting.result();
    }

    @Test
    void waitingMigrationLetsCreatorOfViewAlterTable() {
        run(other, "BEGIN; CREATE VIEW v AS SELECT id FROM t");
        Call<?> waiting = start(migration, "SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD x int; COMMIT");
        run(other, "ALTER TABLE t ADD y int; COMMIT");
        waiting.result();
    }

    @Test
    void validationSeesParentRowOfOwnTransaction() {
        run(migration, "ALTER TABLE t ADD CONSTRAINT fk FOREIGN KEY (b) REFERENCES p NOT VALID");
        run(migration, """
                SET online_ddl = prefer; BEGIN; INSERT INTO p VALUES (10);
                ALTER TABLE t ALTER b SET NOT NULL, VALIDATE CONSTRAINT fk; COMMIT""");
    }

    @Test
    void jobValidatesKeyToAlteredParent() {
        run(migration, "ALTER TABLE t ADD CONSTRAINT fk FOREIGN KEY (b) REFERENCES p NOT VALID");
        String validate = "BEGIN; ALTER TABLE p ADD note text; ALTER TABLE t VALIDATE CONSTRAINT fk";
        fails(ErrorCode.FOREIGN_KEY_VIOLATION, migration, "SET online_ddl = require; " + validate);
        run(migration, "ROLLBACK; INSERT INTO p VALUES (10); " + validate);
        run(other, "INSERT INTO p VALUES (11); INSERT INTO t VALUES (11, 11)");
        run(migration, "COMMIT");
        assertEquals(true, other.value("SELECT convalidated FROM pg_constraint WHERE conname = 'fk'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", ADD n int"})
    void rejectsOrphanWhileIndexOfForeignKeyIsBuilt(String more) {
        run(migration, "INSERT INTO p VALUES (10)");
        run(migration, "ALTER TABLE t ADD CONSTRAINT t FOREIGN KEY (b) REFERENCES p" + more + SLOW);
        fails(ErrorCode.FOREIGN_KEY_VIOLATION, other, "INSERT INTO t VALUES (11, 11)");
        fails(ErrorCode.FOREIGN_KEY_VIOLATION, other, "UPDATE t SET b = 11 WHERE id = 9");
        run(other, "INSERT INTO t VALUES (11, 1), (12, NULL)");
        finishJob();
    }

    @Test
    void abortOfIdleMigrationCancelsItsJob() {
        run(migration, "SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER b SET NOT NULL");
        journal.setAutomatic(false);
        Call<?> lost = start(other, "INSERT INTO p VALUES (10)");
        run(migration, "CREATE TABLE n (a int)");
        journal.reject(journal.pendingCsns().get(0));
        journal.setAutomatic(true);
        scheduler.runUntilIdle();
        lost.failure(TarnException.class);
        run(other, "INSERT INTO t VALUES (11, NULL)");
        fails(ErrorCode.DEPENDENCY_ROLLED_BACK, migration, "COMMIT");
    }
}
