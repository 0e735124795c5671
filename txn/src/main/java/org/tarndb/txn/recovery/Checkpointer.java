package org.tarndb.txn.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.lsm.StorageUsage;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.WriteThrottle;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.ConfirmedState;

/**
 * The background thread that writes checkpoints, dumps memtables and compacts runs. It reads immutable confirmed
 * versions, so it never stores unconfirmed changes, and it delays writers only through the {@link WriteThrottle}. A
 * compaction proceeds in short steps, between which the thread serves more urgent work. Thread-safe.
 */
public final class Checkpointer implements MaintenanceScheduler {
    /** Catalog property, which is not replicated: the CSN of the last purge whose rewrite this node has not ended. */
    public static final String PURGE = "purge";

    private static final long MAX_POSTPONED_BYTES = 2 << 20;

    private static final System.Logger LOGGER = System.getLogger(Checkpointer.class.getName());
    private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The stores are measured after this many written bytes, plus an allowance for the cost of each table. */
    private static final long MEASURE_BYTES = 256 << 10;

    private static final long MEASURE_BYTES_PER_TABLE = 1 << 10;

    /** With more layers, dumps and compactions get equal time. */
    private static final int MAX_LAYERS_FOR_DUMP_PRIORITY = 8;

    /** The search for dead data starts once there has been no commit for this long. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The longest time for which commits postpone that search. */
    private static final long MAX_SEARCH_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The longest time between two sweeps while old versions keep runs. */
    private static final long MAX_SWEEP_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final class Request {
        private final Runnable action;
        private final boolean awaitsCompaction;
        private final Signal done = new Signal();
        private volatile @Nullable TarnException error;

        Request(Runnable action, boolean awaitsCompaction) {
            this.action = action;
            this.awaitsCompaction = awaitsCompaction;
        }

        void complete(@Nullable TarnException outcome) {
            error = outcome;
            done.set();
        }
    }

    private final Env env;
    private final CommitPipeline pipeline;
    private final StoreMaintenance maintenance;
    private final Journal journal;
    private final Consumer<DatabaseVersion> beforeCheckpoint;
    private final CheckpointTrigger trigger;

    private final AtomicLong postponedBytes = new AtomicLong();

    @GuardedBy("this")
    private boolean checkpointQueued;

    private final WriteThrottle throttle;
    private final Threads.Handle thread;
    private final AtomicLong bytesUntilMeasure = new AtomicLong();
    private final LongAdder completed = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();

    // Confined to the thread.
    private final TimeSlice timeSlice;
    private final List<Request> awaitingCompaction = new ArrayList<>();
    private long backoffNanos;
    private boolean retryScheduled;
    /** The tables whose {@linkplain #requestRewrite rewrite} has not ended, or null. */
    private @Nullable Predicate<TableDef> rewritten;

    private boolean isRewriting;

    /** The value of {@link #PURGE} at the last request for a rewrite. */
    private @Nullable String purge;

    private boolean snapshotsMayBeStale;
    private long timerNanos = Waits.NO_DEADLINE;
    private long timerCsn;
    private long postponedNanos;
    private long sweepDelayNanos = QUIET_NANOS;

    /** Whether there have been commits since the last search for dead data. */
    private volatile boolean searchDue = true;

    /** Whether the thread has work to do. Otherwise a wake-up only starts its timer. */
    private volatile boolean workDue;

    private volatile Signal wake = new Signal();
    /** Written under the monitor, so that no request is added after the thread has ended. */
    private volatile boolean closed;

    private volatile LongSupplier expiry = () -> Waits.NO_DEADLINE;
    private volatile boolean closing;
    private volatile boolean dumpHasPriority;
    private volatile @Nullable TarnException lastError;
    /** The time before which failed background work is not repeated. */
    private volatile long retryNanos;

