package org.tarndb.txn.job;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.recovery.MaintenanceScheduler;
import org.tarndb.txn.shared.AbandonedObjects;
import org.tarndb.txn.shared.RunningMigration;

/**
 * The body of a job's background thread. It runs the job's steps, waits for commits, retries work that was rolled
 * back, and cleans up after a failure.
 *
 * <p>Each node builds its own stores. Only the leader activates, cuts over or removes the job.
 */
final class JobWorker implements Runnable {
    private static final System.Logger LOGGER = System.getLogger(JobWorker.class.getName());
    /** The scan time after which a job saves its progress. */
    static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The longer scan time for a memory table, which a checkpoint must write in full. */
    private static final long MEMORY_SAVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Compaction always reduces a store to this many layers. */
    private static final int MAX_LAYERS = 8;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long QUORUM_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The errors that end an attempt to run a statement but not its job. The SQL layer closes before the jobs do. */
    private static final Set<ErrorCode> INTERRUPTIONS = Set.of(
            ErrorCode.BACKFILL_OUTDATED,
            ErrorCode.COMMIT_ROLLED_BACK,
            ErrorCode.DATABASE_CLOSED,
            ErrorCode.DEADLOCK_DETECTED,
            ErrorCode.DEPENDENCY_ROLLED_BACK,
            ErrorCode.MIGRATION_CONFLICT,
            ErrorCode.OUTCOME_UNKNOWN,
            ErrorCode.SCHEMA_CHANGED);

    private final JobContext context;
    private final CommitPipeline pipeline;
    private final Env env;
    private final Job job;
    private final JobProgress progress;
    private final JobHints hints;
    /** Canceled when the database closes. The job then stays in the catalog and resumes at the next open. */
    private final Cancellation shutdown;
    /** Canceled when the database closes or the job is canceled. */
    private final Cancellation stop;

    private final Supplier<@Nullable Consumer<StatementJob>> statementRunner;

    JobWorker(
            JobContext context,
            Job job,
            Cancellation shutdown,
            Supplier<@Nullable Consumer<StatementJob>> statementRunner) {
        this.statementRunner = statementRunner;
        this.context = context;
        this.pipeline = context.pipeline();
        this.env = context.env();
        this.job = job;
        this.progress = job.progress();
        this.hints = new JobHints(pipeline, context.sorts(), job.pacer(), context.options());
        this.shutdown = shutdown;
        this.stop = job.pacer().cancellation();
    }

    Job job() {
        return job;
    }

    /** Returns whether a provisional job must run again. Installing another node's checkpoint can move a cursor back. */
    boolean hasWork() {
        return stop.isCancelled()
                || job.cancellation().isCancelled()
                || (pipeline.isReplicated()
                        && !job.indexesIn(pipeline.confirmed()).stream().allMatch(this::isFinished));
    }

    /** Runs the job to its end, or a provisional one until it needs only its cut-over. */
    @Override
    public void run() {
        try (Cancellation.Registration registration = stop.follow(job.cancellation())) {
            if (job.isProvisional()) {
                progress.endWait();
                stop.throwIfCancelled();
            }
            while (!attempt()) {
                stop.throwIfCancelled();
            }
            if (job.isProvisional() && !isCompleted()) {
                if (!job.isForeign()) {
                    progress.setPhase(JobPhase.READY);
                }
                progress.startWait(job.isForeign() ? JobWait.Reason.LEADER : JobWait.Reason.COMMIT, JobWait.NO_CSN);
                return;
            }
            dropSavedProgress();
            job.end(JobPhase.DONE, null);
        } catch (RuntimeException | Error e) {
            end(e);
        }
        releaseStores();
    }

    private TarnException asJobError(Throwable cause) {
        if (cause instanceof TarnException known) {
            return known;
        }
        ErrorCode code = cause instanceof OutOfMemoryError ? ErrorCode.OUT_OF_MEMORY : ErrorCode.INTERNAL_ERROR;
        return new TarnException(code, "job for " + job.describe() + " failed: " + cause, cause);
    }

