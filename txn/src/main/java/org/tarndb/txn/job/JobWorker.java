package org.tarndb.txn.job;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.recovery.MaintenanceScheduler;

/**
 * The body of a build's background thread. It runs the build's steps, waits for commits, retries work that was rolled
 * back, and cleans up after a failure.
 *
 * <p>Each node builds its own stores. Only the leader activates, cuts over or removes the job.
 */
final class JobWorker implements Runnable {
    private static final System.Logger LOGGER = System.getLogger(JobWorker.class.getName());
    /** The scan time after which a build saves its progress. */
    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The same for a memory table, which a checkpoint must write in full. */
    private static final long MEMORY_SAVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Compaction always reduces a store to this many layers. */
    private static final int MAX_LAYERS = 8;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final JobContext context;
    private final CommitPipeline pipeline;
    private final Env env;
    private final Job build;
    private final JobProgress progress;
    private final JobHints hints;
    /** Canceled when the database closes. The build then stays in the catalog and resumes at the next open. */
    private final Cancellation shutdown;
    /** Canceled when the database closes or the build is canceled. */
    private final Cancellation stop;

    JobWorker(JobContext context, Job build, Cancellation shutdown) {
        this.context = context;
        this.pipeline = context.pipeline();
        this.env = context.env();
        this.build = build;
        this.progress = build.progress();
        this.hints = new JobHints(pipeline, context.sorts(), build.pacer(), context.options());
        this.shutdown = shutdown;
        this.stop = build.pacer().cancellation();
    }

    @Override
    public void run() {
        try (Cancellation.Registration registration = stop.follow(build.cancellation())) {
            while (!attempt()) {
                stop.throwIfCancelled();
            }

            build.end(JobPhase.DONE, null);
        } catch (RuntimeException | Error e) {
            end(asBuildError(e));
        }
        releaseStores();
    }

    private TarnException asBuildError(Throwable cause) {
        return cause instanceof TarnException known
                ? known
                : new TarnException(
                        ErrorCode.INTERNAL_ERROR, "build of " + build.describe() + " failed: " + cause, cause);
    }

    /** Runs the build to its end. Returns false after an error that does not entitle this node to end the build. */
    private boolean attempt() {
        try {
            while (build.target() instanceof JobTarget.Alteration change && !fill(change.job())) {
                stop.throwIfCancelled();
            }
            buildIndexes();
            List<Long> keyIds = build.target().foreignKeyIds();
            for (int i = 0; i < keyIds.size(); i++) {
                startTask(keyIds.size() - i);
                validate(keyIds.get(i));
            }
            while (build.target() instanceof JobTarget.Alteration change && !cutOver(change.job())) {
                stop.throwIfCancelled();
            }
            return true;
        } catch (RuntimeException | Error cause) {
            hints.close();
            TarnException e = asBuildError(cause);
            if (!pipeline.isReplicated() || stop.isCancelled() || !build.existsIn(pipeline.confirmed())) {
                throw e;
            }
            if (e.code() == ErrorCode.READ_ONLY_TRANSACTION) {
                build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            } else if (pipeline.isLeader() && pipeline.writeError() == null && !build.isDoneIn(pipeline.confirmed())) {
                throw e;
            } else {
                LOGGER.log(System.Logger.Level.DEBUG, "Retrying the local build of " + build.describe(), e);
                build.retryAfter(e, RETRY_NANOS);
            }
            return false;
        }
    }

    /** Starts a scan that is followed by {@code remaining - 1} others. A new foreign key reports each scan in full. */
    private void startTask(int remaining) {
        if (build.target() instanceof JobTarget.Alteration change) {
            int fills = change.job().conversion().hasFills() ? 1 : 0;
            int count = Math.max(
                    remaining,
                    fills
                            + build.indexesIn(pipeline.confirmed()).size()
                            + change.foreignKeyIds().size());
            build.pacer().startTask(count - remaining, count);
        }
    }

