package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a job queue and upserts on real threads and files, so that statements also encounter unconfirmed commits. */
class DmlStressTest {
    private static final int WORKERS = 4;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"read_committed", "repeatable_read", "serializable"})
    void countsEveryJobOnce(String isolation) throws Exception {
        Properties properties = new Properties();
        properties.setProperty("isolation", isolation);
        String url = "jdbc:tarn:" + directory;
        ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
        try (Connection connection = DriverManager.getConnection(url)) {
            run(
                    connection,
                    "CREATE TABLE job (id INT PRIMARY KEY, runs INT DEFAULT 0); INSERT INTO job SELECT generate_series(0, 399)");
            run(connection, "CREATE TABLE tally (id SERIAL PRIMARY KEY, k INT UNIQUE, n INT DEFAULT 1)");
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < WORKERS; i++) {
                workers.add(threads.submit(() -> {
                    try (Connection worker = DriverManager.getConnection(url, properties)) {
                        work(worker, !isolation.equals("read_committed"));
                    }
                    return true;
                }));
            }
            run(connection, "CREATE UNIQUE INDEX ON tally ((-k)) ONLINE");
            for (Future<?> worker : workers) {
                worker.get();
            }
            assertEquals(List.of(1), column(connection, "SELECT DISTINCT runs FROM job"));
            assertEquals(Collections.nCopies(100, 4), column(connection, "SELECT n FROM tally"));
        } finally {
            threads.shutdownNow();
        }
    }

    private static void work(Connection connection, boolean mayRetry) throws SQLException {
        connection.setAutoCommit(false);
        while (true) {
            try {
                List<?> jobs = column(
                        connection,
                        "UPDATE job SET runs = runs + 1 WHERE id IN (SELECT id FROM job WHERE runs = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id / 4");
                if (jobs.isEmpty()) {
                    return;
                }
                run(
                        connection,
                        "INSERT INTO tally (k) VALUES (" + jobs.get(0)
                                + ") ON CONFLICT (k) DO UPDATE SET n = tally.n + 1");
                connection.commit();
            } catch (SQLException e) {
                if (!mayRetry || !"40001".equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }
}
