package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.tarndb.benchmarks.compare.PostgresPrograms.RunningServer;
import org.tarndb.server.InProcessSocketFactory;

/**
 * A comparison of two test databases behind pgjdbc: Tarn in this process and in memory, and PostgreSQL over loopback
 * with {@code fsync=off}. It must be the first user of Tarn in the JVM, because it reports the time of a cold start.
 */
final class InProcessComparison {
    private static final String FIRST_DATABASE = "pgjdbc: first database";
    private static final int TABLES = 30;
    private static final int ROWS = 10_000;
    private static final int COPIES = 21;

    private final Comparison results;
    private final int seconds;
    private final int warmupSeconds;

    InProcessComparison(Comparison results, int seconds, int warmupSeconds) {
        this.results = results;
        this.seconds = seconds;
        this.warmupSeconds = warmupSeconds;
    }

    private interface Copier {
        Connection copyAndConnect(String name) throws SQLException;
    }

    void run(PostgresPrograms postgres, Path directory) throws IOException, InterruptedException, SQLException {
        long start = System.nanoTime();
        try (Connection template = connectInProcess("migrated")) {
            migrate(template);
            results.add(Engine.TARN, FIRST_DATABASE, "ms", Trial.millisSince(start));
            measure(Engine.TARN, name -> connectInProcess(name + ";template=migrated"));
        }

        start = System.nanoTime();
        try (RunningServer server = postgres.startPrimary(directory, "--fsync=off");
                Connection maintenance = server.connect();
                Statement statement = maintenance.createStatement()) {
            statement.execute("CREATE DATABASE migrated");
            try (Connection template = server.connect("migrated")) {
                migrate(template);
            }
            results.add(Engine.POSTGRESQL, FIRST_DATABASE, "ms", Trial.millisSince(start));
            measure(Engine.POSTGRESQL, name -> {
                statement.execute("CREATE DATABASE " + name + " TEMPLATE migrated");
                return server.connect(name);
            });
        }
    }

    private static Connection connectInProcess(String name) throws SQLException {
        return DriverManager.getConnection(InProcessSocketFactory.url("mem:" + name + ";keep_open=false"));
    }

    private static void migrate(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int i = 0; i < TABLES; i++) {
                statement.execute("CREATE TABLE t" + i + " (id bigserial PRIMARY KEY, name text NOT NULL UNIQUE,"
                        + " amount int NOT NULL DEFAULT 0, parent bigint REFERENCES t" + Math.max(0, i - 1) + ")");
                statement.execute("CREATE INDEX ON t" + i + " (parent)");
            }
            statement.execute("INSERT INTO t0 (name) SELECT 'item ' || generate_series(1, " + ROWS + ")");
        }
    }

    private void measure(Engine engine, Copier copier) throws SQLException {
        double[] millis = new double[COPIES];
        for (int i = 0; i < COPIES; i++) {
            long start = System.nanoTime();
            try (Connection copy = copier.copyAndConnect("copy" + i);
                    PreparedStatement read = copy.prepareStatement("SELECT name FROM t0 WHERE id = ?")) {
                execute(read, 1, 1);
                millis[i] = Trial.millisSince(start);
            }
        }
        Arrays.sort(millis);
        results.add(engine, "pgjdbc: each further database", "ms", millis[COPIES / 2]);
        try (Connection copy = copier.copyAndConnect("workload")) {
            measure(engine, copy, "read by key", "SELECT name FROM t0 WHERE id = ?", 1);
            measure(engine, copy, "read 100 rows", "SELECT name FROM t0 WHERE id >= ? ORDER BY id LIMIT 100", 100);
            measure(engine, copy, "update by key", "UPDATE t0 SET amount = amount + 1 WHERE id = ? RETURNING name", 1);
        }
    }

    private void measure(Engine engine, Connection connection, String label, String sql, int rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            throughput(statement, rows, warmupSeconds);
            results.add(engine, "pgjdbc: " + label, "statements/s", throughput(statement, rows, seconds));
        }
    }

    private static double throughput(PreparedStatement statement, int rows, int durationSeconds) throws SQLException {
        SplittableRandom keys = new SplittableRandom(1);
        long start = System.nanoTime();
        long count = 0;
        for (; System.nanoTime() - start < TimeUnit.SECONDS.toNanos(durationSeconds); count++) {
            execute(statement, keys.nextInt(1, ROWS - rows), rows);
        }
        return count * 1000 / Trial.millisSince(start);
    }

    private static void execute(PreparedStatement statement, long key, int expectedRows) throws SQLException {
        statement.setLong(1, key);
        int count = 0;
        try (ResultSet rows = statement.executeQuery()) {
            while (rows.next() && rows.getString(1).startsWith("item ")) {
                count++;
            }
        }
        if (count != expectedRows) {
            throw new SQLException("expected " + expectedRows + " rows, but received " + count);
        }
    }
}
