package org.tarndb.txn.view;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;

/**
 * A transaction's row changes: for each table, a store from row key to the new row or {@link #DELETED}, and whether the
 * table was truncated before these changes. Immutable, so a savepoint only needs to keep a reference. The stores of a
 * large write set have runs.
 */
public final class WriteSet {
    /** The marker for a deleted row. Compared by reference. */
    public static final byte[] DELETED = SortedStore.NO_VALUE;

    public static final WriteSet EMPTY = new WriteSet(new TableWrites[0], 0);

    /** The overhead per entry: two array headers and a share of tree nodes that are two-thirds full. */
    private static final long ENTRY_BYTES = 64;

    /** @param base the data that replaces the table's committed data, or null */
    private record TableWrites(long tableId, @Nullable TableVersion base, SortedStore rows) {
        boolean isTruncated() {
            return base == TableVersion.empty();
        }
    }

    private final TableWrites[] tables;
    private final long writtenBytes;

    private WriteSet(TableWrites[] tables, long writtenBytes) {
        this.tables = tables;
        this.writtenBytes = writtenBytes;
    }

    public boolean isEmpty() {
        return tables.length == 0;
    }

    public int tableCount() {
        return tables.length;
    }

    /** Returns the table at a zero-based position. Tables are ordered by their first change. */
    public long tableId(int position) {
        return tables[position].tableId;
    }

    public SortedStore changes(int position) {
        return tables[position].rows;
    }

    private int positionOf(long tableId) {
        int position = 0;
        while (position < tables.length && tables[position].tableId != tableId) {
            position++;
        }
        return position;
    }

    /** Returns the changes to a table, or an empty store. */
    public SortedStore changesOf(long tableId) {
        int position = positionOf(tableId);
        return position < tables.length ? changes(position) : SortedStore.empty();
    }

    /** Returns whether the table was truncated or rewritten, in which case all of its rows are in the write set. */
    public boolean isTruncated(long tableId) {
        return ownBase(tableId) == TableVersion.empty();
    }

    /** Returns whether the table was truncated or {@linkplain #withBase replaced}, which hides its committed data. */
    public boolean hasOwnBase(long tableId) {
        return ownBase(tableId) != null;
    }

    private @Nullable TableVersion ownBase(long tableId) {
        int position = positionOf(tableId);
        return position < tables.length ? tables[position].base : null;
    }

    public boolean contains(long tableId) {
        return positionOf(tableId) < tables.length;
    }

    /** Returns the data to which a table's changes apply: none if the transaction created or truncated the table. */
    public TableVersion baseIn(DatabaseVersion version, long tableId) {
        TableVersion own = ownBase(tableId);
        return own != null ? own : Objects.requireNonNullElse(version.table(tableId), TableVersion.empty());
    }

    public boolean hasTruncations() {
        for (TableWrites table : tables) {
            if (table.isTruncated()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any changes have moved to runs. */
    public boolean isSpilled() {
        for (TableWrites table : tables) {
            if (table.rows.hasRuns()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of changed rows. */
    public long size() {
        long size = 0;
        for (TableWrites table : tables) {
            size += table.rows.size();
        }
        return size;
    }

    /** Returns the estimated heap size. */
    public long bytes() {
        long bytes = 0;
        for (TableWrites table : tables) {
            bytes += table.rows.heapBytes();
        }
        return bytes;
    }

    /** Estimates the heap size that this write set does not share with a later one. */
    public long bytesNotIn(WriteSet later) {
        long bytes = 0;
        for (TableWrites table : tables) {
            bytes += table.rows.bytesNotIn(later.changesOf(table.tableId));
        }
        return bytes;
    }

    /** Returns the cumulative size of all rows added by {@link #put}, including those overwritten or spilled since. */
    public long writtenBytes() {
        return writtenBytes;
    }

    /** Returns a copy with a table's changed rows replaced. */
    public WriteSet with(long tableId, SortedStore changed) {
        return with(tableId, ownBase(tableId), changed, 0);
    }

    /** Returns a copy that removes all rows of a table. */
    public WriteSet truncate(long tableId) {
        return withBase(tableId, TableVersion.empty());
    }

    /** Returns a copy in which a locked table has other data, such as a job's copy, and no changes. */
    public WriteSet withBase(long tableId, TableVersion base) {
        return with(tableId, base, SortedStore.empty(), 0);
    }

    /** Returns a copy with all truncations, but with the changed rows of only the selected table IDs. */
    public WriteSet retainRows(LongPredicate retained) {
        WriteSet result = EMPTY;
        for (TableWrites table : tables) {
            if (retained.test(table.tableId)) {
                result = result.with(table.tableId, table.base, table.rows, 0);
            } else if (table.isTruncated()) {
                result = result.truncate(table.tableId);
            }
        }
        return result;
    }

    private WriteSet with(long tableId, @Nullable TableVersion base, SortedStore rows, long addedBytes) {
        int position = positionOf(tableId);
        TableWrites[] copy = Arrays.copyOf(tables, Math.max(tables.length, position + 1));
        copy[position] = new TableWrites(tableId, base, rows);
        return new WriteSet(copy, writtenBytes + addedBytes);
    }

    /** Returns a copy with one row written or deleted. */
    public WriteSet put(long tableId, byte[] rowKey, byte[] rowOrDeleted) {
        return with(
                tableId,
                ownBase(tableId),
                changesOf(tableId).put(rowKey, rowOrDeleted),
                entryBytes(rowKey, rowOrDeleted));
    }

    private static long entryBytes(byte[] rowKey, byte[] row) {
        return ENTRY_BYTES + rowKey.length + row.length;
    }

    /** Starts a batch of writes to one table, which copies fewer tree nodes than repeated calls to {@link #put}. */
    public Editor edit(long tableId) {
        return new Editor(tableId);
    }

    /** A mutable copy of one table's changes. Not thread-safe. */
    public final class Editor {
        private final long tableId;
        private final StoreEditor rows;
        private long added;

        private Editor(long tableId) {
            this.tableId = tableId;
            this.rows = changesOf(tableId).edit();
        }

        public byte @Nullable [] get(byte[] rowKey) {
            return rows.get(rowKey);
        }

        public void put(byte[] rowKey, byte[] row) {
            added += entryBytes(rowKey, row);
            rows.put(rowKey, row);
        }

        public long addedBytes() {
            return added;
        }

        public WriteSet build() {
            return with(tableId, ownBase(tableId), rows.build(), added);
        }
    }
}
