package org.tarndb.cli.workload;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.workload.Latencies.Phase;
import org.tarndb.cli.workload.OrderWriter.UniqueIndexState;
import org.tarndb.jdbc.JobWatcher;

/**
 * A loaded orders table and its writers. Each measurement starts the writers, runs one operation, stops the writers and
 * verifies the table. Not thread-safe.
 */
public final class Workload implements AutoCloseable {
    /** An operation whose effect on the writers is measured. */
    @FunctionalInterface
    public interface Operation {
        /** Runs the operation, optionally reporting its progress as a percentage. */
        void run(IntConsumer progress) throws SQLException, InterruptedException;
    }

    /** The check of the tables after an operation. */
    interface Verification {
        Verifier.Result run() throws SQLException;
    }

    private static final long WRITER_TIMEOUT_SECONDS = 60;

    private final Target target;
    private final WorkloadOptions options;
    private final Ledger ledger;
    private final @Nullable Faults faults;
    private final Console console;
    private Connection connection;
    private final List<OrderWriter> writers = new ArrayList<>();
    private final List<OrderIndex> builtIndexes = new ArrayList<>();
    private boolean warmedUp;
    private boolean migrated;

    /** Connects to the target and loads the table. */
    public Workload(Target target, WorkloadOptions options, Ledger ledger, @Nullable Faults faults, Console console)
            throws SQLException {
        this.target = target;
        this.options = options;
        this.ledger = ledger;
        this.faults = faults;
        this.console = console;
        connection = target.connect();
        try {
            console.println("Loading %,d TPC-H orders into %s", ledger.orders().count(), target.name());
            ledger.orders().load(target);
            // The cut-over of several tables rolls back a writer that holds one of them and waits for another.
            boolean rollbacksExpected =
                    faults != null || !target.isTarn() || ledger.orders().hasLineItems();
            for (int id = 0; id < options.writers; id++) {
                writers.add(new OrderWriter(id, options, target, ledger, rollbacksExpected));
            }
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    /** Measures a build of each index. With {@code --duplicates}, first runs a unique index build that must fail. */
    public List<RunResult> buildIndexes(List<OrderIndex> indexes)
            throws SQLException, IOException, InterruptedException {
        console.println("Building indexes%s with %s", target.online() ? " online" : "", options.describeWriters());
        List<RunResult> results = new ArrayList<>();
        if (options.includesFailingBuild()) {
            results.add(buildOverDuplicates());
        }
        for (OrderIndex index : indexes) {
            results.add(measure(index.indexName(), progress -> createIndex(index, "", progress)));
        }
        return results;
    }

    /** Measures the {@link Migration} of an outdated schema. */
    public RunResult migrate() throws SQLException, InterruptedException {
        console.println("Migrating%s with %s", target.online() ? " online" : "", options.describeWriters());
        if (ledger.orders().hasLineItems()) {
            String script = Migration.script();
            console.println("%n%s", script);
            return measure("migration", progress -> {
                runScript(script, progress);
                migrated = true;
            });
        }
        List<String> statements = Migration.statements(target);
        statements.forEach(sql -> console.println("%s;", sql));
        return measure("migration", progress -> {
            for (String sql : statements) {
                executeWithRetry(sql, progress);
            }
            migrated = true;
        });
    }

    /** Runs a script in one transaction, as Flyway does, and repeats it after an injected failure. */
    void runScript(String script, IntConsumer progress) throws SQLException {
        String[] statements = script.strip().split(";", 0);
        while (true) {
            try (Connection migration = target.connect();
                    Statement statement = migration.createStatement()) {
                statement.execute("SET search_path = tarn_demo; SET online_ddl = require; SET online_dml = on");
                migration.setAutoCommit(false);
                for (int i = 0; i < statements.length; i++) {
                    statement.execute(statements[i]);
                    progress.accept(100 * (i + 1) / (statements.length + 1));
                }
                migration.commit();
                return;
            } catch (SQLException e) {
                if (faults == null || !Target.isRollback(e)) {
                    throw e;
                }
            }
        }
    }

    /** Shuts a Tarn database down, and opens it again. */
    void restart() throws SQLException {
        target.execute("SHUTDOWN");
        close();
        connection = target.connect();
        for (OrderWriter writer : writers) {
            writer.reconnect();
        }
    }

    /** Changes an order without telling the ledger, so that the next verification must fail. */
    public void tamper() throws SQLException {
        target.execute("UPDATE " + target.table() + " SET o_totalprice = o_totalprice + 0.01 WHERE o_orderkey = "
                + Orders.key(OrderWriter.READ_ONLY_INTERVAL, 0));
    }

    private RunResult buildOverDuplicates() throws SQLException, IOException, InterruptedException {
        setUniqueIndexState(UniqueIndexState.EXPECTED_TO_FAIL);
        RunResult result = measure(
                OrderIndex.UNIQUE.indexName(),
                true,
                progress -> executeWithRetry(OrderIndex.UNIQUE.createSql(target), progress), this::verify);
        setUniqueIndexState(UniqueIndexState.ABSENT);
        for (OrderWriter writer : writers) {
            writer.deleteCommittedDuplicates();
        }
        return result;
    }

    /** Builds an index and includes it in later verification. {@code withClause} may be empty. */
    public void createIndex(OrderIndex index, String withClause, IntConsumer progress) throws SQLException {
        if (index == OrderIndex.UNIQUE) {
            setUniqueIndexState(UniqueIndexState.BUILDING);
        }
        executeWithRetry(index.createSql(target) + " " + withClause, progress);
        builtIndexes.add(index);
        if (index == OrderIndex.UNIQUE) {
            setUniqueIndexState(UniqueIndexState.ACTIVE);
        }
    }

    private void setUniqueIndexState(UniqueIndexState state) {
        writers.forEach(writer -> writer.setUniqueIndexState(state));
    }

    private void executeWithRetry(String sql, IntConsumer progress) throws SQLException {
        while (true) {
            try (Statement statement = connection.createStatement()) {
                if (target.isTarn()) {
                    // The row count is zero until the scan starts.
                    statement
                            .unwrap(JobWatcher.class)
                            .setJobListener(build -> progress.accept(build.rowsTotal() == 0 ? 0 : build.percent()));
                }
                statement.executeUpdate(sql);
                return;
            } catch (SQLException e) {
                if (!Target.isRollback(e)) {
                    throw e;
                }
            }
        }
    }

    /** Measures an operation. A failure of the operation or of a writer is reported in the result. */
    public RunResult measure(String name, Operation operation) throws SQLException, InterruptedException {
        return measure(name, operation, this::verify);
    }

    RunResult measure(String name, Operation operation, Verification verification) throws SQLException, InterruptedException {
        return measure(name, false, operation, verification);
    }

    private RunResult measure(String name, boolean expectFailure, Operation operation, Verification verification)
            throws SQLException, InterruptedException {
        WriteStatistics statistics = new WriteStatistics();
        CountDownLatch stop = new CountDownLatch(1);
        ExecutorService threads = Executors.newCachedThreadPool();
        double phaseSeconds = expectFailure ? 0 : options.seconds;
        Timing timing;
        try {
            Console.ProgressBar bar = console.startProgress(name);
            writers.forEach(writer -> threads.execute(() -> writer.run(statistics, stop)));
            runPhase(Phase.WARM_UP, warmedUp ? 0 : options.seconds, statistics);
            warmedUp = true;
            runPhase(Phase.BEFORE, phaseSeconds, statistics);
            timing = runOperation(operation, expectFailure, bar, statistics);
            runPhase(Phase.AFTER, phaseSeconds, statistics);
        } finally {
            stop.countDown();
            threads.shutdown();
        }
        if (!threads.awaitTermination(WRITER_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("writers did not stop within " + WRITER_TIMEOUT_SECONDS + " seconds");
        }
        return new RunResult(
                target.name(),
                name,
                timing.millis(),
                timing.gcMillis(),
                expectFailure,
                statistics,
                timing.faults(),
                verification.run());
    }

    Verifier.Result verify() throws SQLException {
        Verifier.Result rows = Verifier.verify(target, ledger, builtIndexes);
        List<String> problems = new ArrayList<>(rows.problems());
        if (migrated) {
            problems.addAll(Migration.verify(target, ledger.orders()));
        }
        return new Verifier.Result(rows.rowsChecked(), problems);
    }

    /** Lets the writers run for the specified time, and longer if the phase has not recorded a write yet. */
    private void runPhase(Phase phase, double seconds, WriteStatistics statistics) throws InterruptedException {
        if (!writers.isEmpty()) {
            Thread.sleep((long) (seconds * 1000));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WRITER_TIMEOUT_SECONDS);
            while (statistics.latencies.histogram(phase).getTotalCount() == 0 && statistics.errors.isEmpty()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            "writers are too far behind schedule; lower --rate or use --rate 0");
                }
                Thread.sleep(1);
            }
        }
        statistics.latencies.endPhase(phase, System.nanoTime());
    }

