package org.tarndb.planner.exec;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;

/** An iterator over the output batches of a plan node during one execution. Not thread-safe. */
public interface Operator extends AutoCloseable {
    /**
     * Returns the next non-empty batch, or null if there are no more rows.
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

    /** Allows, but does not require, the operator to omit the rows that a filter on an output column rejects. */
    default void offerFilter(int column, RuntimeFilter filter) {}

    /** Allows, but does not require, the operator to pass summaries to its reader instead of some of its rows. */
    default void offerReducer(Reducer reducer) {}

    /**
     * Returns morsels that together have this operator's rows, in order, or null if it cannot be split. Must precede
     * {@link #next}, which must not follow a successful call. The morsels are valid until the operator is closed.
     *
     * @param rows the approximate number of rows that a morsel reads from its table
     */
    default @Nullable List<Morsel> split(long rows) {
        return null;
    }

    /** Discards up to this many of the first rows, if that is cheaper than returning them. Returns their number. */
    default long skip(long rows) {
        return 0;
    }

    /** Returns an operator that transforms each batch and skips empty results. Closing it closes this operator. */
    default Operator map(UnaryOperator<Batch> transform) {
        return of(
                () -> {
                    for (Batch batch; (batch = next()) != null; ) {
                        Batch result = transform.apply(batch);
                        if (result.size() > 0) {
                            return result;
                        }
                    }
                    return null;
                },
                this::close);
    }
}