    /** Attempts to fill the rows, or waits for the leader to. Returns true once the confirmed version needs no more. */
    private boolean fill(JobDef job) {
        TableDef table = build.tableIn(pipeline.confirmed());
        JobDef confirmed = table == null ? null : table.job(job.id());
        if (confirmed == null || !confirmed.filling()) {
            return true;
        }
        progress.setPhase(JobPhase.FILLING);
        if (!pipeline.isLeader()) {
            build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        startTask(build.indexesIn(pipeline.confirmed()).size()
                + job.foreignKeyIds().size()
                + 1);
        build.pacer().awaitResume();
        hints.collect(build.indexesIn(pipeline.confirmed()));
        build.pacer().limitScan(SAVE_NANOS);
        if (new Filler(context.transactions(), job, build.pacer()).run()) {
            CatalogCommit.prepareIf(pipeline, tip -> {
                TableDef current = build.tableIn(tip);
                JobDef stored = current == null ? null : current.job(job.id());
                return stored == null ? null : List.of(new CatalogChange.PutJob(build.tableId(), stored.asFilled()));
            });
        } else {
            progress.recordRestart();
            pipeline.requireWritable();
            build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
        }
        requireNotDropped();
        return false;
    }

    private void buildIndexes() {
        List<IndexDef> indexes = build.target() instanceof JobTarget.Index only
                ? List.of(only.index())
                : build.indexesIn(pipeline.confirmed());
        for (int i = 0; i < indexes.size(); i++) {
            IndexDef index = indexes.get(i);
            BuildState state = BuildState.find(pipeline.confirmed(), index);
            if (state != null && state.isActive() && state.index().isComplete()) {
                progress.setBuilt(index.id(), true);
            } else {
                startTask(indexes.size() - i + build.target().foreignKeyIds().size());
                buildIndex(index, indexes);
            }
        }
        hints.close();
    }

    private void buildIndex(IndexDef index, List<IndexDef> all) {
        IndexBuilder builder = new IndexBuilder(
                pipeline, index, progress, context.options(), context.sorts(), env.clock(), build.pacer());
        progress.setPhase(JobPhase.SCANNING);
        while (!advance(builder, index, all)) {
            stop.throwIfCancelled();
        }
    }

    private void validate(long keyId) {
        ForeignKeyValidator validator = new ForeignKeyValidator(
                pipeline,
                context.sorts().stores(),
                new ForeignKeyValidator.Target(build.tableId(), keyId),
                build.pacer());
        try {
            while (!validate(validator)) {
                stop.throwIfCancelled();
            }
        } finally {
            validator.reset();
        }
    }

    /** Attempts the cut-over, or waits for the transaction or the node that does. Returns true once it is confirmed. */
    private boolean cutOver(JobDef job) {
        if (!build.existsIn(pipeline.tip())) {
            awaitDecided(JobWait.Reason.DROP, pipeline.tip().csn());
            if (build.isDoneIn(pipeline.confirmed())) {
                return true;
            }
            requireNotDropped();
        }
        if (!pipeline.isLeader()) {
            buildIndexes(); // Installing another node's checkpoint can move a cursor back.
            build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        if (job.isProvisional()) {
            progress.setPhase(JobPhase.READY);
            build.pacer().idle(JobWait.Reason.COMMIT, RETRY_NANOS);
            return false;
        }
        build.pacer().awaitResume();
        progress.setPhase(JobPhase.ACTIVATING);
        StepOutcome outcome;
        try (CutOver cutOver = new CutOver(context.transactions(), job)) {
            progress.startWait(JobWait.Reason.LOCK, JobWait.NO_CSN);
            cutOver.lock(stop);
            outcome = build.pacer().isPaused() ? new StepOutcome.Retry() : cutOver.prepare();
        } finally {
            progress.endWait();
        }
        if (outcome instanceof StepOutcome.WaitFor waitFor) {
            awaitDecided(JobWait.Reason.REFERENCE, waitFor.csn());
        }
        return outcome instanceof StepOutcome.Prepared prepared && awaitActivation(prepared.commit());
    }

    /** Requests a checkpoint, which deletes the unused stores. */
    private void releaseStores() {
        if (build.kind() == JobKind.ALTER_TABLE && !shutdown.isCancelled()) {
            Checkpointer checkpointer = context.checkpointer();
            if (checkpointer != null) {
                checkpointer.requestCheckpoint();
            }
            context.transactions().afterCommit(MaintenanceScheduler.UNKNOWN_BYTES);
        }
    }

    /** Advances foreign key validation. Returns true once it is complete and, for a key of its own job, confirmed. */
    private boolean validate(ForeignKeyValidator validator) {
        if (build.pacer().isPaused()) {
            validator.reset();
        }
        build.pacer().awaitResume();
        progress.setPhase(JobPhase.VALIDATING);
        DatabaseVersion confirmed = pipeline.confirmed();
        if (build.isDoneIn(confirmed)) {
            return true;
        }
        if (pipeline.isReplicated() && (!pipeline.isLeader() || confirmed.hasIncompleteIndexes())) {
            validator.reset();
            buildIndexes(); // Installing another node's checkpoint can move the cursor back.
            build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        StepOutcome outcome = validator.validate();
        if (outcome instanceof StepOutcome.Complete && build.kind() == JobKind.ALTER_TABLE) {
            return true;
        }
        while (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(JobPhase.ACTIVATING);
            outcome = validator.activate();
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

    /** Runs a step, or activates the index if it is complete. Returns true once the activation is confirmed. */
    private boolean advance(IndexBuilder builder, IndexDef index, List<IndexDef> all) {
        build.pacer().awaitResume();
        hints.collect(all);
        StepOutcome outcome = step(builder, index);
        if (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(JobPhase.ACTIVATING);
            if (!finalizeEntries(index)) {
                return false;
            }
            if (pipeline.isReplicated()) {
                BuildState state = BuildState.find(pipeline.confirmed(), index);
                if (state != null && state.isActive()) {
                    return true;
                }
                if (!awaitQuorum(index)) {
                    return false;
                }
            }
            outcome = builder.activate();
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
    private StepOutcome step(IndexBuilder builder, IndexDef index) {
        Checkpointer checkpointer = context.checkpointer();
        BuildState before = BuildState.find(pipeline.tip(), index);
        if (before != null && !before.index().isComplete()) {
            progress.setBuilt(index.id(), false);
        }
        if (checkpointer == null || before == null) {
            return builder.step(hints.sortBytes());
        }
        awaitCompaction(index, checkpointer);
        build.pacer()
                .limitScan(context.sorts().stores().space(before.table()).isOnDisk() ? SAVE_NANOS : MEMORY_SAVE_NANOS);
        StepOutcome outcome = builder.step(hints.sortBytes());
        if (outcome instanceof StepOutcome.Prepared prepared
                && !isCompleteIn(prepared.commit().version(), index)) {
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
            build.pacer().idle(JobWait.Reason.CHECKPOINT, POLL_NANOS);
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
        if (!progress.isBuilt(index.id()) && (checkpointer != null || pipeline.isReplicated())) {
            awaitDecided(JobWait.Reason.CHECKPOINT, pipeline.tip().csn());
            if (!isCompleteIn(pipeline.confirmed(), index)) {
                return false;
            }
            if (checkpointer != null) {
                checkpoint(checkpointer);
            }
        }
        progress.setBuilt(index.id(), true);
        return true;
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
                .filter(node -> node.indexId() == build.id() && node.builtIndexId() >= index.id())
                .count();
        boolean leader = pipeline.isLeader();
        if (leader && others + 1 >= context.peers().majority()) {
            return true;
        }
        build.pacer().idle(leader ? JobWait.Reason.QUORUM : JobWait.Reason.LEADER, POLL_NANOS);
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
        if (!build.existsIn(pipeline.tip())) {
            throw build.droppedError();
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
     * Ends the build with an error and removes its index.
     *
     * <p>During shutdown, only a build that was explicitly canceled is removed; other builds resume at the next open.
     * That removal is not awaited, because closing the database makes prepared commits durable.
     */
    void end(TarnException cause) {
        TarnException canceled = build.cancellation().reason();
        if (shutdown.isCancelled() && canceled == null) {
            build.end(JobPhase.CANCELED, shutdown.reason());
            return;
        }
        TarnException reason = shutdown.isCancelled() && canceled != null ? canceled : cause;
        boolean tooLate = false;
        try {
            tooLate = !remove() || build.isReplaced();
        } catch (RuntimeException | Error e) {
            reason.addSuppressed(e);
            tooLate = build.isReplaced();
        } finally {
            if (tooLate) {
                build.end(JobPhase.DONE, null);
            } else {
                build.end(phaseOf(reason), reason);
            }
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
            if (pipeline.isReplicated() && build.isDoneIn(pipeline.confirmed())) {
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
        TableDef current = build.tableIn(pipeline.tip());
        if (current != null) { // The job itself may have filled the disk.
            build.target()
                    .removalFrom(current)
                    .forEach(change -> context.transactions().releaseDiskReserveFor(Changes.ofCatalog(change)));
        }
        try {
            return CatalogCommit.prepareIf(pipeline, tip -> {
                TableDef table = build.tableIn(tip);
                return table == null ? null : build.target().removalFrom(table);
            });
        } catch (TarnException e) {
            if (e.code() != ErrorCode.SCHEMA_CHANGED) {
                throw e;
            }
            return new StepOutcome.Retry();
        }
    }

    /**
     * Returns whether the index is confirmed as public. If commits are pending, waits for them and returns false,
     * because a rollback of the activation or of the dependent foreign key would allow the removal.
     */
    private boolean isActive() {
        PendingCommit pending = pipeline.lastPendingUpTo(pipeline.tip().csn());
        if (pending != null) {
            await(JobWait.Reason.REMOVAL, pending, shutdown);
            return false;
        }
        return build.isDoneIn(pipeline.confirmed());
    }

    /** Waits for pending commits, since a prepared drop can roll back, and returns whether the object is gone. */
    private boolean awaitDropped() {
        PendingCommit pending = pipeline.lastPendingUpTo(pipeline.tip().csn());
        if (pending != null) {
            await(JobWait.Reason.DROP, pending, shutdown);
        }
        return !build.existsIn(pipeline.confirmed());
    }
}
