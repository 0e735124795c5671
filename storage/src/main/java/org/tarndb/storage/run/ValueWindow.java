package org.tarndb.storage.run;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowReassembler;

/**
 * The values that a cursor is about to read from a columnar block. The longer it has read nearly every value in
 * ascending order, the more rows are reassembled at once. Not thread-safe.
 */
final class ValueWindow {
    /** A merge passes over the rows that newer layers replace. */
    private static final int MAX_STEP = 4;

    /** Fewer rows are faster to reassemble one by one. */
    private static final int MIN_STREAK = 8;

    private static final byte[][] EMPTY = {};

    private final RowReassembler.@Nullable Projection projection;
    private @Nullable RowReassembler assembler;
    private @Nullable ColumnBlock block;
    private byte[][] values = EMPTY;
    private int first;
    private int latest;

    /** The number of values that were read in sequence, up to the size of the largest window. */
    private int streak;

    ValueWindow(RowReassembler.@Nullable Projection projection) {
        this.projection = projection;
        this.streak = projection == null ? 0 : RowReassembler.CAPACITY;
    }

    /**
     * Behaves like {@link ColumnBlock#value}, apart from the projection.
     *
     * @param limit the end of the entries that the cursor can reach
     */
    byte[] value(ColumnBlock current, int entry, int limit) {
        if (current == block && entry >= first && entry - first < values.length) {
            latest = entry;
            return values[entry - first];
        }
        return move(current, entry, limit);
    }

    private byte[] move(ColumnBlock current, int entry, int limit) {
        int step = current == block ? entry - latest : block == null ? 1 : entry + 1;
        streak = step > 0 && step <= MAX_STEP ? Math.min(RowReassembler.CAPACITY, streak + values.length + 1) : 0;
        int count = Math.min(streak, limit - entry);
        block = current;
        first = entry;
        latest = entry;
        values = EMPTY;
        if (streak < MIN_STREAK) {
            return current.value(entry);
        }
        assembler = assembler == null ? new RowReassembler(projection) : assembler;
        values = current.values(entry, entry + count, assembler);
        return values[0];
    }
}
