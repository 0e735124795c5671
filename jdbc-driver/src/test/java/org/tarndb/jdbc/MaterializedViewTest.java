package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Tests the behavior of materialized views that {@code views-materialized.sql} cannot compare with PostgreSQL. */
class MaterializedViewTest {
    private static final String JOB = "SELECT kind || ' ' || phase FROM information_schema.tarn_jobs WHERE name = 'm'";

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

    @Test
    void refreshBlocksNoReader() throws SQLException {
        run(first, "BEGIN", "REFRESH MATERIALIZED VIEW m");
        run(second, "BEGIN ISOLATION LEVEL REPEATABLE READ");
        assertEquals(List.of("3"), run(second, "INSERT INTO t SELECT max(x) FROM m RETURNING x"));
        run(first, "COMMIT", "REFRESH MATERIALIZED VIEW m WITH NO DATA");
        assertEquals(List.of("3"), run(second, "SELECT count(*) FROM m", "COMMIT"));
        assertEquals(
                "55000",
                assertThrows(SQLException.class, () -> run(second, "TABLE m")).getSQLState());
    }

    @Test
    void concurrentRefreshIsControlledLikeOtherJobs() throws Exception {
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
    void followsOnlineChangeOfItsTable() throws SQLException {
        run(first, "CREATE MATERIALIZED VIEW j AS SELECT y FROM t, (SELECT 1 AS y) s");
        run(first, "ALTER TABLE t ADD y serial ONLINE", "REFRESH MATERIALIZED VIEW j");
        assertEquals(List.of("4"), run(second, "SELECT sum(y) FROM j"));
    }

    @Test
    void dumpRefreshesInDependencyOrder() throws SQLException {
        run(first, "CREATE MATERIALIZED VIEW a AS TABLE m", "CREATE MATERIALIZED VIEW empty AS TABLE m WITH NO DATA");
        assertEquals(
                List.of("REFRESH MATERIALIZED VIEW public.m;", "REFRESH MATERIALIZED VIEW public.a;"),
                run(first, "SHOW CREATE DATABASE").stream()
                        .filter(sql -> sql.startsWith("REFRESH"))
                        .toList());
        try (ResultSet tables = first.getMetaData().getTables(null, null, "m", new String[] {"MATERIALIZED VIEW"})) {
            tables.next();
            assertEquals("MATERIALIZED VIEW", tables.getString("TABLE_TYPE"));
        }
    }
}
