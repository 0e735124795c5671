package org.tarndb.txn.job;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;

/** A driver that runs a build's steps on the test thread. The build's own thread must be suspended meanwhile. */
public final class ManualBuild {
    /** A simplified {@link StepOutcome} for assertions. */
    public enum Outcome {
        PREPARED,
        COMPLETE,
        RETRY,
        WAIT,
        DUPLICATE,
        UNCOMPUTABLE_KEY,
        DROPPED
    }

    private final CommitPipeline pipeline;
    private final SortSpace space;
    private final ObjectName name;
    private final JobOptions options;
    private final DeterministicScheduler scheduler;
    private @Nullable JobHints hints;

    public ManualBuild(TestDatabase db, ObjectName name, JobOptions options) {
        this.pipeline = db.pipeline();
        this.space = new SortSpace(SortFiles.NONE, new MemoryAccount(Long.MAX_VALUE), db.database.stores());
        this.name = name;
        this.options = options;
        this.scheduler = db.scheduler;
    }

    public Outcome step() {
        return step(() -> {});
    }

    /**
     * Runs a step and calls {@code onCheck} at each cancellation check. The first call comes after the step has
     * chosen its version and before it catches up.
     */
    public Outcome step(Runnable onCheck) {
        IndexDef index = pipeline.tip().catalog().index(name);
        if (index == null) {
            return Outcome.DROPPED;
        }
        return index.isActive()
                ? Outcome.COMPLETE
                : toOutcome(builder(index, onCheck).step(options.sortMemoryBytes()));
    }

    /** Runs a step of a job's task. */
    public void step(IndexDef task, Runnable onCheck) {
        builder(task, onCheck).step(options.sortMemoryBytes());
    }

    /** Collects the hints of a unique index, which writers use until {@link #releaseHints}. */
    public void collectHints() {
        IndexDef index = pipeline.tip().catalog().index(name);
        if (index != null) {
            hints = new JobHints(pipeline, space, pacer(new JobProgress(), () -> {}), options);
            hints.collect(List.of(index), List.of());
        }
    }

    public void releaseHints() {
        if (hints != null) {
            hints.close();
        }
    }

    public Outcome activate() {
        IndexDef index = pipeline.tip().catalog().index(name);
        return index == null
                ? Outcome.DROPPED
                : toOutcome(builder(index, () -> {}).activate(index));
    }

    private IndexBuilder builder(IndexDef index, Runnable onCheck) {
        JobProgress progress = new JobProgress();
        return new IndexBuilder(
                pipeline, List.of(index), progress, options, space, scheduler, pacer(progress, onCheck));
    }

    private JobPacer pacer(JobProgress progress, Runnable onCheck) {
        Env env = new Env(FileSystem.local(), scheduler, scheduler, scheduler, Entropy.system());
        return new JobPacer(env, pipeline, progress, Cancellation.never()) {
            @Override
            long check(double minDutyCycle) {
                onCheck.run();
                return 0;
            }
        };
    }

    private static Outcome toOutcome(StepOutcome outcome) {
        if (outcome instanceof StepOutcome.Prepared) {
            return Outcome.PREPARED;
        }
        if (outcome instanceof StepOutcome.Complete) {
            return Outcome.COMPLETE;
        }
        if (outcome instanceof StepOutcome.WaitFor) {
            return Outcome.WAIT;
        }
        if (outcome instanceof StepOutcome.Failed failed) {
            return failed.error().code() == ErrorCode.UNIQUE_VIOLATION ? Outcome.DUPLICATE : Outcome.UNCOMPUTABLE_KEY;
        }
        return outcome instanceof StepOutcome.Dropped ? Outcome.DROPPED : Outcome.RETRY;
    }
}
