package org.tarndb.benchmarks.soak;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.tarndb.benchmarks.compare.Comparison;
import org.tarndb.benchmarks.compare.Engine;
import org.tarndb.benchmarks.soak.Timeline.Metric;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.TemporaryDirectory;

/** Records what a {@link Worker} reports, kills it, and verifies the files that it leaves. */
final class Supervisor {
    private static final long HANG_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Bank bank;
    private final Timeline timeline;
    private final Console console;
    private final long startNanos = System.nanoTime();
    private final Histogram cycleMicros = new Histogram(3);
    private final Histogram totalMicros = new Histogram(3);

    /** The latest duration of each step, in the order of the cycle. */
    private final Map<String, Long> stepNanos = new LinkedHashMap<>();

    /** For each step, the commits that were acknowledged before its last complete execution began. */
    private final Map<String, long[]> commitsBefore = new HashMap<>();

    /** The time of each writer's last commit, or of the worker's start. */
    private final long[] progressNanos = new long[Bank.WRITERS];

    private long[] acknowledged = new long[Bank.WRITERS];
    private long conflicts;
    private int cycles;

    Supervisor(Bank bank, Timeline timeline, Console console) {
        this.bank = bank;
        this.timeline = timeline;
        this.console = console;
    }

    double minute() {
        return (System.nanoTime() - startNanos) / 60e9;
    }

