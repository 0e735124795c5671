package org.tarndb.txn.view;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.TableVersion;

/**
 * The part of a {@link WriteSet} for one table: a map from row key to the new row or {@link WriteSet#DELETED}. The first
 * few rows are in a sorted array, together with the rows that they replace. They become a store only if a caller asks
 * for {@link #rows}, which lookups and most commits do not. Immutable and thread-safe.
 */
public final class TableWrites {
    static final TableWrites NONE = new TableWrites(null, new byte[0][], null, 0, 0, true, 0);

    private static final int MAX_ARRAY_ROWS = 8;

    /** Larger rows go to a batch, which can spill. */
    private static final int MAX_ARRAY_BYTES = 16 << 10;

    // The elements of the array for one row. The key is the first.
    private static final int ROW = 1;
    private static final int OLD_ROW = 2;
    private static final int WIDTH = 3;

    /** The data that replaces the table's committed data, or null. */
    final @Nullable TableVersion base;

    /** The number of insertions minus the number of deletions. */
    final long addedRows;

    final boolean isAdoptable;

    /** The size of the rows when they were last changed or measured. */
    final long heapBytes;

    private final byte @Nullable [][] array;

    /** The definition under which all old rows in the array were read, or null. */
    private final @Nullable TableDef readAs;

    private final long size;
    private volatile @Nullable SortedStore store;

    TableWrites(@Nullable TableVersion base, SortedStore rows, long addedRows, boolean isAdoptable) {
        this(base, null, null, rows.size(), addedRows, isAdoptable, rows.heapBytes());
        this.store = rows;
    }

    private TableWrites(
            @Nullable TableVersion base,
            byte @Nullable [][] array,
            @Nullable TableDef readAs,
            long size,
            long addedRows,
            boolean isAdoptable,
            long heapBytes) {
        this.base = base;
        this.array = array;
        this.readAs = readAs;
        this.size = size;
        this.addedRows = addedRows;
        this.isAdoptable = isAdoptable;
        this.heapBytes = heapBytes;
    }

    /** Returns an upper bound of the number of existing rows that are updated or deleted. */
    public long maxReplacedRows() {
        return size() - Math.max(0, addedRows);
    }

    static int addedRows(byte @Nullable [] oldRow, byte[] row) {
        return (row == WriteSet.DELETED ? 0 : 1) - (oldRow == null ? 0 : 1);
    }

    static boolean isAdoptable(byte @Nullable [] oldRow, byte[] row) {
        return !LargeValue.isReferencedBy(row) && !LargeValue.isReferencedBy(oldRow);
    }

    /** Returns a copy with one more change, or null if the array has no room. See {@link WriteSet#put}. */
    @Nullable
    TableWrites with(byte[] key, byte @Nullable [] oldRow, byte[] row, @Nullable TableDef definition) {
        if (array == null || heapBytes + row.length > MAX_ARRAY_BYTES) {
            return null;
        }
        int found = find(array, key);
        if (found < 0 && array.length == MAX_ARRAY_ROWS * WIDTH) {
            return null;
        }
        int position = found < 0 ? ~found : found;
        int growth = found < 0 ? WIDTH : 0;
        byte[][] copy = new byte[array.length + growth][];
        System.arraycopy(array, 0, copy, 0, position);
        System.arraycopy(array, position, copy, position + growth, array.length - position);
        long growthBytes =
                SortedStore.entryBytes(key, row) - (found < 0 ? 0 : SortedStore.entryBytes(key, array[found + ROW]));
        copy[position] = key;
        copy[position + ROW] = row;
        if (found < 0 && oldRow != null) {
            copy[position + OLD_ROW] = LargeValue.detachAll(oldRow);
        }
        TableWrites changed = new TableWrites(
                base,
                copy,
                array.length == 0 || readAs == definition ? definition : null,
                copy.length / WIDTH,
                addedRows + addedRows(oldRow, row),
                isAdoptable && isAdoptable(oldRow, row),
                heapBytes + growthBytes);
        // A constraint check that has built the store will compare it with the next one, so both should share nodes.
        SortedStore rows = array.length == 0 ? null : store;
        if (rows != null && !rows.hasRuns()) {
            changed.store = rows.put(key, row);
        }
        return changed;
    }

