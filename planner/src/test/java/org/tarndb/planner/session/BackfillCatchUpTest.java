package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;

/** Tests of the rounds that bring a backfill up to date, on a virtual clock. */
class BackfillCatchUpTest {
    private static final String SLOW_UPDATE =
            "UPDATE t SET copy = n + CASE WHEN id % 10 = 0 THEN 0 * (pg_sleep(0.01) IS NULL)::int ELSE 0 END";

    private final ScheduledDatabase database = new ScheduledDatabase();
    private final Connection migration = database.connect();
    private final Connection writer = database.connect();

    @AfterEach
    void close() {
        database.close();
    }

    private void createTable() {
        writer.run("CREATE TABLE t (id int PRIMARY KEY, n int, copy int)");
        writer.run("INSERT INTO t SELECT i, 0 FROM generate_series(0, 2999) i");
    }

    private Call<String> startWrite(int first) {
        return writer.start("UPDATE t SET n = n + 1 WHERE id BETWEEN ? AND ?", first, first + 29);
    }

    private void tick() {
        database.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(10));
        database.scheduler.runUntilIdle();
    }

    /** The backfill needs a tick for 10 rows, and 300 ticks for all. The writer changes 30 rows in each tick. */
    @Test
    void slowsWriterThatOutpacesTheRounds() {
        createTable();
        migration.run("SET online_ddl = require");
        migration.run("SET online_dml = on");
        Call<String> backfill = migration.start(SLOW_UPDATE);
        int longestWait = 0;
        for (int first = 0; !backfill.isDone(); first = (first + 30) % 3000) {
            Call<String> write = startWrite(first);
            int ticks = 0;
            do {
                tick();
                ticks++;
            } while (!write.isDone());
            assertEquals("30", write.result());
            longestWait = Math.max(longestWait, ticks);
        }

        assertEquals("3000", backfill.result());
        assertTrue(longestWait < 100, "a write waited for " + longestWait + " ticks");
        assertEquals("[[true]]", writer.run("SELECT count(*) <= 30 FROM t WHERE copy IS DISTINCT FROM n"));
        assertEquals("3000", writer.run("UPDATE t SET n = 0"), "the delay has ended");
    }

    /** Without the delay, each round would process the whole table again, and take 300 ticks. */
    @Test
    void slowsWriterOnlyDuringRoundsBetweenStatements() {
        createTable();
        migration.run("SET online_ddl = require");
        migration.run("SET online_dml = on");
        migration.run("BEGIN");
        ticksUnderLoad(SLOW_UPDATE);
        int ticks = 0;
        for (int i = 0; i < 8; i++) {
            ticks += ticksUnderLoad("UPDATE t SET copy = n WHERE id = " + i);
        }
        assertTrue(ticks < 4 * 300, "the statements took " + ticks + " ticks");
        migration.run("ROLLBACK");
    }

    /** Runs a statement of the migration beside the writer, and checks that no delay outlasts it. */
    private int ticksUnderLoad(String sql) {
        Call<String> statement = migration.start(sql);
        Call<String> write = startWrite(0);
        int ticks = 0;
        for (; !statement.isDone(); ticks++) {
            tick();
            write = write.isDone() ? startWrite(ticks * 30 % 3000) : write;
        }
        assertFalse(statement.result().startsWith("error"));
        assertEquals("30", write.result());
        assertEquals("30", startWrite(0).result());
        return ticks;
    }

    /** The first round of the commit causes a delay. Storing its result then evaluates the link for every row. */
    @Test
    void doesNotSlowWriterWhileResultIsFirstStored() {
        beginWithSlowFunction();
        runBesideUndelayedWriter("UPDATE t SET copy = t.n + u.n FROM u WHERE u.id = slow_zero(t.id)");
        writer.run("UPDATE t SET n = n + 1");
        runBesideUndelayedWriter("COMMIT");
        assertEquals("[[3000]]", writer.run("SELECT count(*) FROM t WHERE copy = n"));
    }

    @Test
    void doesNotSlowWriterForFewChangesThatAffectManyRows() {
        beginWithSlowFunction();
        runBesideUndelayedWriter("UPDATE t SET copy = u.n + slow_zero(t.id) FROM u WHERE u.id = t.id / 3000");
        for (int i = 0; i < 2; i++) {
            writer.run("UPDATE u SET n = n + 1");
            assertTrue(runBesideUndelayedWriter("DELETE FROM t WHERE id = -1") > 0, "the round repairs the rows");
        }
        migration.run("ROLLBACK");
    }

    /** The commit takes time only if it evaluates row 500 again, which no writer has changed. */
    @ParameterizedTest
    @CsvSource({"10, true", "11, false"})
    void longMigrationRepeatsOnlyStatementsOfFewRows(int rows, boolean isRepeated) {
        beginWithSlowFunction();
        for (int i = 0; i < 4; i++) {
            migration.run("DELETE FROM t WHERE id = -1");
        }
        runBesideUndelayedWriter("UPDATE t SET copy = slow_zero(id) WHERE id >= 500 AND id < " + (500 + rows));
        Call<String> commit = migration.start("COMMIT");
        assertEquals(isRepeated, !commit.isDone());
        while (!commit.isDone()) {
            tick();
        }
        assertEquals("[[" + rows + "]]", writer.run("SELECT count(copy) FROM t"));
    }

    /** Starts a migration. The function needs 10 ticks for every 500th row. */
    private void beginWithSlowFunction() {
        createTable();
        writer.run("CREATE TABLE u (id int PRIMARY KEY, n int)");
        writer.run("INSERT INTO u VALUES (0, 0)");
        writer.run("""
                CREATE FUNCTION slow_zero(id int) RETURNS int IMMUTABLE LANGUAGE plpgsql
                AS $$BEGIN IF id % 500 = 0 THEN PERFORM pg_sleep(0.1); END IF; RETURN 0; END$$""");
        migration.run("SET online_ddl = require");
        migration.run("SET online_dml = on");
        migration.run("BEGIN");
        migration.run("DROP TABLE IF EXISTS missing");
    }

    /** Runs a statement of the migration, and in each tick a write that must not wait. Returns the number of ticks. */
    private int runBesideUndelayedWriter(String sql) {
        Call<String> statement = migration.start(sql);
        int ticks = 0;
        for (; !statement.isDone(); ticks++) {
            assertTrue(startWrite(1).isDone(), "the writer waits");
            tick();
        }
        assertFalse(statement.result().startsWith("error"));
        return ticks;
    }

    /** The function finds its row only in a repair, which must have the restrictions of the statement. */
    @ParameterizedTest
    @ValueSource(strings = {"CREATE MATERIALIZED VIEW v AS SELECT id, escalate(id) FROM t", "CALL fill()"})
    void repairCannotResetRole(String statement) {
        migration.run("CREATE ROLE app");
        migration.run("GRANT ALL ON SCHEMA public TO app");
        migration.run("SET ROLE app");
        migration.run("CREATE TABLE t (id int PRIMARY KEY, who text)");
        migration.run("""
                CREATE FUNCTION escalate(id int) RETURNS text LANGUAGE plpgsql
                AS $$BEGIN PERFORM set_config('role', 'none', true); RETURN current_user; END$$""");
        migration.run("CREATE PROCEDURE fill() SECURITY DEFINER LANGUAGE plpgsql"
                + " AS $$BEGIN UPDATE t SET who = escalate(id); END$$");
        migration.run("SET online_ddl = prefer");
        migration.run("SET online_dml = on");
        migration.run("BEGIN");
        migration.run("DROP TABLE IF EXISTS missing");
        migration.run(statement);
        writer.run("INSERT INTO t VALUES (1)");
        migration.fails(ErrorCode.INSUFFICIENT_PRIVILEGE, "COMMIT");
    }

    @Test
    void pauseLiftsTheDelay() {
        createTable();
        migration.run(SLOW_UPDATE + " ONLINE NOWAIT");
        Call<String> write = startWrite(0);
        for (int ticks = 1; write.isDone(); ticks++) {
            assertTrue(ticks < 3000, () -> "no delay: " + migration.run("TABLE information_schema.tarn_jobs"));
            tick();
            write = startWrite(ticks * 30 % 3000);
        }
        migration.run("ALTER JOB t PAUSE");
        for (int i = 0; i < 300; i++) {
            tick(); // The job notices the pause after a batch of rows.
        }
        assertEquals("3000", writer.run("UPDATE t SET n = 0"));
        migration.run("ALTER JOB t CANCEL");
    }

    @Test
    void deferredViolationFailsOnlyIfNoLaterStatementRepairsIt() {
        writer.run("CREATE TABLE parent (id int PRIMARY KEY)");
        writer.run("CREATE TABLE child (id int REFERENCES parent DEFERRABLE INITIALLY DEFERRED)");
        writer.run("INSERT INTO parent VALUES (1), (2)");
        migration.run("SET online_ddl = prefer");
        migration.run("SET online_dml = on");
        for (int id = 1; id <= 2; id++) {
            migration.run("BEGIN");
            migration.run("DROP TABLE IF EXISTS missing");
            migration.run("DELETE FROM parent WHERE id = " + id);
            if (id == 1) {
                migration.run("DELETE FROM child WHERE id = 1");
            }
            writer.run("INSERT INTO child VALUES (?)", id);
            if (id == 1) {
                migration.run("COMMIT");
                assertEquals("[]", writer.run("TABLE child"));
            } else {
                migration.fails(ErrorCode.FOREIGN_KEY_VIOLATION, "COMMIT");
            }
        }
    }
}