    /** Runs the job to its end. Returns false to retry after an error that affects only this node. */
    private boolean attempt() {
        try {
            while (!fill()) {
                stop.throwIfCancelled();
            }
            buildIndexes();
            List<Long> keyIds = job.isForeign() ? List.of() : job.target().foreignKeyIds();
            for (int i = 0; i < keyIds.size(); i++) {
                startScan(keyIds.size() - i);
                validate(keyIds.get(i));
            }
            while (job.target() instanceof JobTarget.Alteration change
                    && !job.isProvisional()
                    && !cutOver(change.job())) {
                stop.throwIfCancelled();
            }
            while (job.target() instanceof JobTarget.Statement statement && !execute(statement.job())) {
                stop.throwIfCancelled();
            }
            return true;
        } catch (RuntimeException | Error cause) {
            hints.close();
            TarnException e = asJobError(cause);
            if (!isLocalBuild() || stop.isCancelled() || !job.existsIn(pipeline.confirmed())) {
                throw e;
            }
            if (e.code() == ErrorCode.READ_ONLY_TRANSACTION) {
                job.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            } else if (pipeline.isLeader() && pipeline.writeError() == null && !job.isDoneIn(pipeline.confirmed())) {
                throw e;
            } else {
                LOGGER.log(System.Logger.Level.DEBUG, "Retrying the local job for " + job.describe(), e);
                job.retryAfter(e, RETRY_NANOS);
            }
            return false;
        }
    }

    /** Returns whether an index can be active before this node has built it. */
    private boolean isLocalBuild() {
        return pipeline.isReplicated() || job.isDoneIn(pipeline.confirmed());
    }

    /** Starts a scan that is followed by {@code remaining - 1} others. A new foreign key reports each scan in full. */
    private void startScan(int remaining) {
        if (job.target() instanceof JobTarget.Alteration change) {
            int count = Math.max(
                    remaining,
                    (change.job().filling() || change.job().conversion().hasFills() ? 1 : 0) + scansAfterFill());
            job.pacer().startTask(count - remaining, count);
        }
    }

    private int scansAfterFill() {
        return scanGroups(job.indexesIn(pipeline.confirmed())).size()
                + job.target().foreignKeyIds().size();
    }

    /** Groups the indexes that share a scan. The rekeyed tasks rely on the activation of the earlier ones. */
    private List<List<IndexDef>> scanGroups(List<IndexDef> indexes) {
        Set<Long> rekeyed = job.target() instanceof JobTarget.Alteration change
                ? change.job().tasks().stream()
                        .filter(JobDef.Task::rekeyed)
                        .map(task -> task.index().id())
                        .collect(Collectors.toSet())
                : Set.of();
        return List.copyOf(indexes.stream()
                .collect(
                        Collectors.groupingBy(index -> rekeyed.contains(index.id()), TreeMap::new, Collectors.toList()))
                .values());
    }

