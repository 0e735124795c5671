package org.tarndb.storage.run;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnGroup;
import org.tarndb.storage.tree.Cursor;

/**
 * Consecutive rows of a scan. A row is either an array, or part of a <em>stretch</em> of adjacent rows that are still
 * in a columnar block, from which single columns can be read. Not thread-safe.
 */
public final class RowBatch {
    private static final byte[][] NO_ARRAYS = {};
    private static final Stretch[] NO_STRETCHES = {};

    /** The rows at the positions from {@link #start} to just before {@link #end}. */
    public static final class Stretch {
        public final ColumnGroup group;
        public final int start;
        public final int end;

        /** The difference between a row's position in the group and in the batch. */
        public final int shift;

        private final ColumnBlock block;
        private final int firstEntry;

        private Stretch(ColumnBlock block, int firstEntry, int start, int end) {
            this.block = block;
            this.firstEntry = firstEntry;
            this.group = block.group(firstEntry);
            this.start = start;
            this.end = end;
            this.shift = block.position(firstEntry) - start;
        }
    }

    private final int capacity;
    private final long maxBytes;
    private final boolean hasKeys;
    private byte[][] keys = NO_ARRAYS;
    private byte[][] rows = NO_ARRAYS;
    private Stretch[] stretches = NO_STRETCHES;
    private int stretchCount;
    private int size;
    private long bytes;

    /** The stretch that {@link #stretchAt} has returned last. */
    private int latest;

    /**
     * Creates an empty batch.
     *
     * @param maxBytes the size of the rows and their blocks at which the batch is full
     * @param hasKeys whether {@link #key} and {@link #keys} may be called
     */
    public RowBatch(int capacity, long maxBytes, boolean hasKeys) {
        this.capacity = capacity;
        this.maxBytes = maxBytes;
        this.hasKeys = hasKeys;
    }

    public int size() {
        return size;
    }

    /** Returns the number of rows that can be added. */
    public int room() {
        return bytes < maxBytes ? capacity - size : 0;
    }

    public long bytes() {
        return bytes;
    }

    /** Counts memory toward the batch's limit. */
    public void addBytes(long count) {
        bytes += count;
    }

    /** Behaves like {@link BlockCursor#addTo} for any cursor. */
    public void add(Cursor<byte[]> cursor, byte @Nullable [] limit) {
        if (cursor instanceof BlockCursor blocks) {
            blocks.addTo(this, limit);
        } else {
            addCurrent(cursor);
        }
    }

    /** Adds the current entry of a cursor as an array. */
    void addCurrent(Cursor<byte[]> cursor) {
        allocateArrays();
        if (hasKeys) {
            keys[size] = cursor.key();
            bytes += keys[size].length;
        }
        rows[size] = cursor.value();
        bytes += rows[size++].length;
    }

    /** Adds the first rows of an array, and their keys if the batch has keys. */
    public void addAll(byte @Nullable [][] newKeys, byte[][] newRows, int count) {
        allocateArrays();
        if (hasKeys) {
            append(Objects.requireNonNull(newKeys), keys, count);
        }
        append(newRows, rows, count);
        size += count;
    }

    private void append(byte[][] source, byte[][] target, int count) {
        System.arraycopy(source, 0, target, size, count);
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += source[i].length;
        }
        bytes += sum;
    }

    private void allocateArrays() {
        if (rows.length == 0) {
            rows = new byte[capacity][];
            keys = hasKeys ? new byte[capacity][] : keys;
        }
    }

    /** Adds entries of a block that belong to one group with a schema. */
    void addStretch(ColumnBlock block, int firstEntry, int count) {
        if (stretchCount == stretches.length) {
            stretches = Arrays.copyOf(stretches, Math.max(8, 4 * stretchCount));
        }
        stretches[stretchCount++] = new Stretch(block, firstEntry, size, size + count);
        size += count;
    }

    public int stretchCount() {
        return stretchCount;
    }

    /** Returns a stretch. They are numbered in the order of their positions. */
    public Stretch stretch(int number) {
        return stretches[number];
    }

    /** Returns the rows of a batch without stretches. */
    public byte[][] rows() {
        assert stretchCount == 0;
        return rows;
    }

    /** Returns the keys of a batch without stretches, or an empty array if it has no keys. */
    public byte[][] keys() {
        assert stretchCount == 0;
        return keys;
    }

    /** Returns a row, reassembling it if necessary. Calls in ascending order of position take constant time. */
    public byte[] row(int position) {
        if (rows.length > 0 && rows[position] != null) {
            return rows[position];
        }
        Stretch stretch = stretchAt(position);
        return stretch.group.row(position + stretch.shift);
    }

    /** Returns the key of a row. Calls in ascending order of position take constant time. */
    public byte[] key(int position) {
        if (rows.length > 0 && rows[position] != null) {
            return keys[position];
        }
        Stretch stretch = stretchAt(position);
        return stretch.block.key(stretch.firstEntry + position - stretch.start);
    }

    private Stretch stretchAt(int position) {
        latest = position < stretches[latest].start ? 0 : latest;
        while (position >= stretches[latest].end) {
            latest++;
        }
        return stretches[latest];
    }
}