    /**
     * Follows a worker until the given minute, and then kills it at a random point of a maintenance step. The first
     * worker completes at least one cycle, so that a backup and table snapshots exist.
     *
     * @param killStep the position of that step in the cycle, modulo the number of steps
     */
    void follow(Process worker, double killMinute, long killStep, SplittableRandom random)
            throws IOException, InterruptedException {
        // Unlike Process.destroyForcibly, this leaves the worker's last lines readable.
        Runnable kill = worker.toHandle()::destroyForcibly;
        CompletableFuture<?> watchdog = schedule(kill, HANG_NANOS);
        double killFraction = random.nextDouble();
        boolean killing = false;
        String step = "recovery";
        long stepStartNanos = 0;
        long[] commitsBeforeStep = acknowledged.clone();
        cycleMicros.reset();
        Arrays.fill(progressNanos, System.nanoTime());
        try (BufferedReader output = worker.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String[] fields = line.split(" ", -1);
                switch (fields[0]) {
                    case "COMMIT" -> acknowledge(numbers(fields));
                    case "SAMPLE" -> sample(numbers(fields));
                    case "BEGIN" -> {
                        step = fields[1];
                        stepStartNanos = System.nanoTime();
                        commitsBeforeStep = acknowledged.clone();
                        if (!killing) {
                            watchdog.cancel(false);
                            killing = minute() >= killMinute && cycles > 0 && step.equals(stepAt(killStep));
                            long delayNanos = (long) (killFraction * stepNanos.getOrDefault(step, 0L));
                            watchdog = schedule(kill, killing ? delayNanos : HANG_NANOS);
                        }
                    }
                    case "END" -> {
                        stepNanos.put(step, System.nanoTime() - stepStartNanos);
                        commitsBefore.put(step, commitsBeforeStep);
                    }
                    default -> console.println("%s", line);
                }
            }
        } finally {
            watchdog.cancel(false);
            kill.run();
        }
        if (worker.waitFor() == Worker.FAILURE || !killing) {
            throw new IllegalStateException("the worker failed or hung in step \"" + step + "\"");
        }
        timeline.addKill(minute());
        console.println("%5.1f min: killed the worker in step \"%s\"", minute(), step);
    }

    private String stepAt(long position) {
        return List.copyOf(stepNanos.keySet()).get(Math.floorMod(position, stepNanos.size()));
    }

    private static CompletableFuture<?> schedule(Runnable action, long delayNanos) {
        return CompletableFuture.runAsync(action, CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS));
    }

    private static long[] numbers(String[] fields) {
        return Arrays.stream(fields).skip(1).mapToLong(Long::parseLong).toArray();
    }

    private void acknowledge(long[] commit) {
        int writer = (int) commit[0];
        if (commit[1] != ++acknowledged[writer]) {
            throw new IllegalStateException(
                    "writer " + writer + " continued with commit " + commit[1] + " instead of " + acknowledged[writer]);
        }
        progressNanos[writer] = System.nanoTime();
        cycleMicros.recordValue(commit[2]);
        totalMicros.recordValue(commit[2]);
        conflicts += commit[3];
    }

    private void sample(long[] process) {
        // The watchdog sees only the maintenance steps, and a writer that hangs reports no latency.
        if (LongStream.of(progressNanos).anyMatch(nanos -> System.nanoTime() - nanos > HANG_NANOS)) {
            throw new IllegalStateException("a writer hung; the commit counts are " + Arrays.toString(acknowledged));
        }
        cycles++;
        timeline.addSample(
                minute(),
                Map.of(
                        Metric.HEAP_MB, process[0] / 1e6,
                        Metric.THREADS, (double) process[1],
                        Metric.DESCRIPTORS, (double) process[2],
                        Metric.FILES,
                                (double) fileSizes(bank.directory().toFile()).count(),
                        Metric.DATABASE_MB, fileSizes(bank.database().toFile()).sum() / 1e6,
                        Metric.BACKUPS_MB, fileSizes(bank.backups().toFile()).sum() / 1e6,
                        Metric.PUBLICATIONS_MB,
                                fileSizes(bank.publications().toFile()).sum() / 1e6,
                        Metric.P50_MS, cycleMicros.getValueAtPercentile(50) / 1e3,
                        Metric.P99_MS, cycleMicros.getValueAtPercentile(99) / 1e3));
        cycleMicros.reset();
    }

    /** Returns the sizes of all files below a path. Unlike {@link Files#walk}, tolerates concurrent deletions. */
    private static LongStream fileSizes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? LongStream.of(file.length())
                : Arrays.stream(children).flatMapToLong(Supervisor::fileSizes);
    }

    /** Verifies the database, the backups and the published tables after a kill. */
    void verify() throws SQLException, IOException {
        try (TemporaryDirectory scratch = new TemporaryDirectory(
                        Files.createTempDirectory(bank.directory().getParent(), "verified"));
                Connection tool = bank.connect("mem:")) {
            // Opening a copy leaves the recovery of the original to the next worker.
            Path copy = scratch.path().resolve("copy");
            try (Stream<Path> files = Files.walk(bank.database())) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(bank.database().relativize(file)));
                }
            }
            long[] recovered = verifyDatabase("the recovered database", copy, acknowledged);
            Path restored = scratch.path().resolve("restored");
            Bank.check(tool, "CHECK BACKUPS FROM '" + bank.backups() + "'");
            Bank.execute(tool, "RESTORE FROM '" + bank.backups() + "' TO '" + restored + "'");
            verifyDatabase("the restored backup", restored, requiredBy(Worker.BACKUP));
            // Without the store, a kill during a commit could leave some tables one version behind.
            UnaryOperator<String> from =
                    table -> "snapshot('" + bank.publications().resolve(table) + "?manifest_store=main')";
            new Oracle(bank).verify("the table snapshot", tool, from, requiredBy(Worker.PUBLISH), acknowledged);
            console.println(
                    "%5.1f min: verified the database, the backup and the table snapshots; %,d commits, %d in doubt",
                    minute(),
                    LongStream.of(recovered).sum(),
                    LongStream.of(recovered).sum() - LongStream.of(acknowledged).sum());
            acknowledged = recovered;
        }
    }

    private long[] requiredBy(String step) {
        return Objects.requireNonNull(commitsBefore.get(step));
    }

    private long[] verifyDatabase(String name, Path directory, long[] required) throws SQLException {
        // Without allowed locations, the copy cannot write to the original's archive.
        try (Connection connection = DatabaseUrl.of(directory.toString()).connect()) {
            long[] commits = new Oracle(bank).verify(name, connection, table -> table, required, acknowledged);
            for (String table : Bank.TABLES) {
                Bank.check(connection, "CHECK TABLE " + table);
            }
            return commits;
        }
    }

    /** Returns a table of the whole run. Its latencies include the warm-up of each worker. */
    String totals() {
        Comparison totals = new Comparison();
        totals.add(Engine.TARN, "Commits", "count", (double) totalMicros.getTotalCount());
        totals.add(Engine.TARN, "Retries after conflicts", "count", (double) conflicts);
        totals.add(Engine.TARN, "Maintenance cycles", "count", cycles);
        totals.add(Engine.TARN, "Median latency", "ms", totalMicros.getValueAtPercentile(50) / 1e3);
        totals.add(Engine.TARN, "99th percentile", "ms", totalMicros.getValueAtPercentile(99) / 1e3);
        totals.add(Engine.TARN, "Slowest transaction", "ms", totalMicros.getMaxValue() / 1e3);
        return totals.table();
    }
}
