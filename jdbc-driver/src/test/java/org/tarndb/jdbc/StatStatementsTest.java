package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The extension {@code pg_stat_statements}. */
class StatStatementsTest {
    @TempDir
    Path directory;

    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:" + directory);
        run("CREATE TABLE t (id int PRIMARY KEY, v text); INSERT INTO t SELECT generate_series(1, 3000), 'x'");
        run("CREATE EXTENSION pg_stat_statements");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private String run(String sql) throws SQLException {
        StringJoiner values = new StringJoiner("|");
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                        values.add(rows.getString(i));
                    }
                }
            }
        }
        return values.toString();
    }

    private String counters(String pattern) throws SQLException {
        return run(
                "SELECT query, calls, rows FROM pg_stat_statements WHERE query LIKE '" + pattern + "' ORDER BY 1, 2");
    }

    private void assertState(String state, String sql) {
        assertEquals(state, assertThrows(SQLException.class, () -> run(sql)).getSQLState());
    }

    @Test
    void omitsArgumentsOfExecuteAndValuesOfSet() throws SQLException {
        run("PREPARE p (int) AS SELECT $1 + 1; EXECUTE p (1); EXECUTE p (2); SET my.token = secret");
        assertEquals("SELECT $1 + $2|2|2", counters("SELECT $1%"));
        assertEquals("SET my.token = $1|1|0", counters("SET%"));
    }

    @Test
    void distinguishesBlocksWithoutShowingTheirStrings() throws SQLException {
        run("DO $$BEGIN PERFORM 'secret'; END$$; DO $x$BEGIN PERFORM 'other'; END$x$; DO $$BEGIN DELETE FROM t; END$$");
        assertState("42601", "DO $$BEGIN PERFORM 'secret; END$$");
        assertState("42601", "DO $$$$");
        assertEquals("DO $$BEGIN DELETE FROM t; END$$|1|0|DO $$BEGIN PERFORM $1; END$$|2|0", counters("DO%"));
    }

    @Test
    void countsEveryCallAndRow() throws SQLException {
        try (PreparedStatement lookup = connection.prepareStatement("SELECT v FROM t WHERE id = ?")) {
            for (int id = 1; id <= 20_000; id++) {
                lookup.setInt(1, id);
                lookup.executeQuery().close();
            }
        }
        for (int id = -4; id <= 10; id++) {
            run("select v from t where id = " + id);
            run("UPDATE t SET v = 'y' WHERE id < " + id);
        }
        assertEquals("SELECT v FROM t WHERE id = $1|20015|3010", counters("SELECT v %"));
        assertEquals("UPDATE t SET v = $1 WHERE id < $2|15|45", counters("UPDATE%"));
        run("TABLE t");
        assertEquals("TABLE t|1|3000", counters("TABLE%"));
        run("SELECT id FROM t WHERE id < 4 FOR UPDATE");
        assertEquals("SELECT id FROM t WHERE id < $1 FOR UPDATE|1|3", counters("%FOR UPDATE"));
    }

    @Test
    void countsEntriesOfBatchButNotEarlierStatements() throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, 'b')")) {
            for (int id = -5; id < 0; id++) {
                insert.setInt(1, id);
                insert.addBatch();
            }
            insert.executeBatch();
        }
        assertEquals("INSERT INTO t VALUES ($1, $2)|5|5", counters("INSERT%"));
    }

    @Test
    void omitsFailedAndNestedStatements() throws SQLException {
        assertState("22012", "SELECT 1 / (id - 2500) FROM t");
        assertState("23505", "INSERT INTO t VALUES (1)");
        run("DO 'BEGIN DELETE FROM t WHERE id = 1; END'");
        assertEquals("DO $1|1|0", counters("%"));
    }

    @Test
    void includesTimeOfExecution() throws SQLException {
        run("SELECT pg_sleep(0.02)");
        assertEquals("1", run("""
                SELECT count(*) FROM pg_stat_statements WHERE total_exec_time >= 20 AND query = 'SELECT pg_sleep($1)'
                    AND min_exec_time = total_exec_time AND max_exec_time = mean_exec_time AND stddev_exec_time = 0"""));
    }

    @Test
    void hidesPasswordsAndTextOfOtherUsers() throws SQLException {
        run("CREATE USER u PASSWORD 'secret'; SET ROLE u; VALUES (1)");
        assertEquals("VALUES ($1)|1|1", counters("VALUES%"));
        assertEquals(
                "<insufficient privilege>|null",
                run("SELECT DISTINCT query, queryid FROM pg_stat_statements WHERE userid = 10"));
        assertState("42501", "SELECT pg_stat_statements_reset()");
        run("RESET ROLE; GRANT pg_read_all_stats TO u; SET ROLE u");
        assertEquals("CREATE USER u PASSWORD $1|1|0", counters("CREATE USER%"));
    }

    @Test
    void resetsSelectedOrAllEntries() throws SQLException {
        run("VALUES (1)");
        run("VALUES (1, 2)");
        run("SELECT pg_stat_statements_reset(minmax_only => true)");
        assertEquals(
                "0",
                run("SELECT max(max_exec_time) FROM pg_stat_statements WHERE query LIKE 'VALUES%'")
                        .replace(".0", ""));
        run(
                "SELECT pg_stat_statements_reset(userid, dbid, queryid) FROM pg_stat_statements WHERE query = 'VALUES ($1)'");
        assertEquals("VALUES ($1, $2)|1|1", counters("VALUES%"));
        String time = run("SELECT pg_stat_statements_reset()");
        assertEquals("0|" + time, run("TABLE pg_stat_statements_info"));
        assertEquals("", counters("VALUES%"));
    }

    @Test
    void separatesSearchPaths() throws SQLException {
        try (PreparedStatement values = connection.prepareStatement("VALUES (1)")) {
            values.executeQuery().next();
            run("SET search_path = other, public");
            values.executeQuery().next();
        }
        assertEquals("VALUES ($1)|1|1|VALUES ($1)|1|1", counters("VALUES%"));
    }

    @Test
    void viewsBelongToExtension() throws SQLException {
        run("CREATE SCHEMA s; ALTER EXTENSION pg_stat_statements SET SCHEMA s");
        run("CREATE VIEW top AS SELECT query FROM s.pg_stat_statements WHERE query = 'VALUES ($1)'");
        connection.close();
        connection = DriverManager.getConnection("jdbc:tarn:" + directory);
        run("VALUES (1)");
        assertEquals("VALUES ($1)", run("TABLE top"));
        assertFalse(run("SELECT pg_get_viewdef('s.pg_stat_statements')").isEmpty());
        assertFalse(run("SHOW CREATE DATABASE").contains("CREATE VIEW s."));
        assertEquals(
                "e",
                run(
                        "SELECT deptype FROM pg_depend WHERE objid = 's.pg_stat_statements'::regclass AND refclassid = 'pg_extension'::regclass"));
        assertState("2BP01", "DROP VIEW s.pg_stat_statements");
        assertState("2BP01", "DROP EXTENSION pg_stat_statements");
        run("DROP VIEW top; DROP EXTENSION pg_stat_statements");
        assertState("42P01", "TABLE s.pg_stat_statements");
    }
}
