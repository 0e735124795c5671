package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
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
import java.util.regex.Pattern;
import org.tarndb.cli.workload.Target;

/** One suite on one database. It runs in its own JVM and writes its measurements to standard output. */
final class Trial {
    /** The limit on the periods that follow the cold one. */
    private static final int MAX_PERIODS = 5;

    /** One repetition of a workload. */
    interface Operation {
        void run(PreparedStatement statement, SplittableRandom random) throws SQLException;
    }

    /** The repeated work of one connection. */
    interface Client {
        void run(SplittableRandom random) throws SQLException;
    }

    /** Creates the client for a connection with a zero-based number. */
    interface ClientFactory {
        Client create(Connection connection, int number) throws SQLException;
    }

    /** Work that executes statements. */
    interface Task {
        void run() throws SQLException;
    }

    final Engine engine;
    final Target target;
    final Path directory;
    final int rows;
    final double millis;
    final Pattern patternFilter;
    private final Suite suite;
    private final int timeoutSeconds;
    private final SplittableRandom seeds = new SplittableRandom(42);

    private Trial(
            Suite suite,
            Engine engine,
            Target target,
            Path directory,
            int rows,
            double seconds,
            Pattern patternFilter) {
        this.suite = suite;
        this.patternFilter = patternFilter;
        this.engine = engine;
        this.target = target;
        this.directory = directory;
        this.rows = rows;
        this.millis = seconds * 1000;
        this.timeoutSeconds = 3 + rows / (suite == Suite.REPORTS ? 20_000 : 1_000_000);
    }

    /** Runs a trial. The arguments are the suite, engine, directory, rows, seconds, pattern filter and programs. */
    public static void main(String[] args) throws Exception {
        Suite suite = Suite.valueOf(args[0]);
        Engine engine = Engine.valueOf(args[1]);
        Path directory = Path.of(args[2]);
        int rows = Integer.parseInt(args[3]);
        PostgresPrograms postgres = new PostgresPrograms();
        postgres.programs = Path.of(args[6]);
        String walLevel = "--wal_level=" + (suite == Suite.STREAMS ? "logical" : "replica");
        try (PostgresPrograms.RunningServer server =
                engine == Engine.POSTGRESQL ? postgres.startPrimary(directory.resolve("postgres"), walLevel) : null) {
            Target target = server != null
                    ? server.target(suite.storage() == Engine.Storage.SYNCED_FILE)
                    : engine.createTarget(directory, suite.storage(), suite.cacheMegabytes(rows));
            suite.run(new Trial(
                    suite, engine, target, directory, rows, Double.parseDouble(args[4]), Pattern.compile(args[5])));
        }
    }

    /** Returns this trial on an empty embedded database in a subdirectory. */
    Trial withNewDatabase(String name) throws IOException {
        Path subdirectory = Files.createDirectory(directory.resolve(name));
        Target empty = engine.createTarget(subdirectory, suite.storage(), suite.cacheMegabytes(rows));
        return new Trial(suite, engine, empty, subdirectory, rows, millis / 1000, patternFilter);
    }

    static double millisSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e6;
    }

    void report(Measurement measurement) {
        report(engine, measurement);
    }

    void report(Engine measured, Measurement measurement) {
        System.out.println(measurement.encode(measured));
    }

    static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    /** Repeats an operation on several connections and reports its cold and its warm rate. */
    void measureRate(String workload, int threads, int rowsPerOperation, String sql, Operation operation)
            throws SQLException, InterruptedException, ExecutionException {
        measureRate(workload, "rows/s", threads, rowsPerOperation, (connection, number) -> {
            PreparedStatement statement = connection.prepareStatement(sql);
            return random -> operation.run(statement, random);
        });
    }

    /** Runs clients on several connections and reports their rate at first, and once the JIT has become quiet. */
    void measureRate(String workload, String unit, int threads, int unitsPerRun, ClientFactory factory)
            throws SQLException, InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        // SQLite's cache belongs to the connection, so the warm-up must use the same connections.
        List<Connection> connections = new ArrayList<>();
        List<Client> clients = new ArrayList<>();
        try {
            for (int i = 0; i < threads; i++) {
                connections.add(target.connect());
                clients.add(factory.create(connections.get(i), i));
            }
            report(new Measurement(workload, unit, unitsPerRun * repeat(executor, clients)).asCold());
            CompilationMXBean jit = ManagementFactory.getCompilationMXBean();
            double rate = 0;
            boolean compiling = true;
            for (int i = 0; i < MAX_PERIODS && compiling; i++) {
                long before = jit.getTotalCompilationTime();
                rate = repeat(executor, clients);
                compiling = jit.getTotalCompilationTime() - before > millis / 10;
            }
            report(new Measurement(workload, unit, unitsPerRun * rate));
        } finally {
            executor.shutdown();
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    /** Runs each client for the trial's duration, and returns the runs per second. */
    private double repeat(ExecutorService executor, List<Client> clients)
            throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        List<Future<Long>> counts = new ArrayList<>();
        for (Client client : clients) {
            SplittableRandom random = seeds.split();
            counts.add(executor.submit(() -> {
                long count = 0;
                do {
                    client.run(random);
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
        for (int i = 1;
                (i == 1 && !best.timedOut()) || millisSince(start) < (i < 3 ? millis : millis * multiple);
                i++) {
            Measurement next = executeOnce(workload, connection, sql);
            best = next.value() < best.value() ? next : best;
        }
        report(best);
        return best;
    }

    private Measurement executeOnce(String workload, Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(timeoutSeconds);
            List<Double> answer = new ArrayList<>();
            double[] elapsedMillis = {0};
            boolean completed = runWithTimeout(0, List.of(statement), () -> {
                long start = System.nanoTime();
                try (ResultSet result = statement.executeQuery(sql)) {
                    answer.addAll(Measurement.digest(result));
                } finally {
                    elapsedMillis[0] = millisSince(start);
                }
            });
            return new Measurement(workload, "ms", elapsedMillis[0], !completed, answer);
        }
    }

    /** Runs a task, and cancels its statements if it is seconds late. Returns whether the task completed. */
    boolean runWithTimeout(double expectedMillis, List<? extends Statement> statements, Task task) throws SQLException {
        long limitMillis = (long) expectedMillis + timeoutSeconds * 1000L;
        long start = System.nanoTime();
        // SQLite's driver applies the query timeout only to lock waits.
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            for (Statement statement : statements) {
                Future<?> unused = timer.schedule(
                        () -> {
                            statement.cancel();
                            return true;
                        },
                        limitMillis,
                        TimeUnit.MILLISECONDS);
            }
            task.run();
            return true;
        } catch (SQLException e) {
            if (millisSince(start) < limitMillis - 1000) {
                throw e;
            }
            return false;
        } finally {
            timer.shutdownNow();
        }
    }
}
