package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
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
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a job queue and upserts on real threads and files, so that statements also encounter unconfirmed commits. */
@Tag("slow")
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

    /** Swaps and overwrites positions. The deferred trigger, which makes the checks events, counts the commits. */
    @ParameterizedTest
    @ValueSource(strings = {"read_committed", "repeatable_read", "serializable"})
    void deferrableKeyStaysUnique(String isolation) throws Exception {
        String url = "jdbc:tarn:" + directory + ";isolation=" + isolation;
        ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
        try (Connection connection = DriverManager.getConnection(url)) {
            run(connection, """
                    CREATE TABLE item (id int PRIMARY KEY, position int UNIQUE INITIALLY DEFERRED);
                    INSERT INTO item SELECT n, n FROM generate_series(0, 11) n;
                    CREATE TABLE log (id int);
                    CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql
                        AS 'BEGIN INSERT INTO log VALUES (new.id); RETURN new; END';
                    CREATE CONSTRAINT TRIGGER log AFTER UPDATE ON item INITIALLY DEFERRED
                        FOR EACH ROW EXECUTE FUNCTION log()""");
            List<Future<Integer>> workers = new ArrayList<>();
            for (int i = 0; i < WORKERS; i++) {
                Random random = new Random(i);
                workers.add(threads.submit(() -> {
                    try (Connection worker = DriverManager.getConnection(url)) {
                        return moveItems(worker, random);
                    }
                }));
            }
            long updates = 0;
            for (Future<Integer> worker : workers) {
                updates += worker.get();
            }
            assertNotEquals(0, updates);
            assertEquals(List.of(updates), column(connection, "SELECT count(*) FROM log"));
            assertEquals(List.of("OK", "OK"), column(connection, "CHECK TABLE item"));
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the number of committed row updates. */
    private static int moveItems(Connection connection, Random random) throws SQLException {
        connection.setAutoCommit(false);
        int committed = 0;
        for (int i = 0; i < Integer.getInteger("rounds", 100); i++) {
            assertEquals(List.of(12L), column(connection, "SELECT count(DISTINCT position + 0) FROM item"));
            int id = random.nextInt(12);
            int position = random.nextInt(16);
            try {
                Object old = column(
                                connection,
                                "UPDATE item SET position = " + position + " WHERE id = " + id
                                        + " RETURNING old.position")
                        .get(0);
                int updates = 1
                        + (random.nextInt(4) == 0
                                ? 0
                                : run(
                                        connection,
                                        "UPDATE item SET position = " + old + " WHERE position = " + position
                                                + " AND id <> " + id));
                run(connection, "SET CONSTRAINTS ALL " + (random.nextBoolean() ? "IMMEDIATE" : "DEFERRED"));
                connection.commit();
                committed += updates;
            } catch (SQLException e) {
                if (!e.getSQLState().matches("23505|40001|40P01")) {
                    throw e;
                }
                connection.rollback();
            }
        }
        return committed;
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
