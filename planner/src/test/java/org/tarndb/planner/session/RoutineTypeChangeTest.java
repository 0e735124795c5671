package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;

/** Calls that start before a schema change and write after it. They must act as if they had started after it, or fail. */
class RoutineTypeChangeTest {
    private static final String SCALE = "ALTER TABLE t ALTER b TYPE numeric(9, 2) USING b / 100.0";
    private static final String SWAP =
            "CREATE TABLE n (%s); INSERT INTO n (id, a, b) SELECT id, a, b FROM t; DROP TABLE t; ALTER TABLE n RENAME TO t";

    private static final String REPLACE =
            "ALTER TABLE t ADD z int; UPDATE t SET z = b; ALTER TABLE t DROP b; ALTER TABLE t RENAME z TO b";

    private static final String UPDATE_ROW = "SELECT * INTO v FROM t FOR UPDATE; UPDATE t SET b = v.b + 1";
    private static final String UPDATE_VALUE = "SELECT b INTO v FROM t FOR UPDATE; UPDATE t SET b = v + 1";

    private static Connection createTables(ScheduledDatabase database, String function) {
        Connection connection = database.connect();
        connection.run("CREATE TABLE t (id int PRIMARY KEY, a int, b int)");
        connection.run("INSERT INTO t VALUES (1, 10, 250)");
        connection.run("CREATE TABLE log (n numeric)");
        connection.run(function);
        return connection;
    }

    /** Starts a statement that waits until the change is committed. */
    private static Call<String> runAcross(ScheduledDatabase database, Connection migration, String change, String sql) {
        migration.run("BEGIN");
        for (String statement : (change.startsWith("ALTER") ? change : SWAP.formatted(change)).split(";")) {
            migration.run(statement);
        }
        migration.run("TABLE t"); // Forces the cut-over.
        Call<String> call = database.connect().startBlocked(sql);
        migration.run("COMMIT");
        database.scheduler.runUntilIdle();
        return call;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "v t%ROWTYPE | " + UPDATE_ROW + " | id int, b int, a int | 251",
                "v t | " + UPDATE_ROW + " | id int, b int, a int | 251",
                "v t%ROWTYPE | " + UPDATE_ROW + " | " + SCALE + " | 3.50",
                "v t | v.id = 2; v.a = 3; v.b = 400; INSERT INTO t SELECT v.* | id int, b int, a int | 400",
                "v t | v.id = 2; v.b = 400; INSERT INTO t VALUES (v.*) | " + REPLACE + " | 400",
                "v record | v = jsonb_populate_record(NULL::t, '{\"id\": 2, \"b\": 400}'); INSERT INTO t SELECT v.*"
                        + " | id int, b int, a int | 400",
                "v t | v.id = 1; SELECT b INTO v.b FROM t FOR UPDATE; UPDATE t SET b = v.b + 1 | " + SCALE + " | 3.50",
                "v t.b%TYPE | " + UPDATE_VALUE + " | " + SCALE + " | 3.50",
                "v t.b%TYPE; t t | " + UPDATE_VALUE + " | " + SCALE + " | 3.50",
                "r t; v r.b%TYPE | " + UPDATE_VALUE + " | " + SCALE + " | 3.50"
            })
    void callerRestartsWithNewTypes(String declarations, String body, String change, String expected) {
        for (String mode : new String[] {"off", "prefer"}) {
            try (ScheduledDatabase database = new ScheduledDatabase()) {
                Connection migration = createTables(
                        database,
                        "CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$DECLARE %s; BEGIN %s; RETURN 1; END$$"
                                .formatted(declarations, body));
                migration.run("SET online_ddl = " + mode);
                runAcross(database, migration, change, "INSERT INTO log SELECT f()")
                        .result();
                assertEquals("[[" + expected + "]]", migration.run("SELECT max(b) FROM t"), mode);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT f()", "DO $$DECLARE v t; BEGIN " + UPDATE_ROW + "; COMMIT; END$$"})
    void callThatCannotRestartChangesNothing(String sql) {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection migration = createTables(
                    database,
                    "CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$DECLARE v t; BEGIN " + UPDATE_ROW
                            + "; END$$");
            ScheduledDatabase.failure(
                    ErrorCode.MIGRATION_CONFLICT, runAcross(database, migration, "id int, b int, a int", sql));
            assertEquals("[[250]]", migration.run("SELECT b FROM t"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id bigint, a int, b int", "ALTER TABLE t ALTER b TYPE bigint", "ALTER TABLE t ADD c int"})
    void wideningDoesNotDisturbCall(String change) {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection migration = createTables(
                    database,
                    "CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$DECLARE v t; w t.b%TYPE; BEGIN "
                            + UPDATE_ROW + "; END$$");
            runAcross(database, migration, change, "SELECT f()").result();
            assertEquals("[[251]]", migration.run("SELECT b FROM t"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SCALE, REPLACE, "ALTER TABLE t ADD c int"})
    void sqlFunctionDoesNotReturnOutdatedRowType(String change) {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection migration = createTables(
                    database, "CREATE FUNCTION f() RETURNS t LANGUAGE sql AS 'UPDATE t SET b = b + 1 RETURNING *'");
            ScheduledDatabase.failure(
                    ErrorCode.MIGRATION_CONFLICT, runAcross(database, migration, change, "SELECT b FROM f()"));
        }
    }

    @Test
    void readSnapshotDoesNotFillRowOfNewerTable() {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection migration = createTables(
                    database,
                    "CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql"
                            + " AS 'DECLARE v t; BEGIN SELECT * INTO v FROM t; RETURN v.b; END'");
            Connection reader = database.connect();
            reader.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
            reader.run("TABLE log");
            Stream.of(SWAP.formatted("id int, b int, a int").split(";")).forEach(migration::run);
            ScheduledDatabase.failure(ErrorCode.MIGRATION_CONFLICT, reader.start("SELECT f()"));
        }
    }

    /** PostgreSQL returns the same value. */
    @ParameterizedTest
    @ValueSource(strings = {"ADD c int", "ALTER s TYPE text"})
    void handlerCatchesErrorThatWideningHasNotCaused(String change) {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection migration = createTables(database, "ALTER TABLE t ADD s varchar(9)");
            migration.run("CREATE FUNCTION find(i int) RETURNS t LANGUAGE plpgsql"
                    + " AS 'DECLARE v t; BEGIN SELECT * INTO STRICT v FROM t WHERE id = i; RETURN v; END'");
            migration.run("CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql"
                    + " AS 'BEGIN RETURN (find(9)).b; EXCEPTION WHEN no_data_found THEN RETURN -1; END'");
            Connection reader = database.connect();
            reader.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
            reader.run("TABLE log");
            migration.run("ALTER TABLE t " + change);
            assertEquals("[[-1]]", reader.run("SELECT f()"));
        }
    }

    /** PostgreSQL rounds the value too. */
    @ParameterizedTest
    @ValueSource(strings = {"", "COMMIT;"})
    void ownChangeKeepsDeclaredType(String commit) {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection connection = createTables(
                    database, "DO $$DECLARE v t.b%TYPE; BEGIN " + SCALE + ";" + commit + UPDATE_VALUE + "; END$$");
            assertEquals("[[4.00]]", connection.run("SELECT b FROM t"));
        }
    }
}
