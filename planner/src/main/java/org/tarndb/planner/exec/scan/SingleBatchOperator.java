package org.tarndb.planner.exec.scan;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;

/** An operator that lazily produces at most one batch. */
final class SingleBatchOperator implements Operator {
    private final Supplier<@Nullable Batch> batch;
    private boolean done;

    SingleBatchOperator(Supplier<@Nullable Batch> batch) {
        this.batch = batch;
    }

    @Override
    public @Nullable Batch next() {
        if (done) {
            return null;
        }
        done = true;
        return batch.get();
    }

    @Override
    public void close() {
        done = true;
    }
}
