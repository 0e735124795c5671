package org.tarndb.txn;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.stream.Slots;

/** The definitions of the transaction layer's metrics. */
final class DatabaseMetrics {
    private DatabaseMetrics() {}

    static void register(DatabaseRuntime runtime, Metrics metrics) {
        metrics.counter("transactions.commits", "transactions", "Committed writers", runtime.context.commits::sum);
        metrics.counter("transactions.aborts", "transactions", "Rolled-back writers", runtime.context.aborts::sum);
        metrics.counter(
                "transactions.time", Metrics.NANOSECONDS, "Duration of writers", runtime.context.writerNanos::sum);
        metrics.gauge(
                "transactions.slowest",
                Metrics.NANOSECONDS,
                "Longest recent writer",
                runtime.context::slowestWriterNanos);
        metrics.gauge(
                "transactions.active", "transactions", "Open transactions", runtime.pipeline::activeTransactionCount);
        metrics.counter(
                "migrations.fallbacks",
                "fallbacks",
                "Migration work that had to block writers",
                runtime.context.fallbacks::sum);
        metrics.gauge(
                "slots.retained",
                Metrics.BYTES,
                "Largest backlog of a replication slot",
                () -> runtime.slots.list().stream()
                        .mapToLong(Slots.Status::retainedBytes)
                        .max()
                        .orElse(0));
        metrics.gauge(
                "slots.lag", Metrics.NANOSECONDS, "Age of the oldest commit in a backlog", () -> lagNanos(runtime));
        metrics.gauge(
                "slots.lost",
                "slots",
                "Invalid replication slots",
                () -> runtime.slots.list().stream()
                        .filter(status -> status.slot().lost())
                        .count());
        metrics.gauge("limbo.depth", "commits", "Prepared, unconfirmed commits", runtime.pipeline::limboSize);
        metrics.gauge("memory.transactions", Metrics.BYTES, "Write sets and locks", runtime.memory::transactionBytes);
        metrics.gauge("memory.queries", Metrics.BYTES, "Operators and stored results", runtime.memory::queryBytes);
        metrics.counter("spill.written", Metrics.BYTES, "Temporary files of statements", runtime.memory::spilledBytes);
        metrics.counter("spill.files", "files", "Temporary files of statements", runtime.memory::spilledFiles);
        metrics.counter("spill.statements", "statements", "Statements that spilled", runtime.memory::spilledStatements);
        metrics.gauge("memory.history", Metrics.BYTES, "Versions kept for time travel", runtime.memory::historyBytes);
        metrics.gauge("memory.limit", Metrics.BYTES, "The memory_limit property", runtime.memory::limitBytes);
        metrics.gauge(
                "jobs.active",
                "jobs",
                "Running online jobs",
                () -> runningJobs(runtime).count());
        metrics.gauge(
                "jobs.remaining",
                "rows",
                "Rows that online jobs have yet to scan",
                () -> runningJobs(runtime)
                        .mapToLong(job -> Math.max(0, job.rowsTotal() - job.rowsDone()))
                        .sum());
        runtime.context.locks.registerMetrics(metrics);
        if (runtime.journal != null) {
            registerJournal(runtime.journal, metrics);
        }
        if (runtime.maintenance != null) {
            runtime.maintenance.registerMetrics(metrics, runtime.pipeline::confirmed);
        }
        if (runtime.archiver != null) {
            runtime.archiver.registerMetrics(metrics);
        }
        if (runtime.checkpointer != null) {
            runtime.checkpointer.registerMetrics(metrics);
        }
    }

    private static void registerJournal(Journal journal, Metrics metrics) {
        metrics.counter(
                "journal.syncs",
                "syncs",
                "Journal syncs",
                () -> journal.statistics().forces());
        metrics.counter(
                "journal.written",
                Metrics.BYTES,
                "Journal records written",
                () -> journal.statistics().bytes());
        metrics.gauge("journal.size", Metrics.BYTES, "Size of the journal files", journal::sizeBytes);
    }

    private static long lagNanos(DatabaseRuntime runtime) {
        long nowMicros = DateTimes.toMicros(runtime.env.clock().now());
        long oldestMicros = runtime.slots.list().stream()
                .mapToLong(status -> Objects.requireNonNullElse(status.oldestMicros(), nowMicros))
                .reduce(nowMicros, Math::min);
        return TimeUnit.MICROSECONDS.toNanos(nowMicros - oldestMicros);
    }

    private static Stream<JobStatus> runningJobs(DatabaseRuntime runtime) {
        return runtime.jobs.statuses().stream().filter(job -> !job.isEnded());
    }
}