    /** Fills the rows, or waits on a follower. Returns true once the end of the fill is confirmed. */
    private boolean fill() {
        TableDef table = job.tableIn(pipeline.confirmed());
        if (table == null || job.target().endOfFill(table) == null) {
            return true;
        }
        progress.setPhase(JobPhase.FILLING);
        if (!pipeline.isLeader()) {
            job.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        startScan(scansAfterFill() + 1);
        job.pacer().awaitResume();
        hints.collect(job.indexesIn(pipeline.confirmed()), List.of());
        job.pacer().limitScan(SAVE_NANOS);
        if (new Filler(context.transactions(), table, job.target(), job.pacer()).run()) {
            CatalogCommit.prepareIf(pipeline, tip -> {
                TableDef current = job.tableIn(tip);
                CatalogChange end = current == null ? null : job.target().endOfFill(current);
                return end == null ? null : List.of(end);
            });
        } else {
            progress.recordRestart();
            pipeline.requireWritable();
            job.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
        }
        requireNotDropped();
        return false;
    }

    private void buildIndexes() {
        List<IndexDef> indexes = job.target() instanceof JobTarget.Index only
                ? List.of(only.index())
                : job.indexesIn(pipeline.confirmed());
        List<List<IndexDef>> groups = scanGroups(indexes);
        for (int i = 0; i < groups.size(); i++) {
            if (!groups.get(i).stream().allMatch(this::isFinished)) {
                startScan(groups.size() - i + job.target().foreignKeyIds().size());
            }
            IndexBuilder builder = new IndexBuilder(
                    pipeline,
                    groups.get(i),
                    progress,
                    context.options(),
                    context.sorts().withMaxWorkers(job.pacer().settings().maxWorkers()),
                    env.clock(),
                    job.pacer());
            for (IndexDef index : groups.get(i)) {
                buildIndex(builder, index, indexes);
            }
        }
        hints.close();
    }

    private boolean isFinished(IndexDef index) {
        BuildState state = BuildState.find(pipeline.confirmed(), index);
        return state != null && state.isActive() && state.index().isComplete();
    }

    private void buildIndex(IndexBuilder builder, IndexDef index, List<IndexDef> all) {
        if (isFinished(index)) {
            progress.setBuilt(index.id(), true);
            return;
        }
        progress.setPhase(JobPhase.SCANNING);
        while (!advance(builder, index, all)) {
            stop.throwIfCancelled();
        }
    }

    private void validate(long keyId) {
        ForeignKeyValidator validator = new ForeignKeyValidator(
                pipeline, context.sorts().stores(), new ForeignKeyValidator.Target(job.tableId(), keyId), job.pacer());
        try {
            while (!validate(validator)) {
                stop.throwIfCancelled();
            }
        } finally {
            validator.reset();
        }
    }

    /** Returns whether a confirmed commit has completed the job and removed its entry. Throws if it was dropped. */
    private boolean isCompleted() {
        if (!job.existsIn(pipeline.tip())) {
            awaitDecided(JobWait.Reason.DROP, pipeline.tip().csn());
            if (job.isDoneIn(pipeline.confirmed())) {
                return true;
            }
            requireNotDropped();
        }
        return false;
    }

    /** Attempts the statement, or waits on a follower. Returns true once its commit is confirmed. */
    private boolean execute(StatementJobDef definition) {
        if (isCompleted()) {
            return true;
        }
        Consumer<StatementJob> runner = statementRunner.get();
        if (runner == null || !pipeline.isLeader()) {
            job.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        StatementJob attempt = new StatementJob(context, job, definition);
        try {
            runner.accept(attempt);
            return true;
        } catch (TarnException e) {
            if (pipeline.writeError() != null) {
                throw e;
            } else if (INTERRUPTIONS.contains(e.code())) {
                progress.recordRestart();
                job.retryAfter(e, POLL_NANOS);
            } else if (attempt.isResumed() && !stop.isCancelled()) {
                // The cause may be a row or a definition that has changed since the progress was saved.
                CatalogCommit.prepareIf(
                        pipeline,
                        tip -> SavedProgress.shadowsOf(tip.catalog(), job.id())
                                .map(CatalogChange::drop)
                                .toList());
                awaitDecided(JobWait.Reason.REMOVAL, pipeline.tip().csn());
                progress.recordRestart();
            } else {
                throw e;
            }
            return false;
        }
    }

    /** Drops the shadow tables of a job that has left the catalog. */
    private void dropSavedProgress() {
        DatabaseVersion confirmed = pipeline.confirmed();
        if (job.kind().runsStatement() && !job.existsIn(confirmed)) {
            AbandonedObjects abandoned = context.transactions().abandonedObjects;
            SavedProgress.shadowsOf(confirmed.catalog(), job.id()).forEach(shadow -> abandoned.addShadow(shadow.id()));
            abandoned.drop();
        }
    }

    /** Attempts the cut-over, or waits if another node performs it. Returns true once it is confirmed. */
    private boolean cutOver(JobDef definition) {
        if (isCompleted()) {
            return true;
        }
        if (!pipeline.isLeader()) {
            buildIndexes(); // Installing another node's checkpoint can move a cursor back.
            job.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }

        job.pacer().awaitResume();
        progress.setPhase(JobPhase.ACTIVATING);
        StepOutcome outcome;
        try (CutOver cutOver = new CutOver(context.transactions(), definition)) {
            progress.startWait(JobWait.Reason.LOCK, JobWait.NO_CSN);
            cutOver.lock(stop);
            outcome = job.pacer().isPaused() ? new StepOutcome.Retry() : cutOver.prepare();
        } finally {
            progress.endWait();
        }
        if (outcome instanceof StepOutcome.WaitFor waitFor) {
            awaitDecided(JobWait.Reason.REFERENCE, waitFor.csn());
        }
        return outcome instanceof StepOutcome.Prepared prepared && awaitActivation(prepared.commit());
    }

    /** Prepares the last commit of a build, given the changes that record its outcome in the history of migrations. */
    private StepOutcome complete(Function<List<CatalogChange>, StepOutcome> activation) {
        RunningMigration migration = context.transactions().migrations.ofJob(job.id());
        if (migration == null) {
            return activation.apply(List.of());
        }
        try (Pin pin = context.transactions().stores.pin()) {
            return activation.apply(List.of(migration.completeBuild(job.kind() == JobKind.REINDEX)));
        }
    }

    /** Requests a checkpoint, which deletes the unused stores. */
    private void releaseStores() {
        if (job.kind() == JobKind.ALTER_TABLE && !shutdown.isCancelled()) {
            Checkpointer checkpointer = context.checkpointer();
            if (checkpointer != null) {
                checkpointer.requestCheckpoint();
            }
            try {
                context.transactions().afterCommit(MaintenanceScheduler.UNKNOWN_BYTES);
            } catch (OutOfMemoryError e) {
                return; // A later commit starts the work.
            }
        }
    }

    /** Advances foreign key validation. Returns true once it is complete and, for a key of its own job, confirmed. */
    private boolean validate(ForeignKeyValidator validator) {
        if (job.pacer().isPaused()) {
            validator.reset();
        }
        job.pacer().awaitResume();
        progress.setPhase(JobPhase.VALIDATING);
        DatabaseVersion confirmed = pipeline.confirmed();
        if (job.isDoneIn(confirmed)) {
            return true;
        }
        if (pipeline.isReplicated() && (!pipeline.isLeader() || job.lacksIndexesIn(confirmed))) {
            validator.reset();
            buildIndexes(); // Installing another node's checkpoint can move the cursor back.
            job.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        StepOutcome outcome = validator.validate();
        if (outcome instanceof StepOutcome.Complete && job.kind() == JobKind.ALTER_TABLE) {
            return true;
        }
        while (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(JobPhase.ACTIVATING);
            outcome = complete(validator::activate);
            if (outcome instanceof StepOutcome.Prepared prepared) {
                if (awaitActivation(prepared.commit())) {
                    return true;
                }
                outcome = new StepOutcome.Complete();
            }
        }
        if (outcome instanceof StepOutcome.WaitFor waitFor) {
            awaitDecided(JobWait.Reason.REFERENCE, waitFor.csn());
        } else if (outcome instanceof StepOutcome.Failed failed) {
            throw failed.error();
        } else if (outcome instanceof StepOutcome.Dropped) {
            requireNotDropped();
        }
        return false;
    }

    /** Runs a step, or activates an index if its group is complete. Returns true once the activation is confirmed. */
    private boolean advance(IndexBuilder builder, IndexDef index, List<IndexDef> all) {
        job.pacer().awaitResume();
        hints.collect(all, builder.indexes());
        StepOutcome outcome = step(builder);
        if (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(JobPhase.ACTIVATING);
            if (!finalizeEntries(index)) {
                return false;
            }
            BuildState state = BuildState.find(pipeline.confirmed(), index);
            if (state != null && state.isActive()) {
                return true;
            }
            if (pipeline.isReplicated() && !awaitQuorum(index)) {
                return false;
            }
            outcome = index.id() == job.id()
                    ? complete(changes -> builder.activate(index, changes))
                    : builder.activate(index);
            if (outcome instanceof StepOutcome.Prepared prepared) {
                return awaitActivation(prepared.commit());
            }
            progress.recordRestart();
        }
        if (outcome instanceof StepOutcome.WaitFor waitFor) {
            progress.setPhase(JobPhase.WAITING_FOR_DUPLICATE);
            awaitDecided(JobWait.Reason.DUPLICATE, waitFor.csn());
        } else if (outcome instanceof StepOutcome.Failed failed) {
            throw failed.error();
        } else if (outcome instanceof StepOutcome.Dropped) {
            requireNotDropped();
        }
        if (!(outcome instanceof StepOutcome.Prepared)) {
            progress.setPhase(JobPhase.SCANNING);
        }
        return false;
    }

    /** Runs a step and, unless it is the last, has a checkpoint store it so that a restart continues from there. */
    private StepOutcome step(IndexBuilder builder) {
        Checkpointer checkpointer = context.checkpointer();
        DatabaseVersion tip = pipeline.tip();
        for (IndexDef index : builder.indexes()) {
            if (!isCompleteIn(tip, index)) {
                progress.setBuilt(index.id(), false);
            }
        }
        BuildState before = BuildState.find(tip, builder.indexes().get(0));
        if (checkpointer == null || before == null) {
            return builder.step(hints.sortBytes());
        }
        builder.indexes().forEach(index -> awaitCompaction(index, checkpointer));
        job.pacer()
                .limitScan(context.sorts().stores().space(before.table()).isOnDisk() ? SAVE_NANOS : MEMORY_SAVE_NANOS);
        StepOutcome outcome = builder.step(hints.sortBytes());
        if (outcome instanceof StepOutcome.Prepared prepared
                && !builder.indexes().stream()
                        .allMatch(index -> isCompleteIn(prepared.commit().version(), index))) {
            await(JobWait.Reason.CHECKPOINT, prepared.commit(), stop);
            checkpointer.requestCheckpoint();
        }
        return outcome;
    }

    /** Waits for compaction to merge the index's layers, because too many layers stall writers. */
    private void awaitCompaction(IndexDef index, Checkpointer checkpointer) {
        while (checkpointer.lastError() == null) {
            BuildState state = BuildState.find(pipeline.confirmed(), index);
            StoreStatus status =
                    state == null ? null : StoreStatus.of(state.index().entries());
            if (status == null || status.layers() <= MAX_LAYERS || status.compactionDebtBytes() == 0) {
                return;
            }
            job.pacer().idle(JobWait.Reason.CHECKPOINT, POLL_NANOS);
        }
    }

    private static boolean isCompleteIn(DatabaseVersion version, IndexDef index) {
        BuildState state = BuildState.find(version, index);
        return state != null && state.index().isComplete();
    }

    /**
     * Makes the entries durable if the table has runs. Recovery reads any other table in full, and can index it then.
     *
     * @return false if the last step was rolled back
     */
    private boolean finalizeEntries(IndexDef index) {
        BuildState state = BuildState.find(pipeline.tip(), index);
        Checkpointer checkpointer = state != null && state.rows().hasRuns() ? context.checkpointer() : null;
        if (!progress.isBuilt(index.id()) && (checkpointer != null || isLocalBuild())) {
            awaitDecided(JobWait.Reason.CHECKPOINT, pipeline.tip().csn());
            if (!isCompleteIn(pipeline.confirmed(), index)) {
                return false;
            }
            if (checkpointer != null && !mayPostpone(checkpointer, Objects.requireNonNull(state))) {
                checkpoint(checkpointer);
            }
        }
        progress.setBuilt(index.id(), true);
        return true;
    }

    /** Lets the jobs of small partitions, of which a table can have thousands, share a checkpoint. */
    private boolean mayPostpone(Checkpointer checkpointer, BuildState state) {
        return job.isProvisional()
                && checkpointer.postpone(StoreStatus.of(state.rows()).diskBytes()
                        + StoreStatus.of(state.index().entries()).heapBytes());
    }

    private void checkpoint(Checkpointer checkpointer) {
        progress.startWait(JobWait.Reason.CHECKPOINT, JobWait.NO_CSN);
        try {
            checkpointer.checkpoint(stop);
        } finally {
            progress.endWait();
        }
    }

    /** Returns true if this node leads and a majority has built the index. Otherwise waits briefly and returns false. */
    private boolean awaitQuorum(IndexDef index) {
        long others = NodeProgress.of(context.peers()).stream()
                .filter(node -> node.indexId() == job.id() && node.builtIndexId() >= index.id())
                .count();
        boolean leader = pipeline.isLeader();
        if (leader && others + 1 >= context.peers().majority()) {
            return true;
        }
        job.pacer()
                .idle(leader ? JobWait.Reason.QUORUM : JobWait.Reason.LEADER, leader ? QUORUM_POLL_NANOS : POLL_NANOS);
        return false;
    }

    /** Waits for the activation commit. Returns false if it was rolled back and must be retried. */
    private boolean awaitActivation(PendingCommit commit) {

        await(JobWait.Reason.ACTIVATION, commit, stop);
        if (!commit.isConfirmed()) {
            pipeline.requireWritable();
            progress.recordRestart();
            return false;
        }
        return true;
    }

    /** Waits for the outcome of a prepared drop, and throws if the object being built is still missing. */
    private void requireNotDropped() {
        awaitDecided(JobWait.Reason.DROP, pipeline.tip().csn());
        if (!job.existsIn(pipeline.tip())) {
            throw job.droppedError();
        }
    }

    private void awaitDecided(JobWait.Reason reason, long csn) {
        PendingCommit pending = pipeline.lastPendingUpTo(csn);
        if (pending != null) {
            await(reason, pending, stop);
        }
    }

    private void await(JobWait.Reason reason, PendingCommit commit, Cancellation cancellation) {
        progress.startWait(reason, commit.csn());
        try {
            commit.awaitDecided(env.waits(), Waits.NO_DEADLINE, cancellation);
        } finally {
            progress.endWait();
        }
    }

    /**
     * Ends the job with an error and removes its catalog entry.
     *
     * <p>During shutdown, only a job that was explicitly canceled is removed; other jobs resume at the next open.
     * That removal is not awaited, because closing the database makes prepared commits durable.
     */
    void end(Throwable cause) {
        while (true) {
            try {
                hints.close();
                removeAndEnd(asJobError(cause));
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.release();
            }
        }
    }

    private void removeAndEnd(TarnException cause) {
        TarnException canceled = job.cancellation().reason();
        if (shutdown.isCancelled() && canceled == null) {
            job.end(JobPhase.CANCELED, shutdown.reason());
            return;
        }
        TarnException reason = shutdown.isCancelled() && canceled != null ? canceled : cause;
        boolean tooLate;
        try {
            tooLate = !remove() || job.isReplaced();
            dropSavedProgress();
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            reason.addSuppressed(e);
            tooLate = job.isReplaced();
        }
        if (tooLate) {
            job.end(JobPhase.DONE, null);
        } else {
            recordFailure(reason);
            job.end(phaseOf(reason), reason);
        }
    }

    /** Ends the migration of a job that this node has removed. After an error, the next leader or open does so. */
    private void recordFailure(TarnException reason) {
        try {
            RunningMigration migration =
                    job.isProvisional() || !pipeline.isLeader() || job.existsIn(pipeline.confirmed())
                            ? null
                            : context.transactions().migrations.ofJob(job.id());
            if (migration != null) {
                migration.abort(reason);
            }
        } catch (TarnException e) {
            reason.addSuppressed(e);
        }
    }

    private static JobPhase phaseOf(TarnException cause) {
        return cause.code() == ErrorCode.INDEX_BUILD_CANCELED ? JobPhase.CANCELED : JobPhase.FAILED;
    }

    /**
     * Removes the index or foreign key, retrying after a cascading rollback.
     *
     * @return false if the index must stay because it is active, and a foreign key or another node depends on it
     */
    private boolean remove() {
        while (true) {
            if (pipeline.isReplicated() && job.isDoneIn(pipeline.confirmed())) {
                return false;
            }
            if (pipeline.isReplicated() && !pipeline.isLeader()) {
                return true; // Only the leader can remove it.
            }
            StepOutcome outcome = prepareRemoval();
            if (outcome instanceof StepOutcome.Prepared prepared) {
                await(JobWait.Reason.REMOVAL, prepared.commit(), shutdown);
                if (prepared.commit().isConfirmed()) {
                    return true;
                }
            } else if (outcome instanceof StepOutcome.Retry && isActive()) {
                return false;
            } else if (outcome instanceof StepOutcome.Dropped && awaitDropped()) {
                return true;
            }
        }
    }

    /** Returns {@link StepOutcome.Retry} if a foreign key that was added after the activation depends on the index. */
    private StepOutcome prepareRemoval() {
        TableDef current = job.tableIn(pipeline.tip());
        if (current != null) { // The job itself may have filled the disk.
            job.target()
                    .removalFrom(current)
                    .forEach(change -> context.transactions().releaseDiskReserveFor(Changes.ofCatalog(change)));
        }
        try {
            return CatalogCommit.prepareIf(pipeline, tip -> {
                TableDef table = job.tableIn(tip);
                return table == null ? null : job.target().removalFrom(table);
            });
        } catch (TarnException e) {
            if (e.code() != ErrorCode.SCHEMA_CHANGED) {
                throw e;
            }
            return new StepOutcome.Retry();
        }
    }

    /**
     * Returns whether the activation is confirmed. If commits are pending, waits for them and returns false,
     * because a rollback of the activation or of the dependent foreign key would allow the removal.
     */
    private boolean isActive() {
        PendingCommit pending = pipeline.lastPendingUpTo(pipeline.tip().csn());
        if (pending != null) {
            await(JobWait.Reason.REMOVAL, pending, shutdown);
            return false;
        }
        return job.isDoneIn(pipeline.confirmed());
    }

    /** Waits for pending commits, since a prepared drop can roll back, and returns whether the object is gone. */
    private boolean awaitDropped() {
        PendingCommit pending = pipeline.lastPendingUpTo(pipeline.tip().csn());
        if (pending != null) {
            await(JobWait.Reason.DROP, pending, shutdown);
        }
        return !job.existsIn(pipeline.confirmed());
    }
}
