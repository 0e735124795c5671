package org.tarndb.planner.exec.join;

import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.expr.ValueRange;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;

/**
 * A filter for the values of a join table's column of longs. It has a bit for each value of their range if that is
 * small, and otherwise is a Bloom filter with one hash function. Immutable.
 */
final class KeyBitmap implements RuntimeFilter {
    private static final int MAX_EXACT_BITS_PER_ROW = 128;
    private static final int HASHED_BITS_PER_ROW = 32;
    private static final int MAX_BITS = 1 << 28;

    private final long min;
    private final long max;

    /** The bit of a value is {@code (value - min) * factor >>> shift}. */
    private final long factor;

    private final int shift;
    private final long[] words;

    KeyBitmap(LongVector column, int size) {
        long[] values = column.values();
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        for (int row = 0; row < size; row++) {
            if (!column.isNull(row)) {
                low = Math.min(low, values[row]);
                high = Math.max(high, values[row]);
            }
        }
        this.min = low;
        this.max = high;
        boolean isExact =
                Long.compareUnsigned(high - low, Math.min(MAX_BITS, (long) MAX_EXACT_BITS_PER_ROW * size)) < 0;
        long lastBit = isExact ? high - low : Math.min(MAX_BITS - 1, (long) HASHED_BITS_PER_ROW * size);
        int unusedBits = Long.numberOfLeadingZeros(lastBit | (Long.SIZE - 1));
        this.factor = isExact ? 1 : JoinIndex.GOLDEN_RATIO;
        this.shift = isExact ? 0 : unusedBits;
        this.words = new long[(int) (-1L >>> unusedBits) / Long.SIZE + 1];
        for (int row = 0; row < size; row++) {
            if (!column.isNull(row)) {
                long bit = ((values[row] - min) * factor) >>> shift;
                words[(int) (bit >>> 6)] |= 1L << bit;
            }
        }
    }

    @Override
    public ValueRange range() {
        return new ValueRange(min, max);
    }

    @Override
    public Batch apply(Batch rows, ColumnVector column) {
        long[] values = ((LongVector) column).values();
        int[] selection = new int[rows.size()];
        int count = 0;
        int mask = words.length - 1;
        for (int row = 0; row < selection.length; row++) {
            int position = rows.position(row);
            long bit = ((values[position] - min) * factor) >>> shift;
            long word = bit >>> 6;
            // Avoids branches, which would often be mispredicted. The second operand is 1 if the word exists.
            selection[count] = position;
            count += (int) ((words[(int) word & mask] >>> bit) & ((word - words.length) >>> (Long.SIZE - 1)));
        }
        Batch kept = rows.select(selection, count);
        return column.mayHaveNulls() ? kept.filter(position -> !column.isNull(position)) : kept;
    }
}
