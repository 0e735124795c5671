package org.tarndb.benchmarks.compare;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.tarndb.cli.workload.Target;

/** The process that {@link ScaleCommand} starts, kills and starts again. */
final class ScaleTrial {
    static final String KILL_REQUEST = "Killing the process";

    private static final int WRITERS = 2;
    private static final long WRITE_PAUSE_MILLIS = 3;
    private static final String BUILDS = " FROM information_schema.tarn_jobs";

    private final Target target;
    private final Statement statement;
    private final int rows;
    private final AtomicLong writes = new AtomicLong();
    private volatile boolean stopWriters;
    private long stepStart = System.nanoTime();

    private ScaleTrial(Target target, Statement statement, int rows) {
        this.target = target;
        this.statement = statement;
        this.rows = rows;
    }

    static Target target(Path directory) {
        return Engine.TARN.createTarget(directory, Engine.Storage.SYNCED_FILE, 0);
    }

    /** Runs one phase. The arguments are {@code load} or {@code recover}, the directory and the row count. */
    public static void main(String[] args) throws Exception {
        Target target = target(Path.of(args[1]));
        ExecutorService executor = Executors.newCachedThreadPool();
        try (Connection connection = target.connect();
                Statement statement = connection.createStatement()) {
            ScaleTrial trial = new ScaleTrial(target, statement, Integer.parseInt(args[2]));
            if (args[0].equals("load")) {
                trial.loadAndStartBuild(executor);
            } else {
                trial.finishBuild(executor);
                trial.verify();
            }
        } finally {
            executor.shutdownNow();
        }
    }

    private void loadAndStartBuild(ExecutorService executor)
            throws SQLException, InterruptedException, ExecutionException {
        Items.load(target, rows);
        report("Load", "Loaded " + rows + " rows");
        List<Future<Boolean>> tasks = new ArrayList<>(startWriters(executor));
        tasks.add(executor.submit(() -> {
            target.execute("CREATE UNIQUE INDEX item_code ON item (code) ONLINE");
            return true;
        }));
        while (queryLong("SELECT max(rows_done)" + BUILDS) < rows / 2) {
            pauseAndCheck(tasks);
        }
        report(
                "Build half of a unique index",
                KILL_REQUEST + " with the build at row " + queryLong("SELECT max(rows_done)" + BUILDS));
        Thread.currentThread().join();
    }

    private void finishBuild(ExecutorService executor) throws SQLException, InterruptedException, ExecutionException {
        report("Reopen after a kill", "Reopened with the build at row " + queryLong("SELECT max(rows_done)" + BUILDS));
        List<Future<Boolean>> writers = startWriters(executor);
        while (queryLong("SELECT count(*)" + BUILDS + " WHERE ended IS NULL") > 0) {
            pauseAndCheck(writers);
        }
        stopWriters = true;
        for (Future<Boolean> writer : writers) {
            writer.get();
        }
        report("Finish the build", "Finished the build during " + writes + " updates");
    }

    private void verify() throws SQLException {
        int completeObjects = 0;
        try (ResultSet result = statement.executeQuery("CHECK TABLE item")) {
            while (result.next()) {
                completeObjects += result.getString("status").equals("OK") && result.getLong("entries") == rows ? 1 : 0;
            }
        }
        Workloads.expectRows(2, completeObjects);
        report("CHECK TABLE", "Checked the table and the index");

        long ordered = 0;
        try (ResultSet result = statement.executeQuery("SELECT * FROM item ORDER BY amount")) {
            for (long previous = 0; result.next(); previous = result.getLong(4)) {
                ordered += result.getLong(4) >= previous ? 1 : 0;
            }
        }
        Workloads.expectRows(rows, ordered);
        report("Sort the table", "Sorted the table");
    }

    private List<Future<Boolean>> startWriters(ExecutorService executor) {
        return Stream.generate(() -> executor.submit(this::updateIndexedColumn))
                .limit(WRITERS)
                .toList();
    }

    private boolean updateIndexedColumn() throws SQLException, InterruptedException {
        SplittableRandom random = new SplittableRandom();
        try (Connection connection = target.connect();
                PreparedStatement update = connection.prepareStatement("UPDATE item SET code = ? WHERE id = ?")) {
            while (!stopWriters) {
                update.setString(1, HexFormat.of().toHexDigits(random.nextLong()));
                update.setLong(2, random.nextInt(rows));
                Workloads.expectRows(1, update.executeUpdate());
                writes.incrementAndGet();
                Thread.sleep(WRITE_PAUSE_MILLIS);
            }
        }
        return true;
    }

    /** Waits briefly, then rethrows the failure of any task. */
    private static void pauseAndCheck(List<Future<Boolean>> tasks) throws InterruptedException, ExecutionException {
        Thread.sleep(50);
        for (Future<Boolean> task : tasks) {
            if (task.isDone()) {
                task.get();
            }
        }
    }

    private long queryLong(String sql) throws SQLException {
        try (ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getLong(1);
        }
    }

    private void report(String step, String message) {
        System.out.println(new Measurement(step, "s", Trial.millisSince(stepStart) / 1000).encode(Engine.TARN));
        System.out.println(message);
        stepStart = System.nanoTime();
    }
}
