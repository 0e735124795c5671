package org.tarndb.planner.exec;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;

/** An iterator over the output batches of a plan node during one execution. Not thread-safe. */
public interface Operator extends AutoCloseable {
    /**
     * Returns the next non-empty batch, or null if there are no more rows. Invalidates the previous batch.
     *
     * @throws org.tarndb.storage.error.TarnException if an expression fails; QUERY_CANCELED, QUERY_TIMEOUT or
     *     OUT_OF_MEMORY
     */
    @Nullable
    Batch next();

    /** Closes the inputs and releases reserved memory. Idempotent. */
    @Override
    void close();

    /** Creates an operator from the implementations of its two methods. */
    static Operator of(Supplier<@Nullable Batch> next, Runnable close) {
        return new Operator() {
            @Override
            public @Nullable Batch next() {
                return next.get();
            }

            @Override
            public void close() {
                close.run();
            }
        };
    }
}
