package org.tarndb.txn.job;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.status.TransactionId;

/** A handle for monitoring and controlling a running or finished online job. Thread-safe. */
public final class Job {
    /** Bounds the wait for the cleanup of a job, which can queue behind an unconfirmed commit indefinitely. */
    private static final long REMOVAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    final CommitPipeline pipeline;
    private final Waits waits;
    final Clock clock;
    /** The table as the job found it. */
    private final TableDef table;

    private final JobTarget target;

    /** The index that a {@code REINDEX} builds, or null. */
    private final @Nullable IndexDef replacement;

    private final Instant started;
    private final long startedNanos;
    private final JobPacer pacer;
    private final JobProgress progress = new JobProgress();
    private final Cancellation cancellation = new Cancellation();
    private final Signal ended = new Signal();
    /** One entry per thread in {@link #await}, added before it reads the status so that it misses no update. */
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

    /** For a provisional job, the statement job whose settings it follows. */
    private volatile @Nullable Job controller;

    /** For a statement job, its latest provisional job. */
    private volatile @Nullable Job controlled;

    private volatile @Nullable Runnable endAction;
    /** The last milestone at which the job thread woke the waiting threads. */
    private @Nullable List<?> milestone;

    /** The index options that {@link #follow} last applied. */
    private Map<String, String> followedOptions;

    private volatile boolean resumed;
    private volatile boolean replaced;
    /** Whether this node has skipped the commit that ended the job, and cannot tell whether the job succeeded. */
    private volatile boolean outcomeUnknown;

    private volatile long affectedRows = -1;
    private volatile @Nullable TarnException error;

    /** Why the job failed on this node before it was resumed, because the leadership ended during its removal. */
    private volatile @Nullable TarnException earlierFailure;

    private volatile @Nullable FinalMetrics finalMetrics;

    private record FinalMetrics(Instant at, JobProgress.Rows rows, long rowsPerSecond) {}

    Job(
            CommitPipeline pipeline,
            Env env,
            Cancellation shutdown,
            TableDef table,
            JobTarget target,
            Map<String, String> options) {
        this.pipeline = pipeline;
        this.waits = env.waits();
        this.clock = env.clock();
        this.table = table;
        this.target = target;
        this.replacement =
                target.kind() == JobKind.REINDEX ? target.indexesIn(table).get(0) : null;

        this.started = clock.now();
        this.startedNanos = clock.nanoTime();
        this.pacer = new JobPacer(env, pipeline, progress, shutdown.newChild());
        this.followedOptions = options;
        pacer.setSettings(JobSettings.of(options));
        progress.setListener(this::onProgress);
    }

    /** Returns the object ID of the index, the foreign key or the {@link JobDef}. */
    public long id() {
        return target.id();
    }

    public long tableId() {
        return table.id();
    }

    JobTarget target() {
        return target;
    }

    /** Returns the table in a version, or null unless it contains the job's catalog entry. */
    @Nullable
    TableDef tableIn(DatabaseVersion version) {
        return existsIn(version) ? version.catalog().table(table.id()) : null;
    }

    /** Returns the indexes to build, or none if a version lacks the job. */
    List<IndexDef> indexesIn(DatabaseVersion version) {
        TableDef current = tableIn(version);
        return current == null ? List.of() : target.indexesIn(current);
    }

    /** Returns the current name of the index, foreign key or table, which can be renamed during the job. */
    public ObjectName name() {
        return new ObjectName(table.name().schema(), nameIn(pipeline.confirmed()));
    }

    private String nameIn(DatabaseVersion version) {
        return target.nameIn(Objects.requireNonNullElse(tableIn(version), table));
    }

    public JobKind kind() {
        return target.kind();
    }

    /** Returns whether a catalog contains the index or foreign key in any state, or the unfinished change. */
    public boolean existsIn(Catalog catalog) {
        TableDef current = catalog.table(table.id());
        return current != null && target.existsIn(current);
    }

    /** Returns the object's type and name for messages, for example {@code foreign key "f"}. */
    public String describe() {
        return kind().describe(target.nameIn(table));
    }

