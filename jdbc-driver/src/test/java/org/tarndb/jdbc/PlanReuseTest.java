package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that plans outlast the ways in which test suites reset a database, but no change of a definition. */
class PlanReuseTest {
    private static final String INSERT = "INSERT INTO t (code) VALUES ('x') RETURNING id";
    private static final String COUNT = "SELECT count(*) FROM t a JOIN codes b USING (code)";

    private final String name = UUID.randomUUID().toString();
    private final Connection template = DriverManager.getConnection("jdbc:tarn:mem:" + name + ";keep_open=false");

    PlanReuseTest() throws SQLException {
        run(template, """
                CREATE TABLE t (id serial PRIMARY KEY, code text);
                CREATE VIEW codes AS SELECT DISTINCT code FROM t;
                CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1';
                CREATE SCHEMA tarn;
                CREATE TABLE tarn.hidden AS SELECT 1 AS n;
                CREATE TABLE public.hidden AS SELECT 2 AS n;
                CREATE ROLE reader;
                GRANT SELECT ON tarn.hidden, public.hidden TO reader""");
    }

    @AfterEach
    void close() throws SQLException {
        template.close();
    }

    private Connection fork() throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:mem:;template=" + name);
    }

    private static Object value(Connection connection, String sql) throws SQLException {
        return column(connection, sql).get(0);
    }

    /** Returns the number of plan cache misses, including this query's own. */
    private static long planCacheMisses(Connection connection) throws SQLException {
        String sql = "SELECT value FROM information_schema.tarn_metrics WHERE name LIKE '%plan.cache.misses'";
        return ((Number) value(connection, sql)).longValue();
    }

    @Test
    void databasesDoNotShareExpressionsOnDifferentRangeTypes() throws SQLException {
        for (String subtype : List.of("float8", "int8")) {
            try (Connection connection = Sql.connect()) {
                run(connection, "CREATE TYPE r AS RANGE (subtype = " + subtype + "); CREATE TABLE t (v r)");
                run(connection, "CREATE UNIQUE INDEX ON t (lower(v))");
                assertEquals(1, run(connection, "INSERT INTO t VALUES ('[1,2)')"));
            }
        }
    }

    @Test
    void forksSharePlansButNotRows() throws SQLException {
        try (Connection first = fork();
                Connection second = fork()) {
            assertEquals(1, value(first, INSERT));
            assertEquals(2, value(first, INSERT));
            assertEquals(2L, value(first, COUNT));
            long before = planCacheMisses(second);
            assertEquals(0L, value(second, COUNT));
            assertEquals(1, value(second, INSERT));
            assertEquals(1L, value(second, COUNT));
            assertEquals(before, planCacheMisses(second));
            assertEquals(2L, value(first, COUNT));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TRUNCATE t RESTART IDENTITY",
                "DELETE FROM t; ALTER SEQUENCE t_id_seq RESTART",
                "CREATE TABLE other (n serial); DROP TABLE other; TRUNCATE t RESTART IDENTITY"
            })
    void plansOutlastAReset(String reset) throws SQLException {
        assertEquals(1, value(template, INSERT));
        assertEquals(1L, value(template, COUNT));
        run(template, reset);
        long before = planCacheMisses(template);
        assertEquals(0L, value(template, COUNT));
        assertEquals(1, value(template, INSERT));
        assertEquals(before, planCacheMisses(template));
    }

    @Test
    void preparedStatementFollowsARestartAndItsRollback() throws SQLException {
        try (PreparedStatement insert = template.prepareStatement(INSERT)) {
            assertEquals(1, nextId(insert));
            run(template, "BEGIN; ALTER SEQUENCE t_id_seq RESTART 50");
            assertEquals(50, nextId(insert));
            assertEquals(50L, value(template, "SELECT last_value FROM t_id_seq"));
            run(template, "ROLLBACK");
            assertEquals(2, nextId(insert));
            assertEquals(2L, value(template, "SELECT last_value FROM t_id_seq"));
        }
    }

    private static int nextId(PreparedStatement insert) throws SQLException {
        try (ResultSet rows = insert.executeQuery()) {
            rows.next();
            return rows.getInt(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "SELECT n FROM hidden | 1 | DROP TABLE tarn.hidden | 2",
                "SELECT n FROM hidden | 1 | ALTER SCHEMA tarn RENAME TO other | 2",
                "SELECT n FROM hidden | 1 | CREATE TEMP TABLE hidden AS SELECT 3 AS n | 3",
                "SELECT count(*)::int FROM t | 0 | CREATE VIEW tarn.t AS SELECT 1 | 1",
                "SELECT f() | 1 | CREATE OR REPLACE FUNCTION public.f() RETURNS int LANGUAGE sql AS 'SELECT 2' | 2",
                "INSERT INTO t DEFAULT VALUES RETURNING id | 1 | ALTER TABLE t ALTER id SET DEFAULT 7 | 7",
                "INSERT INTO t DEFAULT VALUES RETURNING id | 1 | ALTER SEQUENCE t_id_seq RESTART 9 | 9"
            })
    void changeAffectsOnlyItsFork(String sql, int original, String change, int changed) throws SQLException {
        for (boolean changes : new boolean[] {false, true, false}) {
            try (Connection fork = fork()) {
                if (changes) {
                    run(fork, change);
                }
                assertEquals(changes ? changed : original, value(fork, sql));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                INSERT,
                COUNT,
                "SELECT * FROM json_table('[1]', '$[*]' COLUMNS (a int PATH '$')) j",
                "SELECT f() FROM generate_series(1, 2) n WHERE n NOT IN (SELECT id FROM t)"
            })
    void sharedPlanDoesNotRetainItsFork(String sql) throws SQLException {
        WeakReference<?> session = runInClosedFork(sql);
        for (int i = 0; i < 10 && !session.refersTo(null); i++) {
            System.gc();
        }
        assertTrue(session.refersTo(null));
    }

    private WeakReference<?> runInClosedFork(String sql) throws SQLException {
        try (Connection fork = fork()) {
            value(fork, sql);
            return new WeakReference<>(((TarnConnection) fork).session());
        }
    }

    @Test
    void literalIsReadInTheTimeZoneOfEachFork() throws SQLException {
        String sql = "SELECT extract(epoch FROM '1970-01-01 00:00'::timestamptz)::int";
        for (int hours = 0; hours < 3; hours++) {
            try (Connection fork = fork()) {
                run(fork, "SET TIME ZONE " + hours);
                assertEquals(-3600 * hours, value(fork, sql));
            }
        }
    }

    @Test
    void planIsSharedWithAForkOfAForkThatHasOtherOptions() throws SQLException {
        String address = "jdbc:tarn:mem:" + name + "-fork;keep_open=false;template=" + name;
        try (Connection first = DriverManager.getConnection(address)) {
            assertEquals(1, value(first, INSERT));
            try (Connection second = DriverManager.getConnection(
                    "jdbc:tarn:mem:;default_engine=lsm;memory_limit=32MB;template=" + name + "-fork")) {
                long before = planCacheMisses(second);
                assertEquals(2, value(second, INSERT));
                assertEquals(before, planCacheMisses(second));
                assertEquals(2L, value(second, COUNT));
            }
            assertEquals(1L, value(first, COUNT));
        }
    }

    @Test
    void routineBodyIsBoundInEachFork() throws SQLException {
        run(template, """
                CREATE FUNCTION g() RETURNS text LANGUAGE plpgsql AS
                $$DECLARE v hidden.n%TYPE := '07'; BEGIN RETURN v; END$$""");
        try (Connection first = fork();
                Connection second = fork()) {
            run(second, "ALTER TABLE hidden ALTER n TYPE text");
            assertEquals("7", value(first, "SELECT g()"));
            assertEquals("07", value(second, "SELECT g()"));
        }
    }

    @Test
    void searchPathFollowsThePrivilegesOfEachFork() throws SQLException {
        for (boolean grants : new boolean[] {false, true, false}) {
            try (Connection fork = fork()) {
                if (grants) {
                    run(fork, "GRANT USAGE ON SCHEMA tarn TO reader");
                }
                run(fork, "SET search_path = tarn, public; SET ROLE reader");
                assertEquals(grants ? 1 : 2, value(fork, "SELECT n FROM hidden"));
            }
        }
    }

    @Test
    void eachForkReadsItsOwnMonitoringViews() throws SQLException {
        String sql = "SELECT value::int * n FROM information_schema.tarn_metrics, hidden WHERE name LIKE '%sessions'";
        String address = "jdbc:tarn:mem:" + name + "-fork;keep_open=false;template=" + name;
        try (Connection first = DriverManager.getConnection(address);
                Connection another = DriverManager.getConnection(address);
                Connection second = fork()) {
            assertEquals(List.of(2), column(first, sql));
            assertEquals(List.of(2), column(another, sql));
            assertEquals(List.of(1), column(second, sql));
        }
    }
}
