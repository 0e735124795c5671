package org.tarndb.txn.job;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.recovery.Checkpointer;

/**
 * The body of a build's background thread. It runs the build's steps, waits for commits, retries work that was rolled
 * back, and cleans up after a failure.
 *
 * <p>In a cluster, every node runs a worker for its own copy of the index. The worker continues across changes of
 * role, and only the leader's worker activates or removes the index.
 */
final class JobWorker implements Runnable {
    private static final System.Logger LOGGER = System.getLogger(JobWorker.class.getName());
    /** The scan time after which a build saves its progress. */
    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The same for a memory table, which a checkpoint must write in full. */
    private static final long MEMORY_SAVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final JobContext context;
    private final CommitPipeline pipeline;
    private final Env env;
    private final Job build;
    private final IndexBuilder builder;
    /** Null unless the build adds a foreign key. */
    private final @Nullable ForeignKeyValidator foreignKeyValidator;

    private final JobProgress progress;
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
        this.shutdown = shutdown;
        JobPacer pacer = build.pacer();
        this.stop = pacer.cancellation();
        ForeignKeyValidator.Target foreignKey = build.foreignKey();
        this.builder = new IndexBuilder(
                pipeline, build.index(), progress, context.options(), context.sorts(), env.clock(), pacer);
        this.foreignKeyValidator = foreignKey == null
                ? null
                : new ForeignKeyValidator(pipeline, context.sorts().stores(), foreignKey, pacer);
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
    }

    private TarnException asBuildError(Throwable cause) {
        return cause instanceof TarnException known
                ? known
                : new TarnException(
                        ErrorCode.INTERNAL_ERROR, "build of " + build.describe() + " failed: " + cause, cause);
    }

    /** Runs the build to its end. Returns false after an error that does not entitle this node to end the build. */
    private boolean attempt() {
        ForeignKeyValidator validator = foreignKeyValidator;
        try {
            buildIndex();
            while (validator != null && !validate(validator)) {
                stop.throwIfCancelled();
            }
            return true;
        } catch (RuntimeException | Error cause) {
            TarnException e = asBuildError(cause);
            if (!pipeline.isReplicated() || stop.isCancelled() || !build.existsIn(pipeline.confirmed())) {
                throw e;
            }
            if (e.code() == ErrorCode.READ_ONLY_TRANSACTION) {
                build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            } else if (pipeline.isLeader()
                    && pipeline.writeError() == null
                    && !build.isActiveIn(pipeline.confirmed())) {
                throw e;
            } else {
                LOGGER.log(System.Logger.Level.DEBUG, "Retrying the local build of " + build.describe(), e);
                build.retryAfter(e, RETRY_NANOS);
            }
            return false;
        } finally {
            builder.releaseHints();
            if (validator != null) {
                validator.reset();
            }
        }
    }

    private void buildIndex() {
        ForeignKeyValidator.Target foreignKey = build.foreignKey();
        ForeignKeyDef key = foreignKey == null ? null : foreignKey.find(pipeline.confirmed());
        BuildState state = BuildState.find(pipeline.confirmed(), build.index());
        if (key != null && key.isEnforced() && (state == null || state.index().isComplete())) {
            return; // The supporting index is already complete.
        }
        progress.setPhase(JobPhase.SCANNING);
        while (!advance()) {
            stop.throwIfCancelled();
        }
    }

    /** Advances foreign key validation. Returns true once the key's activation is confirmed. */
    private boolean validate(ForeignKeyValidator validator) {
        if (build.pacer().isPaused()) {
            validator.reset();
        }
        build.pacer().awaitResume();
        progress.setPhase(JobPhase.VALIDATING);
        DatabaseVersion confirmed = pipeline.confirmed();
        if (build.isActiveIn(confirmed)) {
            return true;
        }
        if (pipeline.isReplicated() && (!pipeline.isLeader() || confirmed.hasIncompleteIndexes())) {
            validator.reset();
            buildIndex(); // Installing another node's checkpoint can move the cursor back.
            build.pacer().idle(JobWait.Reason.LEADER, POLL_NANOS);
            return false;
        }
        StepOutcome outcome = validator.validate();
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
    private boolean advance() {
        build.pacer().awaitResume();
        builder.collectHints();
        StepOutcome outcome = step();
        if (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(JobPhase.ACTIVATING);
            if (!finalizeEntries()) {
                return false;
            }
            if (pipeline.isReplicated()) {
                BuildState state = BuildState.find(pipeline.confirmed(), build.index());
                if (state != null && state.isActive()) {
                    return true;
                }
                if (!awaitQuorum()) {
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
    private StepOutcome step() {
        Checkpointer checkpointer = context.checkpointer();
        BuildState before = BuildState.find(pipeline.tip(), build.index());
        if (before != null && !before.index().isComplete()) {
            progress.setBuilt(false);
        }
        if (checkpointer == null || before == null) {
            return builder.step();
        }
        build.pacer()
                .limitScan(context.sorts().stores().space(before.table()).isOnDisk() ? SAVE_NANOS : MEMORY_SAVE_NANOS);
        StepOutcome outcome = builder.step();
        if (outcome instanceof StepOutcome.Prepared prepared
                && !isCompleteIn(prepared.commit().version())) {
            await(JobWait.Reason.CHECKPOINT, prepared.commit(), stop);
            checkpointer.requestCheckpoint();
        }
        return outcome;
    }

    private boolean isCompleteIn(DatabaseVersion version) {
        BuildState state = BuildState.find(version, build.index());
        return state != null && state.index().isComplete();
    }

    /**
     * Makes the entries durable if the table has runs. Recovery reads any other table in full, and can index it then.
     *
     * @return false if the last step was rolled back
     */
    private boolean finalizeEntries() {
        BuildState state = BuildState.find(pipeline.tip(), build.index());
        Checkpointer checkpointer = state != null && state.rows().hasRuns() ? context.checkpointer() : null;
        if (!progress.isBuilt() && (checkpointer != null || pipeline.isReplicated())) {
            awaitDecided(JobWait.Reason.CHECKPOINT, pipeline.tip().csn());
            if (!isCompleteIn(pipeline.confirmed())) {
                return false;
            }
            if (checkpointer != null) {
                checkpoint(checkpointer);
            }
        }
        progress.setBuilt(true);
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
    private boolean awaitQuorum() {
        long others = NodeProgress.of(context.peers()).stream()
                .filter(node -> node.indexId() == build.index().id() && node.built())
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
        ForeignKeyValidator validator = foreignKeyValidator;
        while (true) {
            if (pipeline.isReplicated() && build.isActiveIn(pipeline.confirmed())) {
                return false;
            }
            if (pipeline.isReplicated() && !pipeline.isLeader()) {
                return true; // Only the leader can remove it.
            }
            StepOutcome outcome = validator == null ? builder.abort() : validator.abort();
            if (outcome instanceof StepOutcome.Prepared prepared) {
                await(JobWait.Reason.REMOVAL, prepared.commit(), shutdown);
                if (prepared.commit().isConfirmed()) {
                    return true;
                }
            } else if (outcome instanceof StepOutcome.InUse && isActive()) {
                return false;
            } else if (outcome instanceof StepOutcome.Dropped && awaitDropped()) {
                return true;
            }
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
        BuildState state = BuildState.find(pipeline.confirmed(), build.index());
        return state != null && state.isActive();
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
