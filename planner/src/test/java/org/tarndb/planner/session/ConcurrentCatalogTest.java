package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;

/** Tests sequences, views and temporary tables that two sessions use at the same time. */
class ConcurrentCatalogTest {
    private final ScheduledDatabase db = new ScheduledDatabase();
    private final ScheduledDatabase.Connection first = db.connect();
    private final ScheduledDatabase.Connection second = db.connect();

    @BeforeEach
    void createObjects() {
        first.run("CREATE TABLE t (a int, b serial)");
        first.run("CREATE TABLE u (c int)");
        first.run("CREATE TABLE unused (a int)");
        first.run("CREATE SEQUENCE s");
        first.run("CREATE VIEW v AS SELECT a, c FROM t, u");
    }

    @AfterEach
    void close() {
        db.close();
    }

    /** Runs two statements in transactions. The second must wait until the first has committed. */
    private Call<String> race(String winner, String loser, String isolation) {
        first.run("BEGIN");
        first.run(winner);
        second.run("BEGIN ISOLATION LEVEL " + isolation);
        Call<String> call = second.startBlocked(loser);
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        return call;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CREATE TABLE IF NOT EXISTS n (id serial) | READ COMMITTED",
                "CREATE TABLE IF NOT EXISTS n (id serial) | SERIALIZABLE",
                "CREATE TABLE IF NOT EXISTS n AS SELECT 1 | READ COMMITTED",
                "CREATE SEQUENCE IF NOT EXISTS n | REPEATABLE READ",
                "CREATE SCHEMA IF NOT EXISTS n | REPEATABLE READ",
                "CREATE INDEX IF NOT EXISTS n ON t (a) | REPEATABLE READ",
                "CREATE INDEX ON t (a) | READ COMMITTED",
                "CREATE OR REPLACE VIEW n AS SELECT 1 | READ COMMITTED",
                "CREATE OR REPLACE VIEW v AS SELECT 1 a, 2 c | READ COMMITTED",
                "ALTER TABLE t ADD IF NOT EXISTS n serial | READ COMMITTED",
                "ALTER TABLE t DROP IF EXISTS b | READ COMMITTED",
                "ALTER TABLE IF EXISTS t RENAME TO n | READ COMMITTED",
                "DROP TABLE IF EXISTS t, u CASCADE | READ COMMITTED",
                "DROP VIEW IF EXISTS v | READ COMMITTED",
                "DROP SEQUENCE IF EXISTS s | READ COMMITTED",
                "DROP SCHEMA IF EXISTS public CASCADE | READ COMMITTED"
            })
    void conditionalStatementSucceedsInBothSessions(String sql, String isolation) {
        race(sql, sql, isolation).result();
        second.run("COMMIT");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CREATE VIEW n AS TABLE unused | DROP TABLE unused | DEPENDENT_OBJECTS",
                "DROP TABLE unused | CREATE VIEW n AS TABLE unused | UNDEFINED_TABLE",
                "CREATE VIEW n AS SELECT b FROM t | ALTER TABLE t DROP b | DEPENDENT_OBJECTS",
                "ALTER TABLE t DROP b | CREATE VIEW n AS SELECT b FROM t | UNDEFINED_COLUMN",
                "CREATE TABLE n (a int DEFAULT nextval('s')) | DROP SEQUENCE s | DEPENDENT_OBJECTS",
                "DROP SEQUENCE s | CREATE TABLE n (a int DEFAULT nextval('s')) | UNDEFINED_TABLE",
                "CREATE SEQUENCE n | CREATE INDEX n ON t (a) | DUPLICATE_TABLE"
            })
    void neverLeavesDanglingDependency(String winner, String loser, ErrorCode code) {
        ScheduledDatabase.failure(code, race(winner, loser, "READ COMMITTED"));
    }

    @Test
    void viewSurvivesConcurrentRenames() {
        first.run("BEGIN");
        first.run("ALTER TABLE t RENAME a TO x");
        second.run("ALTER TABLE u RENAME TO y");
        first.run("COMMIT");
        assertEquals("[]", first.run("SELECT a, c FROM v"));
    }

    @Test
    void restartingIdentityRemovesConcurrentlyInsertedRows() {
        race("INSERT INTO t (a) VALUES (1)", "TRUNCATE t RESTART IDENTITY", "READ COMMITTED")
                .result();
        second.run("INSERT INTO t (a) VALUES (2)");
        assertEquals("[[2, 1]]", second.run("TABLE t"));
    }

    @Test
    void insertThatWaitedForTruncateUsesRestartedSequence() {
        first.run("INSERT INTO t (a) VALUES (1)");
        race("TRUNCATE t RESTART IDENTITY", "INSERT INTO t (a) VALUES (2)", "READ COMMITTED")
                .result();
        assertEquals("[[2, 1]]", second.run("TABLE t"));
    }

    @Test
    void insertThatWaitedForNewSerialColumnGetsValue() {
        race("ALTER TABLE u ADD n serial", "INSERT INTO u (c) VALUES (2)", "READ COMMITTED")
                .result();
        assertEquals("[[2, 1]]", second.run("TABLE u"));
    }

    @Test
    void sessionsShareCounterButNotCurrentValue() {
        first.run("BEGIN");
        assertEquals("[[1]]", first.run("SELECT NEXT VALUE FOR s"));
        assertEquals("[[2]]", second.run("SELECT nextval('s')"));
        assertEquals("[[1]]", first.run("SELECT currval('s')"));
        first.run("ALTER SEQUENCE s INCREMENT 10");
        Call<String> next = second.startBlocked("SELECT nextval('s')");
        first.run("COMMIT");
        db.scheduler.runUntilIdle();
        assertEquals("[[12]]", next.result());
    }

    @Test
    void sequenceFunctionRunsEvenIfResultIsNotRead() {
        first.client.execute("SELECT setval('s', 41)");
        assertEquals("[[42]]", second.run("SELECT nextval('s')"));
    }

    @Test
    void temporaryTableIsPrivateAndEndsWithSession() {
        PreparedSql prepared = first.client.session().prepare("SELECT count(*) FROM t");
        first.run("CREATE TEMP TABLE t AS SELECT 1 AS mine");
        first.run("CREATE TEMP VIEW w AS TABLE unused");
        assertEquals(
                List.of(List.of(1L)),
                Client.readAll(Objects.requireNonNull(first.client
                        .session()
                        .execute(prepared, Client.parameters(), 0)
                        .rows())));
        assertEquals("[[0]]", second.run("SELECT count(*) FROM t"));
        assertEquals("[]", second.run("SELECT 1 FROM information_schema.columns WHERE column_name = 'mine'"));
        second.fails(
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "TABLE " + first.client.session().searchPath().temporarySchema() + ".t");
        second.run("ALTER TABLE unused RENAME a TO b");
        assertEquals("[]", first.run("SELECT a FROM w"));
        first.client.close();
        second.run("DROP TABLE unused");
        assertFalse(second.client.session().catalog().hasTemporarySchemas());
    }

    @Test
    void lockTimeoutSettingEndsWait() {
        first.run("BEGIN");
        first.run("DROP VIEW v");
        second.run("SET lock_timeout = '1s'");
        Call<String> call = second.startBlocked("DROP VIEW v");
        db.advanceSeconds(2);
        ScheduledDatabase.failure(ErrorCode.LOCK_TIMEOUT, call);
    }
}