    /** Returns the update count of an UPDATE or DELETE that this node has computed, and otherwise -1. */
    public long affectedRows() {
        return affectedRows;
    }

    void setAffectedRows(long rows) {
        affectedRows = rows;
    }

    JobProgress progress() {
        return progress;
    }

    Cancellation cancellation() {
        return cancellation;
    }

    /** Sets the action to run when the job ends. Must be called before the job thread starts. */
    void setEndAction(Runnable action) {
        endAction = action;
    }

    JobPacer pacer() {
        return pacer;
    }

    private boolean isPaused() {
        return pacer.isPaused() && !isEnded();
    }

    /**
     * Waits uninterruptibly for the job to end, preserving the thread's interrupt status.
     *
     * @param deadlineNanos the deadline as a {@link Clock#nanoTime} value
     * @return false if the deadline passed first
     */
    public boolean awaitEnded(long deadlineNanos) {
        return waits.awaitUninterruptibly(ended, deadlineNanos);
    }

    /** Returns whether the job has succeeded, failed or been canceled. */
    public boolean isEnded() {
        return ended.isSet();
    }

    /** Returns the current status. Briefly takes the commit latch if the job is waiting for a commit. */
    public JobStatus status() {
        DatabaseVersion confirmed = pipeline.confirmed();
        TableDef current = confirmed.catalog().table(table.id());
        JobWait wait = progress.currentWait();
        return new JobStatus(
                id(),
                nameIn(confirmed),
                table.id(),
                (current == null ? table : current).name(),
                kind(),
                target instanceof JobTarget.Index built && built.index().shape().isKey(),
                isPaused() ? JobPhase.PAUSED : progress.phase(),
                metrics(),
                wait == null ? null : wait.reason(),
                wait == null || wait.csn() == JobWait.NO_CSN ? List.of() : blockers(wait.csn()),
                pacer.settings(),
                error,
                target instanceof JobTarget.Statement statement
                        ? statement.job().request().userIds().get(2) // The current user.
                        : null);
    }

    private JobStatus.Metrics metrics() {
        FinalMetrics end = finalMetrics;
        JobProgress.Rows rows = rows();
        long rowsPerSecond = end == null ? progress.rowsPerSecond() : end.rowsPerSecond;
        return new JobStatus.Metrics(
                rows.done(),
                rows.total(),
                rowsPerSecond,
                started,
                end != null || rowsPerSecond == 0 || isPaused()
                        ? null
                        : estimatedEnd(rows.total() - rows.done(), rowsPerSecond),
                end == null ? null : end.at,
                progress.restarts(),
                progress.spilledBytes(),
                progress.rounds(),
                progress.latchSharePercent(),
                progress.latchHolds().count(),
                progress.latchHolds().quantileNanos(0.99),
                progress.latchHolds().longestNanos());
    }

    private JobProgress.Rows rows() {
        FinalMetrics end = finalMetrics;
        JobProgress.Rows rows = end == null ? progress.rows() : end.rows;
        if (rows != null) {
            return rows;
        }
        DatabaseVersion confirmed = pipeline.confirmed();
        List<IndexDef> indexes = indexesIn(confirmed);
        BuildState state = indexes.size() == 1 ? BuildState.find(confirmed, indexes.get(0)) : null;
        long total = tableRowCount();
        return new JobProgress.Rows(
                Math.min(
                        total,
                        state == null || state.isActive()
                                ? SavedProgress.rowsDone(confirmed, id())
                                : state.index().entries().size()),
                total);
    }

    long tableRowCount() {
        DatabaseVersion version = pipeline.confirmed();
        return version.catalog().leavesOf(table).stream()
                .flatMap(leaf -> Stream.ofNullable(version.table(leaf.id())))
                .mapToLong(data -> data.rows().size())
                .sum();
    }

    private Instant estimatedEnd(long rows, long perSecond) {
        return clock.now().plusMillis(Math.max(0, rows) * 1000 / perSecond);
    }

