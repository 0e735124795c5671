package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Tests the behavior of materialized views that {@code ddl/views-materialized.sql} cannot compare with PostgreSQL. */
class MaterializedViewTest {
    private static final String JOB = "SELECT kind || ' ' || phase FROM information_schema.tarn_jobs WHERE name = 'm'";

    /** Starts a job that would take many minutes. */
    private static final String SLOW = "REFRESH MATERIALIZED VIEW m ONLINE NOWAIT WITH (max_rows_per_second = 1)";

    private static final String GROW = "INSERT INTO t SELECT generate_series(5, 1000)";
    private static final String COUNT = "SELECT count(*) FROM m";
    private static final String FULL_SPEED = "ALTER JOB m SET (max_rows_per_second = DEFAULT)";

    private Connection first;
    private Connection second;

    @BeforeEach
    void connect(TestInfo test) throws SQLException {
        String url = "jdbc:tarn:mem:" + test.getTestMethod().orElseThrow().getName();
        first = DriverManager.getConnection(url);
        second = DriverManager.getConnection(url);
        run(first, "CREATE TABLE t AS SELECT x FROM generate_series(1, 3) x", "CREATE MATERIALIZED VIEW m AS TABLE t");
        run(first, "CREATE UNIQUE INDEX i ON m (x) ONLINE", "INSERT INTO t VALUES (4)");
    }

    @AfterEach
    void close() throws SQLException {
        first.close();
        second.close();
    }