    /**
     * Starts the thread. A checkpoint is always due once the journal exceeds {@code journalBytes}.
     *
     * @param beforeCheckpoint receives each version before its checkpoint; throws to keep its journal records
     */
    public Checkpointer(
            Env env,
            CommitPipeline pipeline,
            StoreMaintenance maintenance,
            Journal journal,
            long journalBytes,
            Consumer<DatabaseVersion> beforeCheckpoint) {
        this.beforeCheckpoint = beforeCheckpoint;
        this.env = env;
        this.pipeline = pipeline;
        this.maintenance = maintenance;
        this.journal = journal;
        // The disk use of memory tables, and the length of a replicated log, depend on frequent checkpoints.
        boolean postpones = maintenance.stores().defaultEngine() == TableEngine.LSM && !pipeline.isReplicated();
        this.trigger = new CheckpointTrigger(journalBytes, maintenance.checkpointCostBytes(), postpones);
        this.throttle = new WriteThrottle(env, this::retryNow);
        this.timeSlice = new TimeSlice(env, () -> pipeline.tip().csn());
        this.retryNanos = env.clock().nanoTime();
        journal.expectCheckpointAt(trigger.dueAtBytes());
        maintenance.follow(pipeline::openVersions);
        maintenance.stores().directory().onSweepDue(this::wake);

        this.thread = env.threads().start("tarn-checkpoint", this::run);
    }

    private void wake() {
        workDue = true;
        wake.set();
    }

    private void retryNow() {
        retryNanos = env.clock().nanoTime();
        wake();
    }

    /** Sets an action that runs whenever the thread is idle, and returns the time by which it must run again. */
    public void setExpiry(LongSupplier action) {
        expiry = action;
    }

    public WriteThrottle throttle() {
        return throttle;
    }

    public void registerMetrics(Metrics metrics) {
        metrics.counter("checkpoints.completed", "checkpoints", "Completed checkpoints", completed::sum);
        metrics.counter("checkpoints.failed", "checkpoints", "Failed checkpoints, dumps and compactions", failed::sum);
        metrics.counter("lsm.stalls", "commits", "Commits that waited for a dump or compaction", throttle::stalls);
        metrics.counter(
                "lsm.throttle.time",
                Metrics.NANOSECONDS,
                "Time for which commits were slowed or stalled",
                throttle::delayNanos);
    }

    /** Returns the error of the most recent checkpoint, dump or compaction, or null if it succeeded. */
    public @Nullable TarnException lastError() {
        return lastError;
    }

    @Override
    public void afterCommit(long bytes) {
        if ((bytesUntilMeasure.addAndGet(-bytes) <= 0 && hasWork(measure())) || isJournalFull()) {
            wake();
        }
        if (!searchDue) {
            searchDue = true;
            wake.set();
        }
    }

    private StorageUsage measure() {
        DatabaseVersion version = pipeline.confirmed();
        long threshold = maintenance.stores().memtableBytes();
        bytesUntilMeasure.set(Math.min(
                threshold / 32,
                MEASURE_BYTES
                        + MEASURE_BYTES_PER_TABLE * version.catalog().tables().size()));
        StorageUsage usage = maintenance.usageOf(version);
        throttle.update(usage, threshold);
        dumpHasPriority = usage.dumpDue() && usage.maxLayers() <= MAX_LAYERS_FOR_DUMP_PRIORITY;
        return usage;
    }

    private boolean hasWork(StorageUsage usage) {
        return (usage.dumpDue() || usage.compactionDebtBytes() > 0 || maintenance.checkpointFreesSpace(usage))
                && mayRetry();
    }

    private boolean mayRetry() {
        return lastError == null || env.clock().nanoTime() - retryNanos >= 0;
    }

    private boolean isJournalFull() {
        return trigger.isDue(journal.sizeBytes());
    }

    /**
     * Checkpoints the current confirmed version or a later one, and waits until it is durable.
     *
     * @throws TarnException IO_ERROR, DISK_FULL, INTERRUPTED or DATABASE_CLOSED; the previous checkpoint remains valid
     */
    public void checkpoint(Cancellation cancellation) {
        await(request(this::writeCheckpoint, false), cancellation);
    }