    /** Returns the position of a key, or the complement of its insertion point. */
    private static int find(byte[][] array, byte[] key) {
        int position = 0;
        for (; position < array.length; position += WIDTH) {
            int order = Keys.compare(array[position], key);
            if (order >= 0) {
                return order == 0 ? position : ~position;
            }
        }
        return ~position;
    }

    public long size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** See {@link WriteSet#isTruncated}. */
    public boolean isTruncated() {
        return base == TableVersion.empty();
    }

    /** Returns whether the rows have spilled. */
    public boolean hasRuns() {
        SortedStore rows = store;
        return rows != null && rows.hasRuns();
    }

    /** Returns the new row or {@link WriteSet#DELETED}, or null if the row is unchanged. */
    public byte @Nullable [] get(byte[] key) {
        if (array == null) {
            return rows().get(key);
        }
        int found = find(array, key);
        return found < 0 ? null : array[found + ROW];
    }

    /** Returns whether {@link #oldRow} knows the committed rows of a table that has this definition. */
    public boolean knowsOldRows(TableDef table) {
        return readAs == table;
    }

    /** Returns the committed row that the change at a position in key order replaces, or null if it adds a row. */
    public byte @Nullable [] oldRow(int position) {
        return Objects.requireNonNull(array)[position * WIDTH + OLD_ROW];
    }

    /** Returns an ascending cursor over all changes. */
    public Cursor<byte[]> cursor() {
        return array == null ? rows().cursor(KeyRange.all(), false) : new ArrayCursor(array, 0, array.length, false);
    }

    Cursor<byte[]> cursor(KeyRange range, boolean descending) {
        return array == null
                ? rows().cursor(range, descending)
                : new ArrayCursor(
                        array,
                        range.from() == null ? 0 : positionAfter(array, range.from(), !range.fromInclusive()),
                        range.to() == null ? array.length : positionAfter(array, range.to(), range.toInclusive()),
                        descending);
    }

    /** Returns the position after the keys that are less than a key, or less than or equal. */
    private static int positionAfter(byte[][] array, byte[] key, boolean orEqual) {
        int found = find(array, key);
        return found < 0 ? ~found : orEqual ? found + WIDTH : found;
    }

    /** Returns the changes as a store. */
    public SortedStore rows() {
        SortedStore rows = store;
        return rows != null ? rows : buildStore();
    }

    private SortedStore buildStore() {
        StoreEditor editor = SortedStore.empty().edit();
        for (Cursor<byte[]> row = cursor(); row.next(); ) {
            editor.insert(row.key(), row.value());
        }
        SortedStore rows = editor.build();
        store = rows;
        return rows;
    }

    private static final class ArrayCursor implements Cursor<byte[]> {
        private final byte[][] array;

        // The positions in the range are those from low to just before high.
        private final int low;
        private final int high;

        private final int step;
        private int position;

        ArrayCursor(byte[][] array, int low, int high, boolean descending) {
            this.array = array;
            this.low = low;
            this.high = high;
            this.step = descending ? -WIDTH : WIDTH;
            this.position = descending ? high : low - WIDTH;
        }

        @Override
        public boolean next() {
            position += step;
            return position >= low && position < high;
        }

        @Override
        public byte[] key() {
            return array[position];
        }

        @Override
        public byte[] keyBytes() {
            return key();
        }

        @Override
        public int keyStart() {
            return 0;
        }

        @Override
        public int keyEnd() {
            return key().length;
        }

        @Override
        public byte[] value() {
            return array[position + ROW];
        }

        @Override
        public void seek(byte[] target) {
            position = step < 0
                    ? Math.min(high, positionAfter(array, target, true))
                    : Math.max(low, positionAfter(array, target, false)) - WIDTH;
        }
    }
}