    /** Returns the value of {@link JobStatus#blockers} for a wait on the commits up to {@code csn}. */
    private List<String> blockers(long csn) {
        List<LimboEntry> entries =
                pipeline.limbo().stream().filter(entry -> entry.csn() <= csn).toList();
        List<String> transactions = entries.stream()
                .map(LimboEntry::transaction)
                .filter(Objects::nonNull)
                .map(TransactionId::toString)
                .toList();
        return transactions.isEmpty() && !entries.isEmpty()
                ? List.of(entries.get(entries.size() - 1).waitReason().name().replace('_', ' '))
                : transactions;
    }

    /**
     * Waits until the job has taken effect.
     *
     * @param waitCancellation cancels the wait but not the job
     * @throws TarnException the job's error, such as {@code UNIQUE_VIOLATION}, {@code FOREIGN_KEY_VIOLATION},
     *     {@code INDEX_CORRUPTED} or {@code INDEX_BUILD_CANCELED}; or the cancellation's reason or {@code INTERRUPTED},
     *     in which case the job continues
     */
    public void await(Cancellation waitCancellation) {
        await(waitCancellation, null, false);
    }

    /**
     * Waits like {@link #await(Cancellation)} and reports progress.
     *
     * @param listener called on this thread at the start, at the end, and when the phase, wait reason or percentage
     *     changes; an exception from it ends the wait but not the job
     */
    public void await(Cancellation waitCancellation, Consumer<JobStatus> listener) {
        await(waitCancellation, listener, false);
    }

    /** Waits like {@link #await(Cancellation, Consumer)} until a provisional job needs only its cut-over. */
    public void awaitReady(Cancellation waitCancellation, Consumer<JobStatus> listener) {
        await(waitCancellation, listener, true);
    }