    /** Checkpoints like {@link #checkpoint(Cancellation)}, with a wait that cannot be canceled. */
    public void checkpoint() {
        checkpoint(Cancellation.never());
    }

    /**
     * Adds bytes to the total since the last checkpoint, and returns whether the next one can still wait.
     *
     * @param bytes the data that stays on the heap, or that recovery must read, without a checkpoint
     */
    public boolean postpone(long bytes) {
        return postponedBytes.addAndGet(bytes) <= MAX_POSTPONED_BYTES;
    }

    /** Starts a checkpoint without waiting for it, unless an earlier call's checkpoint is still queued. */
    public synchronized void requestCheckpoint() {
        if (!closed && !checkpointQueued) {
            request(
                    () -> {
                        synchronized (this) {
                            checkpointQueued = false;
                        }
                        writeCheckpoint();
                    },
                    false);
            checkpointQueued = true;
        }
    }

    /**
     * Starts a dump, a full compaction of the selected tables and then a checkpoint, without waiting for them. After a
     * failure, they start again.
     */
    public synchronized void requestRewrite(Predicate<TableDef> tables) {
        String csn = pipeline.tip().catalog().properties().get(PURGE);
        if (!closed) {
            request(
                    () -> {
                        rewritten = rewritten == null ? tables : rewritten.or(tables);
                        isRewriting = false;
                        purge = csn;
                    },
                    false);
        }
    }

    @Override
    public void dump() {
        await(request(this::dumpAll, false), Cancellation.never());
    }

    @Override
    public void compact(Predicate<TableDef> tables, Cancellation cancellation) {
        await(request(() -> maintenance.requestFullCompaction(tables), true), cancellation);
    }

    /**
     * Writes a final checkpoint if there are new commits or rebuilt indexes, waiting uninterruptibly. This speeds up the next open and
     * makes a closed database independent of the journal's tail. A failure is only logged, because the journal still
     * has the commits.
     */
    public void checkpointBeforeClose() {
        closing = true;
        DatabaseVersion confirmed = pipeline.confirmed();
        Checkpoint latest = maintenance.latestCheckpoint().orElse(null);
        if (confirmed.csn() > (latest == null ? 0 : latest.csn())
                || (latest != null && Recovery.hasOtherZoneRules(latest, confirmed.catalog()))) {
            env.waits().awaitUninterruptibly(request(this::writeCheckpoint, false).done);
        }
    }

    private synchronized Request request(Runnable action, boolean awaitsCompaction) {
        if (closed) {
            throw closedError();
        }
        Request request = new Request(action, awaitsCompaction);
        requests.add(request);
        wake();
        return request;
    }

    private static TarnException closedError() {
        return new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed");
    }

