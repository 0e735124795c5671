package org.tarndb.txn.indexbuild;

import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.index.SortSpace;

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
    private final TableName name;
    private final BuildOptions options;
    private final Clock clock;

    public ManualBuild(CommitPipeline pipeline, TableName name, BuildOptions options, Clock clock) {
        this.pipeline = pipeline;
        this.name = name;
        this.options = options;
        this.clock = clock;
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
        return index.isPublic()
                ? Outcome.COMPLETE
                : toOutcome(builder(index, onCheck).step());
    }

    public Outcome activate() {
        IndexDef index = pipeline.tip().catalog().index(name);
        return index == null
                ? Outcome.DROPPED
                : toOutcome(builder(index, () -> {}).activate());
    }

    private IndexBuilder builder(IndexDef index, Runnable onCheck) {
        return new IndexBuilder(
                pipeline, index, new BuildProgress(), options, SortSpace.HEAP, clock, StepControl.checking(onCheck));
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
        if (outcome instanceof StepOutcome.Failed) {
            return Outcome.DUPLICATE;
        }
        if (outcome instanceof StepOutcome.NoKey) {
            return Outcome.UNCOMPUTABLE_KEY;
        }
        return outcome instanceof StepOutcome.Dropped ? Outcome.DROPPED : Outcome.RETRY;
    }
}