    private void await(Cancellation waitCancellation, @Nullable Consumer<JobStatus> listener, boolean untilReady) {
        Waiter waiter = new Waiter(listener != null);
        waiters.add(waiter);
        try (Cancellation.Registration registration = waitCancellation.onCancel(waiter::wake)) {
            List<?> last = null;
            while (true) {
                Signal wakeup = waiter.arm();
                boolean finished = ended.isSet() || (untilReady && progress.phase() == JobPhase.READY);
                List<?> now = milestone();
                if (listener != null && !now.equals(last)) {
                    last = now;
                    listener.accept(status());
                }
                if (finished) {
                    break;
                }
                waitCancellation.throwIfCancelled();
                waits.await(wakeup, Waits.NO_DEADLINE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting for the job for " + describe(), e)
                    .withDetail("The job continues unless it belongs to a transaction.");
        } finally {
            waiters.remove(waiter);
        }
        TarnException failure = error;
        if (failure != null) {
            throw failure.wrap(failure.code(), failure.primaryMessage());
        }
    }

    /** Waits for the cleanup of a canceled job, so that the failed statement leaves the index name available. */
    public void awaitRemoval() {
        boolean removed;
        do {
            removed = awaitEnded(clock.deadlineAfter(REMOVAL_TIMEOUT_NANOS));
        } while (!removed && pipeline.limboSize() == 0 && !pipeline.isReplicated());
    }

    /** Returns the error of a statement that has stopped waiting: OUTCOME_UNKNOWN unless the job has left nothing. */
    public TarnException statementError(TarnException cause) {
        TarnException failure = error;
        if (isEnded()
                && progress.phase() != JobPhase.DONE
                && !isReplaced()
                && (kind() != JobKind.REFRESH || failure == null || failure.code() != ErrorCode.OUTCOME_UNKNOWN)
                && !existsIn(pipeline.tip())
                && !existsIn(pipeline.confirmed())) {
            return cause;
        }
        return cause.asUnknownOutcome("outcome of the job for " + describe() + " is unknown")
                .withHint("Check information_schema.tarn_jobs.");
    }

    /** Returns the parts of the status whose changes are reported. */
    private List<?> milestone() {
        JobWait wait = progress.currentWait();
        JobProgress.Rows rows = rows();
        return Arrays.<@Nullable Object>asList(
                progress.phase(),
                isPaused(),
                wait == null ? null : wait.reason(),
                rows.total() == 0 ? 0 : rows.done() * 100 / rows.total(),
                isEnded());
    }

    /** Wakes the waiting threads if the milestone has changed. Runs on the job thread. */
    private void onProgress() {
        if (waiters.isEmpty()) {
            return;
        }
        List<?> now = milestone();
        if (!now.equals(milestone)) {
            milestone = now;
            for (Waiter waiter : waiters) {
                if (waiter.followsProgress) { // A thread that wakes up often takes the job's processor.
                    waiter.wake();
                }
            }
        }
    }

    private void wakeWaiters() {
        waiters.forEach(Waiter::wake);
    }

    /** A reusable wake-up signal for one waiting thread. */
    private static final class Waiter {
        private final boolean followsProgress;
        private volatile Signal wakeup = new Signal();

        Waiter(boolean followsProgress) {
            this.followsProgress = followsProgress;
        }

        /** Returns the signal that the next wake-up will set. Call this before reading the status. */
        Signal arm() {
            Signal armed = new Signal();
            wakeup = armed;
            return armed;
        }

        void wake() {
            wakeup.set();
        }
    }

    /** Requests that the job stop and remove its catalog entry. Does not wait, and ignores a finished job. */
    public void cancel(String reason) {
        cancellation.cancel(new TarnException(
                ErrorCode.INDEX_BUILD_CANCELED, "job for " + describe() + " was canceled: " + reason));
    }

    /**
     * Changes the job's settings. The rate limit and the pause take effect immediately.
     *
     * <p>On return the change is committed and survives a restart; the commit is retried after a cascading rollback. A
     * change made during foreign key validation, or while an active index is completed, is kept only in memory.
     *
     * @param waitCancellation cancels the wait for the commit; the change stays in effect but might not be durable
     * @throws TarnException {@code OBJECT_NOT_IN_STATE} if the job has ended; {@code DATABASE_READ_ONLY},
     *     {@code DATABASE_CLOSED}, {@code COMMIT_ROLLED_BACK}, or {@code OUTCOME_UNKNOWN} if the wait ends early
     */
    public void alter(UnaryOperator<JobSettings> change, Cancellation waitCancellation) {
        if (kind() == JobKind.REFRESH) {
            apply(change.apply(pacer.settings()).requireSupportedBy(kind()));
            return;
        }
        if (completesActiveIndex() || (kind() == JobKind.FOREIGN_KEY && optionsIn(pipeline.tip()) == null)) {
            apply(change.apply(pacer.settings())); // Only an index that is being built can store settings.
            return;
        }
        AtomicReference<JobSettings> changed = new AtomicReference<>();
        CatalogCommit preparation = new CatalogCommit(tip -> {
            TableDef current = tableIn(tip);
            Map<String, String> options = optionsIn(tip);
            if (current == null || options == null) {
                throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, describe() + " is not being built")
                        .withDetail(
                                current == null && !isDoneIn(tip)
                                        ? "The object no longer exists."
                                        : "The job is complete.");
            }
            JobSettings settings = change.apply(JobSettings.of(options)).requireSupportedBy(kind());
            changed.set(settings);
            return List.of(target.setOptions(current, settings.toOptions()));
        });
        PendingCommit commit;
        do {
            commit = pipeline.prepare(preparation, null);
            apply(Objects.requireNonNull(changed.get()));
            try {
                commit.awaitDecided(waits, Waits.NO_DEADLINE, waitCancellation);
            } catch (TarnException e) {
                throw e.asUnknownOutcome("change to the job for " + describe() + " is not confirmed yet");
            }
        } while (commit.isCascadingRollback() && pipeline.writeError() == null);
        commit.awaitConfirmed(waits);
    }

    /** Returns whether the job builds the entries of an index that is already active, and so cannot be canceled. */
    public boolean completesActiveIndex() {
        return !isEnded() && target instanceof JobTarget.Index && isDoneIn(pipeline.confirmed());
    }

    /** Returns whether this node has yet to complete one of the job's indexes, or a key that it may look up. */
    boolean lacksIndexesIn(DatabaseVersion version) {
        return version.hasIncompleteIndexes()
                && version.catalog().tables().stream()
                        .flatMap(current -> current.indexes().stream())
                        .filter(index -> index.unique() || indexesIn(version).contains(index))
                        .map(index -> BuildState.find(version, index))
                        .anyMatch(state -> state != null
                                && state.isActive()
                                && !state.index().isComplete());
    }

    private @Nullable Map<String, String> optionsIn(DatabaseVersion version) {
        TableDef current = tableIn(version);
        return current == null ? null : target.optionsIn(current);
    }

    /** Applies settings on this node without storing them. */
    void apply(JobSettings changed) {
        Job statement = controller;
        pacer.setSettings(statement == null ? changed : statement.pacer.settings());
        wakeWaiters();
        Job part = controlled;
        if (part != null) {
            part.apply(changed);
        }
    }

    /** Makes a provisional job follow the settings of this job, in place of the previous one. */
    void control(Job part) {
        part.controller = this;
        controlled = part;
        part.apply(pacer.settings());
    }

    /** Cancels the job if its index or foreign key has been dropped from {@code confirmed}. */
    void cancelIfDropped(DatabaseVersion confirmed) {
        if (!mayExistIn(confirmed) && !hasOriginal(confirmed)) {
            cancellation.cancel(droppedError());
        }
    }

    /**
     * Returns whether this is a {@code REINDEX} whose target still exists. Activation removes the replacement index
     * from the catalog, which must not be mistaken for a drop.
     */
    private boolean hasOriginal(DatabaseVersion version) {
        TableDef tableDef = version.catalog().table(table.id());
        return replacement != null && tableDef != null && tableDef.index(replacement.replaces()) != null;
    }

    /** Handles a copy of the database that is about to replace this node's versions. Requires the commit latch. */
    void beforeInstall(DatabaseVersion copy) {
        TableDef current = copy.catalog().table(table.id());
        outcomeUnknown |= !replaced && current != null && target.isSupersededIn(current);
    }

    /** Handles a confirmed change of the catalog. Requires the commit latch. */
    void onCatalogChanged(DatabaseVersion before, DatabaseVersion after) {
        BuildState copy = replacement != null && !existsIn(after) ? BuildState.find(before, replacement) : null;
        TableVersion tableVersion = after.table(table.id());
        if (replacement != null && copy != null && tableVersion != null) {
            IndexVersion original = tableVersion.index(replacement.replaces());
            if (original != null && original != copy.tableVersion().index(replacement.replaces())) {
                replaced = true;
            }
        }
        if ((kind() == JobKind.ALTER_TABLE || target instanceof JobTarget.Statement) && isDoneIn(after)) {
            replaced = true;
        }
        cancelIfDropped(after);
    }

    /** Returns whether a {@code REINDEX} or a cut-over has swapped in its stores, which cannot be undone. */
    boolean isReplaced() {
        pipeline.underLatch(() -> {}); // A confirmed version becomes visible before its listeners have run.
        return replaced;
    }

    /** Applies settings that arrived through the log, and has the job thread reexamine the catalog and its role. */
    void follow(DatabaseVersion confirmed) {
        if (kind() == JobKind.REFRESH) { // It exists only on this node, and ends with its transaction.
            if (!pipeline.isLeader()) {
                cancel("this node is no longer the leader");
            }
            return;
        }
        Map<String, String> options = optionsIn(confirmed);
        // Validation keeps the settings of its supporting index, but a node that lags must not stay throttled.
        if (options == null && (kind() != JobKind.FOREIGN_KEY || lacksIndexesIn(confirmed) || !pipeline.isLeader())) {
            options = Map.of();
            controller = null;
        }
        // A former leader also drops its in-memory settings, because ALTER JOB fails on a follower.
        if (options != null && (!options.equals(followedOptions) || !pipeline.isLeader())) {
            followedOptions = options;
            apply(JobSettings.of(options));
        }
        cancelIfOrphaned();
        pacer.wake();
    }

    boolean isProvisional() {
        return target instanceof JobTarget.Alteration change && change.job().isProvisional();
    }

    /** Returns the ID of the job whose settings this one follows, or 0. */
    long parentId() {
        return target instanceof JobTarget.Alteration change ? change.job().parentId() : 0;
    }

    /** Returns whether the job is provisional, and its transaction ran on another node or before a restart. */
    boolean isForeign() {
        return resumed && isProvisional();
    }

    /** Marks a job that this node has found in the catalog rather than registered. */
    void setResumed(@Nullable Job previous) {
        if (previous != null && previous.progress.phase() == JobPhase.FAILED) {
            earlierFailure = previous.error;
        }
        resumed = true;
        progress.setPhase(JobPhase.SCANNING);
        cancelIfOrphaned();
    }

    /** Stops a provisional job after a crash or a leader change. This also retries a removal that has rolled back. */
    private void cancelIfOrphaned() {
        if (isForeign() && pipeline.isLeader()) {
            cancel("its transaction has ended");
        }
    }

    /** Shows an error in the status while the job thread waits to try again. */
    void retryAfter(TarnException cause, long nanos) {
        error = cause;
        try {
            pacer.idle(JobWait.Reason.RETRY, nanos);
        } finally {
            error = null;
        }
    }

    NodeProgress nodeProgress(String node) {
        JobProgress.Rows rows = rows();
        long builtId = progress.builtIndexId();
        // A foreign key that uses an existing index finishes without building one.
        boolean built = progress.phase() == JobPhase.DONE
                || (builtId > 0 && indexesIn(pipeline.confirmed()).stream().allMatch(index -> index.id() <= builtId));
        return new NodeProgress(
                node, id(), isPaused() ? JobPhase.PAUSED : progress.phase(), rows.done(), rows.total(), built, builtId);
    }

    boolean isDoneIn(DatabaseVersion version) {
        TableDef current = version.catalog().table(table.id());
        return current != null && !outcomeUnknown && target.isDoneIn(current);
    }

    TarnException droppedError() {
        TarnException dropped = describeDrop();
        TarnException earlier = earlierFailure;
        return earlier == null
                ? dropped
                : dropped.withDetail("The job had failed on this node with SQLSTATE "
                                + earlier.code().sqlState() + ": " + earlier.primaryMessage() + ".")
                        .withHint(null);
    }

    private TarnException describeDrop() {
        String hint = "See information_schema.tarn_jobs on the node that was the leader.";
        if (outcomeUnknown) {
            return new TarnException(ErrorCode.OUTCOME_UNKNOWN, "outcome of the job for " + describe() + " is unknown")
                    .withDetail("The job ended while this node was disconnected.")
                    .withHint(hint);
        }
        TarnException error =
                new TarnException(ErrorCode.INDEX_BUILD_CANCELED, "job for " + describe() + " was canceled");
        return pipeline.isLeader()
                ? error.withDetail("The object being built, or an object that it depends on, was dropped.")
                : error.withDetail("The job failed or was canceled on another node, or its object was dropped.")
                        .withHint(hint);
    }

    /** Returns whether {@code version} contains the object being built, or its registration is still pending. */
    boolean mayExistIn(DatabaseVersion version) {
        return progress.phase() == JobPhase.REGISTERING || kind() == JobKind.REFRESH || existsIn(version);
    }

    boolean existsIn(DatabaseVersion version) {
        return existsIn(version.catalog());
    }

    void end(JobPhase phase, @Nullable TarnException failure) {
        error = failure;
        long nanos = Math.max(1, clock.nanoTime() - startedNanos);
        long total = kind().runsStatement() ? rows().total() : tableRowCount();
        long done = phase == JobPhase.DONE ? total : rows().done();
        finalMetrics = new FinalMetrics(
                clock.now(), new JobProgress.Rows(done, Math.max(done, total)), Math.round(done * 1e9 / nanos));
        progress.setPhase(phase);
        ended.set();
        wakeWaiters();
        Runnable action = endAction;
        if (action != null) {
            action.run();
        }
    }
}
