package org.tarndb.storage.run;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnGroup;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.tree.Cursor;

/**
 * Consecutive rows of a scan. Most lie in <em>stretches</em> of adjacent rows that are still in a columnar block, from
 * which single columns can be read. The others are <em>singles</em>: arrays, or stretches of one row. A single can
 * replace a row within a stretch, so that scattered updates do not fragment the batch. Not thread-safe.
 */
public final class RowBatch {
    private static final byte[][] NO_ARRAYS = {};
    private static final Stretch[] NO_STRETCHES = {};

    /** Fewer adjacent rows of a block become singles, unless they continue a stretch. */
    private static final int MIN_STRETCH_ROWS = 3;

    /** Fewer rows are not worth the buffers of a {@link RowReassembler}. */
    private static final int MIN_ASSEMBLED_ROWS = 64;

    /** The rows at the positions from {@link #start} to just before {@link #end()}, except for singles. */
    public static final class Stretch {
        public final ColumnGroup group;
        public final int start;

        /** The difference between a row's position in the group and in the batch. */
        public final int shift;

        private final ColumnBlock block;
        private final int firstEntry;
        private int end;

        private Stretch(ColumnBlock block, int firstEntry, int start, int end) {
            this.block = block;
            this.firstEntry = firstEntry;
            this.group = block.group(firstEntry);
            this.start = start;
            this.end = end;
            this.shift = block.position(firstEntry) - start;
        }

        public int end() {
            return end;
        }
    }

    private final int capacity;
    private final long maxBytes;
    private final boolean hasKeys;
    private byte[][] keys = NO_ARRAYS;
    private byte[][] rows = NO_ARRAYS;
    private Stretch[] stretches = NO_STRETCHES;
    private int stretchCount;

    /** The singles that are not arrays, by position. */
    private @Nullable Stretch[] singles = NO_STRETCHES;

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
        Stretch last = stretchCount == 0 ? null : stretches[stretchCount - 1];
        if (last != null
                && last.group == block.group(firstEntry)
                && last.firstEntry - last.start == firstEntry - size
                && last.shift == block.position(firstEntry) - size) {
            last.end = size + count;
        } else if (count < MIN_STRETCH_ROWS) {
            singles = singles.length == 0 ? new Stretch[capacity] : singles;
            for (int i = 0; i < count; i++) {
                singles[size + i] = new Stretch(block, firstEntry + i, size + i, size + i + 1);
            }
        } else {
            if (stretchCount == stretches.length) {
                stretches = Arrays.copyOf(stretches, Math.max(8, 4 * stretchCount));
            }
            stretches[stretchCount++] = new Stretch(block, firstEntry, size, size + count);
        }
        size += count;
    }

    /** Returns whether all rows are arrays. */
    public boolean hasOnlyArrays() {
        return stretchCount == 0 && singles.length == 0;
    }

    public boolean hasSingles() {
        return rows.length > 0 || singles.length > 0;
    }

    public boolean isSingle(int position) {
        return isArray(position) || single(position) != null;
    }

    private boolean isArray(int position) {
        return rows.length > 0 && rows[position] != null;
    }

    /** Returns the single at a position, or null if there is none or it is an array. */
    public @Nullable Stretch single(int position) {
        return singles.length == 0 ? null : singles[position];
    }

    public int stretchCount() {
        return stretchCount;
    }

    /** Returns a stretch. They are numbered in the order of their positions. */
    public Stretch stretch(int number) {
        return stretches[number];
    }

    /** Returns the rows of a batch that has only arrays. */
    public byte[][] rows() {
        assert hasOnlyArrays();
        return rows;
    }

    /** Returns the keys of a batch that has only arrays, or an empty array if it has no keys. */
    public byte[][] keys() {
        assert hasOnlyArrays();
        return keys;
    }

    /** Returns a row, reassembling it if necessary. Calls in ascending order of position take constant time. */
    public byte[] row(int position) {
        if (isArray(position)) {
            return rows[position];
        }
        Stretch stretch = stretchAt(position);
        return stretch.group.row(position + stretch.shift);
    }

    /**
     * Sets {@code target[p]} to {@link #row row(p)} for the positions in a selection. Those elements must be null.
     *
     * @param selection ascending positions, or null if each is its own index
     */
    public void rows(int @Nullable [] selection, int count, byte[][] target) {
        if (count >= MIN_ASSEMBLED_ROWS && stretchCount > 0) {
            RowReassembler assembler = new RowReassembler(null);
            int[] members = new int[RowReassembler.CAPACITY];
            for (int i = 0, next = 0; i < stretchCount && next < count; i++) {
                do {
                    next = select(stretches[i], selection, next, count, assembler, members);
                    assembler.assembleInto(stretches[i].group, members, target);
                } while (next < count && positionAt(selection, next) < stretches[i].end);
            }
        }
        for (int n = 0; n < count; n++) {
            int position = positionAt(selection, n);
            target[position] = target[position] == null ? row(position) : target[position];
        }
    }

    /** Passes the next selected rows of a stretch to an assembler, and returns the index at which to continue. */
    private int select(
            Stretch stretch, int @Nullable [] selection, int from, int to, RowReassembler assembler, int[] members) {
        int next = from;
        for (int count = 0; next < to && count < members.length && positionAt(selection, next) < stretch.end; next++) {
            int position = positionAt(selection, next);
            if (!isSingle(position)) {
                assembler.add(position + stretch.shift);
                members[count++] = position;
            }
        }
        return next;
    }

    private static int positionAt(int @Nullable [] selection, int index) {
        return selection == null ? index : selection[index];
    }

    /** Returns the key of a row. Calls in ascending order of position take constant time. */
    public byte[] key(int position) {
        if (isArray(position)) {
            return keys[position];
        }
        Stretch stretch = stretchAt(position);
        return stretch.block.key(stretch.firstEntry + position - stretch.start);
    }

    private Stretch stretchAt(int position) {
        Stretch single = single(position);
        if (single != null) {
            return single;
        }
        latest = position < stretches[latest].start ? 0 : latest;
        while (position >= stretches[latest].end) {
            latest++;
        }
        return stretches[latest];
    }
}