    private static List<String> run(Connection connection, String... statements) throws SQLException {
        List<String> values = new ArrayList<>();
        for (String sql : statements) {
            try (Statement statement = connection.createStatement()) {
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
                while (rows != null && rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    private static void assertFails(String state, Connection connection, String... statements) {
        assertEquals(
                state,
                assertThrows(SQLException.class, () -> run(connection, statements))
                        .getSQLState());
    }

    @Test
    void backgroundRefreshOutlastsItsSession() throws SQLException {
        run(first, GROW, SLOW, "ALTER JOB m PAUSE");
        first.close();
        run(second, "DELETE FROM t WHERE x > 500", "SET lock_timeout = 1");
        for (String sql : List.of(
                SLOW, "DROP MATERIALIZED VIEW m", "ALTER TABLE m RENAME TO n", "DROP TABLE t CASCADE", "TRUNCATE t")) {
            assertFails("55P03", second, sql);
        }
        assertFails("0A000", second, "ALTER JOB m SET (memory = '1MB')");
        try (Connection impatient =
                DriverManager.getConnection(second.getMetaData().getURL())) {
            assertFails("57014", impatient, "SET statement_timeout = 1", "ALTER JOB m WAIT");
        }
        assertEquals(List.of("REFRESH PAUSED", "3"), run(second, "RESET ALL", JOB, COUNT));
        run(second, FULL_SPEED, "ALTER JOB m RESUME", "ALTER JOB m WAIT", "ALTER JOB m WAIT", "ALTER JOB i WAIT");
        assertEquals(List.of("REFRESH DONE", "1000"), run(second, JOB, COUNT));
    }

    @Test
    void plainConcurrentRefreshOutlastsItsSession() throws SQLException {
        run(first, "CREATE MATERIALIZED VIEW s AS SELECT x FROM t, pg_sleep(x / 1000)", "CREATE UNIQUE INDEX ON s (x)");
        run(first, "INSERT INTO t VALUES (1000000)"); // The query now sleeps until it is canceled.
        Statement statement = first.createStatement();
        statement
                .unwrap(JobWatcher.class)
                .setJobListener(progress -> Thread.currentThread().interrupt());
        SQLException error =
                assertThrows(SQLException.class, () -> statement.execute("REFRESH MATERIALIZED VIEW CONCURRENTLY s"));
        assertTrue(Thread.interrupted());
        assertEquals("08007", error.getSQLState());
        first.close();
        assertEquals(List.of("4"), run(second, "ALTER JOB s CANCEL", "SELECT count(*) FROM s"));
    }

    @Test
    void maintainerControlsRefresh() throws SQLException {
        run(first, GROW, "CREATE USER keeper", "CREATE USER reader", "GRANT MAINTAIN ON m TO keeper");
        run(first, "GRANT SELECT ON m TO reader", "SET ROLE keeper", SLOW);
        assertFails("42501", second, "SET ROLE reader", "ALTER JOB m CANCEL");
        assertEquals(List.of("3"), run(second, JOB, COUNT));
        assertEquals(List.of("REFRESH CANCELED"), run(first, "ALTER JOB m PAUSE", "ALTER JOB m CANCEL", JOB));
        assertFails("42501", first, "ALTER JOB i WAIT");
    }

    @Test
    void maintainerControlsReindex() throws SQLException {
        String job = "SELECT kind || ' ' || phase FROM information_schema.tarn_jobs";
        run(first, GROW, "REFRESH MATERIALIZED VIEW m", "CREATE USER keeper", "CREATE USER reader");
        run(first, "GRANT MAINTAIN ON m TO keeper", "GRANT SELECT ON m TO reader", "SET ROLE keeper");
        run(first, "REINDEX INDEX i ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        assertFails("42501", second, "SET ROLE reader", "ALTER JOB i CANCEL");
        assertEquals(List.of(), run(second, job));
        assertFails("42501", first, "DROP INDEX i");
        assertEquals(List.of("REINDEX CANCELED"), run(first, "ALTER JOB i PAUSE", "ALTER JOB i CANCEL", job));
    }

    @Test
    void failedReindexShowsNoValuesToMaintainer() throws SQLException {
        String error =
                "SELECT sql_state || ' ' || coalesce(error, '') FROM information_schema.tarn_jobs WHERE name = 'k'";
        run(first, "CREATE TABLE s (v text PRIMARY KEY)", "INSERT INTO s VALUES ('secret')", "CREATE USER keeper");
        run(first, "CREATE FUNCTION f(v text) RETURNS int IMMUTABLE RETURN (SELECT (v || x)::int FROM t WHERE x = 0)");
        run(first, "CREATE INDEX k ON s (f(v))", "INSERT INTO t VALUES (0)", "GRANT SELECT ON t TO keeper");
        run(first, "GRANT MAINTAIN ON s TO keeper", "SET ROLE keeper", "REINDEX INDEX k ONLINE NOWAIT");
        SQLException failure = assertThrows(SQLException.class, () -> run(first, "ALTER JOB k WAIT"));
        assertEquals("22P02", failure.getSQLState());
        assertFalse(failure.getMessage().contains("secret"), failure::getMessage);
        assertEquals(List.of("22P02 "), run(first, error));
        assertTrue(run(second, error).get(0).contains("secret"));
    }

    @Test
    void failedBackgroundRefreshChangesNothing() throws SQLException {
        run(first, GROW, SLOW, "ALTER JOB m CANCEL");
        assertFails("57014", first, "ALTER JOB m WAIT");
        Statement waiting = first.createStatement();
        waiting.unwrap(JobWatcher.class).setJobListener(progress -> assertDoesNotThrow(waiting::cancel));
        assertEquals(
                "57014",
                assertThrows(SQLException.class, () -> waiting.execute(SLOW.replace("NOWAIT", "")))
                        .getSQLState());
        run(first, "INSERT INTO t VALUES (1000)", "REFRESH MATERIALIZED VIEW m ONLINE NOWAIT");
        assertFails("21000", second, "ALTER JOB m WAIT");
        assertEquals(List.of("REFRESH CANCELED", "REFRESH CANCELED", "REFRESH FAILED", "3"), run(second, JOB, COUNT));
        assertFails("55000", first, "DROP INDEX i", SLOW);
        assertFails("42601", first, "REFRESH MATERIALIZED VIEW m WITH NO DATA ONLINE");
        assertFails("25001", first, "DO 'BEGIN " + SLOW + "; END'");
        assertFails("25001", first, "BEGIN", SLOW);
        assertFails("25001", second, "BEGIN", "TABLE t", "ALTER JOB m WAIT");
    }

    @Test
    void backgroundRefreshHasOwnersPrivilegesAndCallersSettings() throws SQLException {
        run(first, "CREATE USER ann", "CREATE USER bob", "GRANT CREATE ON SCHEMA public TO ann");
        run(first, "GRANT SELECT ON t TO ann", "SET ROLE ann", "SET app.tenant = 'a'", """
                CREATE MATERIALIZED VIEW who AS
                SELECT concat_ws(' ', current_user, session_user, current_setting('app.tenant'),
                    '2020-01-01 12:00Z'::timestamptz::text, count(*)) AS line, pg_backend_pid() AS pid FROM t""");
        run(first, "CREATE UNIQUE INDEX ON who (line)", "GRANT SELECT ON who TO bob");
        run(second, "SET SESSION AUTHORIZATION bob", "SET app.tenant = 'b'", "SET TIME ZONE 'Asia/Tokyo'");
        assertFails("42501", second, "REFRESH MATERIALIZED VIEW who ONLINE NOWAIT");
        run(first, "GRANT MAINTAIN ON who TO bob");
        assertEquals(
                List.of("ann bob b 2020-01-01 21:00:00+09 4"),
                run(
                        second,
                        "REFRESH MATERIALIZED VIEW who ONLINE",
                        "SELECT line FROM who WHERE pid = pg_backend_pid()"));
        run(second, "ALTER JOB who WAIT");
        run(first, "ALTER JOB who WAIT", "RESET ROLE", "REVOKE SELECT ON t FROM ann");
        assertFails("42501", first, "REFRESH MATERIALIZED VIEW who ONLINE");
    }

    @Test
    void plainConcurrentRefreshSeesItsSession() throws SQLException {
        run(first, "CREATE SEQUENCE q", "SELECT nextval('q')", "CREATE MATERIALIZED VIEW c AS SELECT currval('q')");
        run(first, "CREATE UNIQUE INDEX ON c (currval)", "SELECT nextval('q')");
        assertEquals(List.of("2"), run(first, "REFRESH MATERIALIZED VIEW CONCURRENTLY c", "TABLE c"));
        assertFails("55000", first, "REFRESH MATERIALIZED VIEW c ONLINE");
    }

    @Test
    void readersSeeWholeRefreshesUnderWriteLoad() throws Exception {
        run(first, GROW, "REFRESH MATERIALIZED VIEW m");
        FutureTask<Boolean> load = new FutureTask<>(() -> {
            for (int i = 0; i < 30; i++) {
                run(second, "UPDATE t SET x = x + 400");
                assertEquals(List.of("1000 999"), run(second, "SELECT count(*) || ' ' || max(x) - min(x) FROM m"));
            }
            return true;
        });
        new Thread(load).start();
        while (!load.isDone()) {
            run(first, "REFRESH MATERIALIZED VIEW m ONLINE NOWAIT");
        }
        load.get();
        run(first, "REFRESH MATERIALIZED VIEW CONCURRENTLY m");
        assertEquals(List.of("12001"), run(second, "SELECT min(x) FROM m"));
    }

    @Test
    void closeAndCrashDiscardBackgroundRefresh(@TempDir Path directory) throws Exception {
        Path original = directory.resolve("original");
        Path crashed = directory.resolve("crashed");
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + original)) {
            run(connection, "CREATE TABLE t AS SELECT 0 AS x", "CREATE MATERIALIZED VIEW kept AS TABLE t");
            run(connection, "CREATE UNIQUE INDEX ON kept (x)", GROW, SLOW.replace(" m ", " kept "));
            String progress = "SELECT rows_done FROM information_schema.tarn_jobs";
            while (run(connection, progress).equals(List.of("0"))) {
                Thread.onSpinWait();
            }
            try (Stream<Path> files = Files.walk(original)) {
                for (Path file : files.toList()) {
                    Files.copy(file, crashed.resolve(original.relativize(file)));
                }
            }
        }
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("tarn-job-kept")) {
                thread.join();
            }
        }
        for (Path path : List.of(original, crashed)) {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + path)) {
                assertEquals(List.of("0"), run(connection, "TABLE kept", "TABLE information_schema.tarn_jobs"));
                assertEquals(
                        List.of("997"),
                        run(connection, "REFRESH MATERIALIZED VIEW kept ONLINE", "SELECT count(*) FROM kept"));
            }
        }
    }

    @Test
    void refreshBlocksNoReader() throws SQLException {
        run(first, "BEGIN", "REFRESH MATERIALIZED VIEW m");
        run(second, "BEGIN ISOLATION LEVEL REPEATABLE READ");
        assertEquals(List.of("3"), run(second, "SELECT max(x) FROM m"));
        run(first, "COMMIT", "REFRESH MATERIALIZED VIEW m WITH NO DATA");
        assertEquals(List.of("3"), run(second, "SELECT count(*) FROM m", "COMMIT"));
        assertEquals(
                "55000",
                assertThrows(SQLException.class, () -> run(second, "TABLE m")).getSQLState());
    }

    @Test
    void refreshInTransactionIsControlledLikeOtherJobs() throws Exception {
        first.setAutoCommit(false);
        for (String action : List.of("CANCEL", "RESUME")) {
            CompletableFuture<Boolean> paused = new CompletableFuture<>();
            FutureTask<String> refresh = new FutureTask<>(() -> {
                try (Statement statement = first.createStatement()) {
                    statement.unwrap(JobWatcher.class).setJobListener(progress -> {
                        try {
                            paused.complete(paused.isDone()
                                    || run(second, "ALTER JOB m PAUSE").isEmpty());
                        } catch (SQLException e) {
                            paused.completeExceptionally(e);
                        }
                    });
                    statement.execute("REFRESH MATERIALIZED VIEW CONCURRENTLY m");
                    return "ok";
                } catch (SQLException e) {
                    return e.getSQLState();
                }
            });
            new Thread(refresh).start();
            paused.get();
            assertEquals(
                    List.of("REFRESH PAUSED", "3"), run(second, JOB + " AND ended IS NULL", "SELECT count(*) FROM m"));
            run(second, "ALTER JOB m " + action);
            assertEquals(action.equals("CANCEL") ? "57014" : "ok", refresh.get());
        }
        assertEquals(List.of("3"), run(second, COUNT));
        first.commit();
        assertEquals(List.of("REFRESH CANCELED", "REFRESH DONE", "4"), run(second, JOB, "SELECT count(*) FROM m"));
    }

    @Test
    void concurrentRefreshWritesOnlyDifferences() throws SQLException {
        run(first, "INSERT INTO t SELECT generate_series(5, 500)", "REFRESH MATERIALIZED VIEW m");
        run(second, "BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE m");
        run(first, "UPDATE t SET x = 0 WHERE x = 1", "REFRESH MATERIALIZED VIEW CONCURRENTLY m");
        // A refresh replaces even the rows that its read snapshot lacks.
        run(second, "REFRESH MATERIALIZED VIEW CONCURRENTLY m", "COMMIT");
        assertEquals(List.of("1 500"), run(first, "SELECT min(x) || ' ' || count(*) FROM m"));
    }

    @Test
    void openResultSetDoesNotPreventDdl() throws SQLException {
        first.setAutoCommit(false);
        try (Statement statement = first.createStatement();
                ResultSet rows = statement.executeQuery("SELECT t.x FROM t JOIN m USING (x) ORDER BY 1")) {
            run(first, "TRUNCATE t", "REFRESH MATERIALIZED VIEW m", "DROP TABLE t CASCADE");
            assertTrue(rows.next() && rows.next() && rows.next());
            assertEquals(3, rows.getInt(1));
        }
    }

    @Test
    void followsOnlineChangeOfItsTable() throws SQLException {
        run(first, "CREATE MATERIALIZED VIEW j AS SELECT y FROM t, (SELECT 1 AS y) s");
        run(first, "ALTER TABLE t ADD y serial ONLINE", "REFRESH MATERIALIZED VIEW j");
        assertEquals(List.of("4"), run(second, "SELECT sum(y) FROM j"));
    }

    @Test
    void dumpRefreshesInDependencyOrder() throws SQLException {
        run(first, "CREATE MATERIALIZED VIEW a AS TABLE m", "CREATE MATERIALIZED VIEW empty AS TABLE m WITH NO DATA");
        assertTrue(run(first, "SHOW CREATE DATABASE").stream()
                .anyMatch(sql -> sql.contains("ARRAY['public.m', 'public.a']")));
        try (ResultSet tables = first.getMetaData().getTables(null, null, "m", new String[] {"MATERIALIZED VIEW"})) {
            tables.next();
            assertEquals("MATERIALIZED VIEW", tables.getString("TABLE_TYPE"));
        }
    }
}
