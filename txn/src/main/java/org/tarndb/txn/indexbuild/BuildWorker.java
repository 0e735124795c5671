package org.tarndb.txn.indexbuild;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.index.SortSpace;

/**
 * The body of a build's background thread. It runs the build's steps, waits for commits, retries work that was rolled
 * back, and cleans up after a failure.
 */
final class BuildWorker implements Runnable {
    private final CommitPipeline pipeline;
    private final Env env;
    private final IndexBuild build;
    private final IndexBuilder builder;
    /** Null unless the build adds a foreign key. */
    private final @Nullable ForeignKeyValidator foreignKeyValidator;

    private final BuildProgress progress;
    /** Canceled when the database closes. The build then stays in the catalog and resumes at the next open. */
    private final Cancellation shutdown;
    /** Canceled when the database closes or the build is canceled. */
    private final Cancellation stop;
    /** The most recently prepared activation commit. */
    private @Nullable PendingCommit activation;

    BuildWorker(
            CommitPipeline pipeline,
            Env env,
            IndexBuild build,
            BuildOptions options,
            SortSpace sortSpace,
            Cancellation shutdown) {
        this.pipeline = pipeline;
        this.env = env;
        this.build = build;
        this.progress = build.progress();
        this.shutdown = shutdown;
        BuildPacer pacer = build.pacer();
        this.stop = pacer.cancellation();
        ForeignKeyValidator.Target foreignKey = build.foreignKey();
        this.builder = new IndexBuilder(pipeline, build.index(), progress, options, sortSpace, env.clock(), pacer);
        this.foreignKeyValidator = foreignKey == null ? null : new ForeignKeyValidator(pipeline, foreignKey, pacer);
    }

    @Override
    public void run() {
        try (Cancellation.Registration registration = stop.follow(build.cancellation())) {
            buildIndex();
            ForeignKeyValidator validator = foreignKeyValidator;
            while (validator != null && !validate(validator)) {
                stop.throwIfCancelled();
            }

            build.end(BuildPhase.DONE, null);
        } catch (TarnException e) {
            end(e);
        } catch (RuntimeException | Error e) {
            end(new TarnException(ErrorCode.INTERNAL_ERROR, "build of " + build.describe() + " failed: " + e, e));
        }
    }

    private void buildIndex() {
        ForeignKeyValidator.Target foreignKey = build.foreignKey();
        ForeignKeyDef key = foreignKey == null ? null : foreignKey.find(pipeline.confirmed());
        if (key != null && key.isEnforced()) {
            return; // The supporting index is already complete.
        }
        progress.setPhase(BuildPhase.SCANNING);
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
        progress.setPhase(BuildPhase.VALIDATING);
        StepOutcome outcome = validator.validate();
        while (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(BuildPhase.ACTIVATING);
            outcome = validator.activate();
            if (outcome instanceof StepOutcome.Prepared prepared) {
                if (awaitActivation(prepared.commit())) {
                    return true;
                }
                outcome = new StepOutcome.Complete();
            }
        }
        if (outcome instanceof StepOutcome.WaitFor waitFor) {
            awaitDecided(BuildWait.Reason.REFERENCE, waitFor.csn());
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
        StepOutcome outcome = builder.step();
        if (outcome instanceof StepOutcome.Complete) {
            progress.setPhase(BuildPhase.ACTIVATING);
            outcome = builder.activate();
            if (outcome instanceof StepOutcome.Prepared prepared) {
                return awaitActivation(prepared.commit());
            }
            progress.recordRestart();
        }
        if (outcome instanceof StepOutcome.WaitFor waitFor) {
            progress.setPhase(BuildPhase.WAITING_FOR_DUPLICATE);
            awaitDecided(BuildWait.Reason.DUPLICATE, waitFor.csn());
        } else if (outcome instanceof StepOutcome.Failed failed) {
            throw failed.error();
        } else if (outcome instanceof StepOutcome.Dropped) {
            requireNotDropped();
        }
        if (!(outcome instanceof StepOutcome.Prepared)) {
            progress.setPhase(BuildPhase.SCANNING);
        }
        return false;
    }

    /** Waits for the activation commit. Returns false if it was rolled back and must be retried. */
    private boolean awaitActivation(PendingCommit commit) {
        activation = commit;
        await(BuildWait.Reason.ACTIVATION, commit, stop);
        if (!commit.isConfirmed()) {
            pipeline.requireWritable();
            progress.recordRestart();
            return false;
        }
        return true;
    }

    /** Waits for the outcome of a prepared drop, and throws if the object being built is still missing. */
    private void requireNotDropped() {
        awaitDecided(BuildWait.Reason.DROP, pipeline.tip().csn());
        if (!build.existsIn(pipeline.tip())) {
            throw build.droppedError();
        }
    }

    private void awaitDecided(BuildWait.Reason reason, long csn) {
        PendingCommit pending = pipeline.lastPendingUpTo(csn);
        if (pending != null) {
            await(reason, pending, stop);
        }
    }

    private void await(BuildWait.Reason reason, PendingCommit commit, Cancellation cancellation) {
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
            build.end(BuildPhase.CANCELED, shutdown.reason());
            return;
        }
        TarnException reason = shutdown.isCancelled() && canceled != null ? canceled : cause;
        boolean tooLate = false;
        try {
            tooLate = !remove() || isReplaced();
        } catch (RuntimeException | Error e) {
            reason.addSuppressed(e);
            tooLate = isReplaced();
        } finally {
            if (tooLate) {
                build.end(BuildPhase.DONE, null);
            } else {
                build.end(phaseOf(reason), reason);
            }
        }
    }

    private static BuildPhase phaseOf(TarnException cause) {
        return cause.code() == ErrorCode.INDEX_BUILD_CANCELED ? BuildPhase.CANCELED : BuildPhase.FAILED;
    }

    /** Returns whether a {@code REINDEX} has already swapped in its entries, which cannot be undone. */
    private boolean isReplaced() {
        PendingCommit last = activation;
        return build.index().isReplacement() && last != null && last.isConfirmed();
    }

    /**
     * Removes the index or foreign key, retrying after a cascading rollback.
     *
     * @return false if the index must stay because it is already public and a foreign key depends on it
     */
    private boolean remove() {
        ForeignKeyValidator validator = foreignKeyValidator;
        while (true) {
            StepOutcome outcome = validator == null ? builder.abort() : validator.abort();
            if (outcome instanceof StepOutcome.Prepared prepared) {
                await(BuildWait.Reason.REMOVAL, prepared.commit(), shutdown);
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
            await(BuildWait.Reason.REMOVAL, pending, shutdown);
            return false;
        }
        BuildState state = BuildState.find(pipeline.confirmed(), build.index());
        return state != null && state.isActive();
    }

    /** Waits for pending commits, since a prepared drop can roll back, and returns whether the object is gone. */
    private boolean awaitDropped() {
        PendingCommit pending = pipeline.lastPendingUpTo(pipeline.tip().csn());
        if (pending != null) {
            await(BuildWait.Reason.DROP, pending, shutdown);
        }
        return !build.existsIn(pipeline.confirmed());
    }
}
