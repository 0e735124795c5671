package org.tarndb.txn.index;

import java.util.function.LongConsumer;

/** A callback that throttles or stops the row scan of an index load. Called on the scanning thread. */
@FunctionalInterface
public interface RowGate {
    /** The number of rows between cancellation checks. */
    int CHECK_ROWS = 1024;

    /**
     * Admits the next rows. May block, or throw to cancel the load.
     *
     * @param read the number of rows read so far
     * @return the number of rows to read before the next call, or 0 to stop
     */
    long admit(long read);

    /** Returns whether workers may read rows before the gate has admitted them. */
    default boolean allowsReadAhead() {
        return true;
    }

    /** Reports the number of bytes written to temporary files since the previous call. */
    default void onSpill(long bytes) {}

    /**
     * Returns a gate that admits all rows.
     *
     * @param onRows called periodically with the number of rows read; may throw to cancel the load
     */
    static RowGate reporting(LongConsumer onRows) {
        return read -> {
            onRows.accept(read);
            return CHECK_ROWS;
        };
    }
}