    private void await(Request request, Cancellation cancellation) {
        try (Cancellation.Registration registration = cancellation.onCancel(request.done::set)) {
            env.waits().await(request.done, Waits.NO_DEADLINE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting for a checkpoint", e);
        }
        cancellation.throwIfCancelled();
        TarnException error = request.error;
        if (error != null) {
            throw error.wrap(error.code(), error.primaryMessage());
        }
    }

    private void run() {
        if (maintenance.latestCheckpoint().isPresent() && hasWork(measure())) {
            wake(); // Resume the work that the previous process left, even if nothing is committed.
        }
        while (!closed || !requests.isEmpty()) {
            try {
                runOnce();
            } catch (OutOfMemoryError e) {
                wake(); // The thread must survive, because writers wait for it.
            }
        }
        throttle.fail(closedError());
        completeCompactionRequests(closedError());
    }

    private void runOnce() {
        if (wake.isSet()) {
            wake = new Signal();
        }
        if (workDue) {
            workDue = false;
            for (Request request; (request = requests.peek()) != null; requests.remove()) {
                serve(request);
            }
            long startNanos = env.clock().nanoTime();
            if (!closed && attempt(this::doDueWork) != null) {
                attempt(maintenance::sweep); // Obsolete runs may be what fills the disk.
            }
            compactFor(env.clock().nanoTime() - startNanos);
        } else if (maintenance.isCompacting()) {
            continueCompaction();
        } else {
            awaitWork();
        }
    }

    /** Waits for a wake-up, a retry or the timer. An idle database has no timer unless something expires. */
    private void awaitWork() {
        if (searchDue && postponedNanos == 0) {
            sweepDelayNanos = QUIET_NANOS;
            postponeSearch();
        } else if (timerNanos == Waits.NO_DEADLINE && maintenance.hasExpiringRuns()) {
            sweepDelayNanos = Math.min(MAX_SWEEP_DELAY_NANOS, 2 * sweepDelayNanos);
            timerNanos = env.clock().deadlineAfter(sweepDelayNanos);
        }
        long deadlineNanos = retryScheduled ? retryNanos : timerNanos;
        long expiryNanos = closing ? Waits.NO_DEADLINE : expiry.getAsLong();
        boolean expiresFirst = expiryNanos != Waits.NO_DEADLINE
                && (deadlineNanos == Waits.NO_DEADLINE || expiryNanos - deadlineNanos < 0);
        if (env.waits().awaitUninterruptibly(wake, expiresFirst ? expiryNanos : deadlineNanos) || expiresFirst) {
            return;
        }
        if (retryScheduled) {
            retryScheduled = false;
            wake();
        } else if (pipeline.confirmed().csn() != timerCsn && postponedNanos < MAX_SEARCH_DELAY_NANOS) {
            postponeSearch();
        } else {
            timerNanos = Waits.NO_DEADLINE;
            postponedNanos = 0;
            searchDue = false;
            if (!closing && attempt(this::removeDeadData) != null) {
                searchDue = true;
            }
        }
    }

    private void postponeSearch() {
        timerCsn = pipeline.confirmed().csn();
        timerNanos = env.clock().deadlineAfter(QUIET_NANOS);
        postponedNanos += QUIET_NANOS;
    }

    private void removeDeadData() {
        if (maintenance.findDeadData()) {
            writeCheckpoint();
            maintenance.compactDeadData();
            wake();
        } else if (trigger.isDueWhenQuiet(journal.sizeBytes()) || maintenance.hasReleasedTables()) {
            writeCheckpoint();
            wake();
        } else if (lastError != null && maintenance.refreshManifest()) {
            succeeded();
            wake();
        } else if (hasWork(measure()) || maintenance.hasExpiringRuns()) {
            wake();
        }
    }

    /** Gives compactions their share of the thread, which frequent wake-ups and dumps would otherwise take entirely. */
    private void compactFor(long nanos) {
        long startNanos = env.clock().nanoTime();
        while (maintenance.isCompacting()
                && requests.isEmpty()
                && !closed
                && !dumpHasPriority
                && env.clock().nanoTime() - startNanos <= nanos) {
            continueCompaction();
        }
    }

    private void serve(Request request) {
        TarnException error = attempt(request.action);
        attempt(maintenance::sweep);
        if (error == null && request.awaitsCompaction) {
            awaitingCompaction.add(request);
            retryNanos = env.clock().nanoTime();
        } else {
            request.complete(error);
        }
    }

    private void doDueWork() {
        maintenance.advanceOpenVersions();
        if (rewritten != null && !isRewriting && mayRetry()) {
            dumpAll();
            maintenance.requestFullCompaction(rewritten);
            isRewriting = true;
        }
        StorageUsage usage = measure();
        boolean dumpDue = usage.dumpDue() && mayRetry();

        // A checkpoint costs little more than a dump, unless it may have to copy large memory tables.
        if (isJournalFull()
                || (dumpDue && usage.memoryTableBytes() <= usage.memtableBytes())
                || (maintenance.checkpointFreesSpace(usage) && mayRetry())) {
            writeCheckpoint();
        } else if (dumpDue) {
            maintenance.dump(false, this::pace);
            succeeded();
        }
        if (snapshotsMayBeStale) {
            snapshotsMayBeStale = false;
            maintenance.dumpSnapshots(
                    pipeline.activeTransactions().stream()
                            .map(ActiveTransaction::snapshot)
                            .filter(Objects::nonNull)
                            .distinct()
                            .toList(),
                    this::pace);
        }
        if (mayRetry()) {
            maintenance.planCompactions();
        }
        maintenance.sweep();
        if (!maintenance.isCompactingFully()) {
            completeCompactionRequests(null);
            if (isRewriting) {
                pipeline.prepareLocal(
                        tip -> Objects.equals(purge, tip.catalog().properties().get(PURGE))
                                ? tip.withCatalog(tip.catalog().withProperty(PURGE, null))
                                : tip);
                writeCheckpoint();
                maintenance.sweep();
                isRewriting = false;
                rewritten = null;
            }
        }
    }

    private void continueCompaction() {
        pace();
        if (attempt(this::compactStep) != null) {
            searchDue = true;
            // Free the inputs of the batch's completed compactions, which may be what fills the disk.
            attempt(maintenance::refreshManifest);
            attempt(maintenance::sweep);
        }
    }

    private void compactStep() {
        if (maintenance.compactStep()) {
            maintenance.refreshManifest();
            maintenance.sweep(); // The next piece of output reuses the space of the replaced runs.
            backoffNanos = 0;
            if (lastError == null) {
                trigger.onSuccess(maintenance.checkpointCostBytes()); // A smaller database gets a smaller journal.
                journal.expectCheckpointAt(trigger.dueAtBytes());
            }
            succeeded();
            wake();
        }
    }

    private void completeCompactionRequests(@Nullable TarnException error) {
        awaitingCompaction.forEach(request -> request.complete(error));
        awaitingCompaction.clear();
    }

    private void dumpAll() {
        maintenance.dump(true, this::pace);
        writeCheckpoint();
    }

    private void writeCheckpoint() {
        postponedBytes.set(0);
        ConfirmedState state = pipeline.confirmedState();
        try {
            beforeCheckpoint.accept(state.version());
            Checkpoint checkpoint =
                    maintenance.checkpoint(state.version(), CheckpointProperties.encode(state), this::pace);
            journal.releaseUpTo(checkpoint.csn());
            trigger.onSuccess(maintenance.checkpointCostBytes());
        } catch (RuntimeException | Error e) {
            trigger.onFailure(journal.sizeBytes());
            throw e;
        }
        journal.expectCheckpointAt(trigger.dueAtBytes());
        completed.increment();
        succeeded();
    }

    /** Shares the processor with statements, unless they are waiting for this thread. */
    private void pace() {
        if (!throttle.isActive() && !closing) {
            timeSlice.yieldIfDue();
        }
    }

    private void succeeded() {
        lastError = null;
        snapshotsMayBeStale = true;
        measure();
    }

    /** Runs an action, and returns its error after reporting it and starting a backoff period. */
    private @Nullable TarnException attempt(Runnable action) {
        try {
            action.run();
            return null;
        } catch (RuntimeException | Error e) {
            TarnException error = e instanceof TarnException known
                    ? known
                    : new TarnException(
                            e instanceof OutOfMemoryError ? ErrorCode.OUT_OF_MEMORY : ErrorCode.INTERNAL_ERROR,
                            "checkpoint failed: " + e,
                            e);
            backoffNanos = Math.min(MAX_BACKOFF_NANOS, Math.max(MIN_BACKOFF_NANOS, 2 * backoffNanos));
            retryNanos = env.clock().nanoTime() + backoffNanos;
            retryScheduled = true;
            isRewriting = false;
            lastError = error;
            failed.increment();
            throttle.fail(error);
            completeCompactionRequests(error);
            LOGGER.log(
                    System.Logger.Level.DEBUG,
                    "Checkpoint or compaction failed; keeping the journal and the runs",
                    error);
            return error;
        }
    }

    /** Stops the thread after it has completed the pending checkpoints, and closes the runs. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            wake();
        }
        env.waits().awaitUninterruptibly(thread.ended());
        maintenance.close();
    }
}