    private record Timing(double millis, long gcMillis, Faults.Counts faults) {}

    private Timing runOperation(
            Operation operation, boolean expectFailure, Console.ProgressBar bar, WriteStatistics statistics)
            throws InterruptedException {
        Faults activeFaults = expectFailure ? null : faults;
        if (activeFaults != null) {
            activeFaults.enable();
        }
        long gcMillisBefore = totalGcMillis();
        long startNanos = System.nanoTime();
        SQLException failure = null;
        try {
            operation.run(bar::update);
        } catch (SQLException e) {
            failure = e;
        }
        long endNanos = System.nanoTime();
        statistics.latencies.endPhase(Phase.DURING, endNanos);
        Timing timing = new Timing(
                (endNanos - startNanos) / 1e6,
                totalGcMillis() - gcMillisBefore,
                activeFaults == null ? Faults.Counts.NONE : activeFaults.disable());

        if (failure == null) {
            bar.complete(timing.millis());
            if (expectFailure) {
                statistics.errors.add("unique index was built despite committed duplicates");
            }
        } else if (expectFailure && target.uniqueViolation().test(failure)) {
            bar.finish("duplicate key (expected)");
        } else {
            bar.finish("failed");
            statistics.errors.add(Commands.describe(failure));
        }
        return timing;
    }

    private static long totalGcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    @Override
    public void close() throws SQLException {
        try (Connection first = connection) {
            for (OrderWriter writer : writers) {
                writer.close();
            }
        }
    }
}
