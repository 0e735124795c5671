package org.tarndb.benchmarks.compare;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.tarndb.cli.workload.Target;

/** One suite on one database. It runs in its own JVM and writes its measurements to standard output. */
final class Trial {
    /** One repetition of a workload. */
    interface Operation {
        void run(PreparedStatement statement, SplittableRandom random) throws SQLException;
    }

    final Engine engine;
    final Target target;
    final Path directory;
    final int rows;
    private final double millis;
    private final int timeoutSeconds;
    private final SplittableRandom seeds = new SplittableRandom(42);

    private Trial(Suite suite, Engine engine, Path directory, int rows, double seconds) {
        this.engine = engine;
        this.target = engine.createTarget(directory, suite.storage(), suite.cacheMegabytes(rows));
        this.directory = directory;
        this.rows = rows;
        this.millis = seconds * 1000;
        this.timeoutSeconds = 3 + rows / 1_000_000;
    }

    /** Runs a trial. The arguments are the suite, the engine, the directory, the row count and the seconds. */
    public static void main(String[] args) throws Exception {
        Suite suite = Suite.valueOf(args[0]);
        suite.run(new Trial(
                suite,
                Engine.valueOf(args[1]),
                Path.of(args[2]),
                Integer.parseInt(args[3]),
                Double.parseDouble(args[4])));
    }

    static double millisSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e6;
    }

    void report(Measurement measurement) {
        System.out.println(measurement.encode());
    }

    /** Repeats an operation on several connections and reports its rate, after a warm-up of the same duration. */
    void measureRate(String workload, int threads, int rowsPerOperation, String sql, Operation operation)
            throws SQLException, InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        // SQLite's cache belongs to the connection, so the warm-up must use the same connections.
        List<PreparedStatement> statements = new ArrayList<>();
        try {
            for (int i = 0; i < threads; i++) {
                statements.add(target.connect().prepareStatement(sql));
            }
            repeat(executor, statements, operation);
            report(new Measurement(workload, "rows/s", rowsPerOperation * repeat(executor, statements, operation)));
        } finally {
            executor.shutdown();
            for (PreparedStatement statement : statements) {
                statement.getConnection().close();
            }
        }
    }

    /** Runs an operation on each statement for the trial's duration, and returns the operations per second. */
    private double repeat(ExecutorService executor, List<PreparedStatement> statements, Operation operation)
            throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        List<Future<Long>> counts = new ArrayList<>();
        for (PreparedStatement statement : statements) {
            SplittableRandom random = seeds.split();
            counts.add(executor.submit(() -> {
                long count = 0;
                do {
                    operation.run(statement, random);
                    count++;
                } while (millisSince(start) < millis);
                return count;
            }));
        }
        long total = 0;
        for (Future<Long> count : counts) {
            total += count.get();
        }
        return total * 1000.0 / millisSince(start);
    }

    /** Repeats a query for a multiple of the trial's duration, and reports the fastest execution. */
    Measurement measureQuery(String workload, Connection connection, String sql, double multiple) throws SQLException {
        long start = System.nanoTime();
        Measurement best = executeOnce(workload, connection, sql);
        for (int i = 1; millisSince(start) < (i < 3 ? millis : millis * multiple); i++) {
            Measurement next = executeOnce(workload, connection, sql);
            best = next.value() < best.value() ? next : best;
        }
        report(best);
        return best;
    }

    private Measurement executeOnce(String workload, Connection connection, String sql) throws SQLException {
        // SQLite's driver applies the query timeout only to lock waits.
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(timeoutSeconds);
            Future<?> unused = timer.schedule(
                    () -> {
                        statement.cancel();
                        return true;
                    },
                    timeoutSeconds,
                    TimeUnit.SECONDS);
            long start = System.nanoTime();
            try (ResultSet result = statement.executeQuery(sql)) {
                List<Double> answer = Measurement.digest(result);
                return new Measurement(workload, "ms", millisSince(start), false, answer);
            } catch (SQLException e) {
                if (millisSince(start) < (timeoutSeconds - 1) * 1000) {
                    throw e;
                }
                return new Measurement(workload, "ms", millisSince(start), true, List.of());
            }
        } finally {
            timer.shutdownNow();
        }
    }
}
