package org.tarndb.planner.exec.join;

import java.util.Arrays;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.Cancellation;

/**
 * An index of the rows of a join table by columns of longs. A single column with dense values addresses an array
 * directly, and other keys are hashed. Rows with a NULL in their key are omitted. Immutable.
 */
final class LongIndex {
    static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private static final int MAX_DIRECT_SLOTS_PER_ROW = 8;
    private static final int CHECK_INTERVAL = 1 << 16;

    private final long[][] keys;
    private final boolean isDirect;
    private final long min;
    private final int shift;

    /** The first row with each key, or NONE. Hashed keys use linear probing. */
    private final int[] slots;

    /** For each row, the next one with the same key, or NONE. */
    final int[] links;

    final boolean isUnique;

    LongIndex(Batch rows, Cancellation cancellation) {
        int size = rows.size();
        this.keys = values(rows.columns());
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        for (int row = 0; row < size; row++) {
            if (!rows.column(0).isNull(row)) {
                low = Math.min(low, keys[0][row]);
                high = Math.max(high, keys[0][row]);
            }
        }
        long maxSlots = Math.min(1 << 30, (long) MAX_DIRECT_SLOTS_PER_ROW * size);
        this.min = low;
        this.isDirect = keys.length == 1 && low <= high && Long.compareUnsigned(high - low, maxSlots) < 0;
        this.shift = Long.numberOfLeadingZeros(Math.max(1, size + size / 2L));
        this.slots = new int[isDirect ? (int) (high - low) + 1 : Math.toIntExact(1L << (Long.SIZE - shift))];
        this.links = new int[size];
        Arrays.fill(slots, JoinTable.NONE);
        boolean unique = true;
        for (int row = size - 1; row >= 0; row--) { // The rows of a key keep their order.
            if (row % CHECK_INTERVAL == 0) {
                cancellation.throwIfCancelled();
            }
            if (!hasNull(rows.columns(), row)) {
                int slot = isDirect ? (int) (keys[0][row] - min) : slotOf(keys, row);
                unique &= slots[slot] == JoinTable.NONE;
                links[row] = slots[slot];
                slots[slot] = row;
            }
        }
        this.isUnique = unique;
    }

    private static long[][] values(ColumnVector[] columns) {
        long[][] values = new long[columns.length][];
        for (int i = 0; i < values.length; i++) {
            values[i] = ((LongVector) columns[i]).values();
        }
        return values;
    }

    private static boolean hasNull(ColumnVector[] columns, int position) {
        for (ColumnVector column : columns) {
            if (column.isNull(position)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the slot of a key, or the empty slot where it belongs. */
    private int slotOf(long[][] key, int position) {
        long hash = 0;
        for (long[] part : key) {
            hash = (hash + part[position]) * GOLDEN_RATIO;
            hash ^= hash >>> Integer.SIZE;
        }
        int slot = (int) ((hash * GOLDEN_RATIO) >>> shift);
        while (slots[slot] != JoinTable.NONE && !matches(slots[slot], key, position)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private boolean matches(int row, long[][] key, int position) {
        for (int i = 0; i < key.length; i++) {
            if (keys[i][row] != key[i][position]) {
                return false;
            }
        }
        return true;
    }

    /** Stores the first row for the key at each selected position of a batch, or NONE. */
    void find(ColumnVector[] key, Batch batch, int[] firstRows) {
        long[][] values = values(key);
        if (isDirect) {
            for (int row = 0; row < batch.size(); row++) {
                int position = batch.position(row);
                long slot = values[0][position] - min;
                firstRows[position] = slot >= 0 && slot < slots.length ? slots[(int) slot] : JoinTable.NONE;
            }
        } else {
            for (int row = 0; row < batch.size(); row++) {
                int position = batch.position(row);
                firstRows[position] = slots[slotOf(values, position)];
            }
        }
        for (ColumnVector column : key) {
            for (int row = 0; column.mayHaveNulls() && row < batch.size(); row++) {
                if (column.isNull(batch.position(row))) {
                    firstRows[batch.position(row)] = JoinTable.NONE;
                }
            }
        }
    }
}
