package org.tarndb.txn.view;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;

/**
 * A transaction's row changes: the {@link TableWrites} of each table, and whether the table was truncated before these
 * changes. Immutable, so a savepoint only needs to keep a reference. The stores of a large write set have runs.
 */
public final class WriteSet {
    /** The marker for a deleted row. Compared by reference. */
    public static final byte[] DELETED = SortedStore.NO_VALUE;

    public static final WriteSet EMPTY = new WriteSet(new long[0], new TableWrites[0], 0, 0, 0);

    /** The overhead per entry: two array headers and a share of tree nodes that are two-thirds full. */
    private static final long ENTRY_BYTES = 64;

    /** Parallel to {@code tables}, and much faster to search. */
    private final long[] tableIds;

    private final TableWrites[] tables;

    private final int truncations;
    private final long heapBytes;
    private final long writtenBytes;

    private WriteSet(long[] tableIds, TableWrites[] tables, int truncations, long heapBytes, long writtenBytes) {
        this.tableIds = tableIds;
        this.tables = tables;

        this.truncations = truncations;
        this.heapBytes = heapBytes;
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
        return tableIds[position];
    }

    public SortedStore changes(int position) {
        return tables[position].rows();
    }

    public TableWrites writes(int position) {
        return tables[position];
    }

    /** Returns the changes to a table, which may be empty. Unlike {@link #changesOf}, this never builds a store. */
    public TableWrites writesOf(long tableId) {
        int position = positionOf(tableId);
        return position < tables.length ? tables[position] : TableWrites.NONE;
    }

    /** Returns a table's position, or the number of tables. Searches the newest first, as a load writes to those. */
    private int positionOf(long tableId) {
        for (int position = tableIds.length - 1; position >= 0; position--) {
            if (tableIds[position] == tableId) {
                return position;
            }
        }
        return tableIds.length;
    }

    /** Returns the number of rows inserted into a table, minus the number deleted. */
    public long addedRows(long tableId) {
        return writesOf(tableId).addedRows;
    }

    /**
     * Returns whether a table can adopt its changes without reading them: {@link #addedRows} is exact, and no old
     * or new row has large values.
     */
    public boolean isAdoptable(long tableId) {
        return writesOf(tableId).isAdoptable;
    }

    /** Returns the changes to a table, or an empty store. */
    public SortedStore changesOf(long tableId) {
        return writesOf(tableId).rows();
    }

    /** Returns whether the table was truncated or rewritten, in which case all of its rows are in the write set. */
    public boolean isTruncated(long tableId) {
        return writesOf(tableId).isTruncated();
    }

    /** Returns whether the table was truncated or {@linkplain #withBase replaced}, which hides its committed data. */
    public boolean hasOwnBase(long tableId) {
        return ownBase(tableId) != null;
    }

    private @Nullable TableVersion ownBase(long tableId) {
        return writesOf(tableId).base;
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
        return truncations > 0;
    }

    /** Returns whether any changes have moved to runs. */
    public boolean isSpilled() {
        for (TableWrites table : tables) {
            if (table.hasRuns()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of changed rows. */
    public long size() {
        long size = 0;
        for (TableWrites table : tables) {
            size += table.size();
        }
        return size;
    }

    /** Returns the estimated heap size. It includes spilled changes until {@link #measured} is called. */
    public long bytes() {
        return heapBytes;
    }

    /** Returns an equal write set whose size reflects the changes that have spilled. */
    public WriteSet measured() {
        WriteSet result = this;
        for (int i = 0; i < tables.length; i++) {
            TableWrites table = tables[i];
            if (table.hasRuns() && table.rows().heapBytes() != table.heapBytes) {
                result = result.with(
                        tableIds[i], new TableWrites(table.base, table.rows(), table.addedRows, table.isAdoptable), 0);
            }
        }
        return result;
    }

    /** Estimates the heap size that this write set does not share with a later one. */
    public long bytesNotIn(WriteSet later) {
        long bytes = 0;
        for (int i = 0; i < tables.length; i++) {
            if (i >= later.tables.length || tables[i] != later.tables[i]) {
                bytes += changes(i).bytesNotIn(later.changesOf(tableId(i)));
            }
        }
        return bytes;
    }

    /**
     * Estimates the bytes that the commit of these rows has added to memtables between two versions.
     * Index entries can be far larger than the rows, especially deleted ones.
     */
    public long appliedBytes(DatabaseVersion before, DatabaseVersion after) {
        long indexBytes = 0;
        for (int i = 0; i < tableCount(); i++) {
            TableVersion older = before.table(tableId(i));
            TableVersion newer = after.table(tableId(i));
            indexBytes += older == null || newer == null ? 0 : newer.indexGrowthBytes(older);
        }
        ChangeStreams streams = after.catalog().streams();
        long logBytes = streams.hasLog()
                ? growthBytes(before, after, streams.logId()) + growthBytes(before, after, streams.secondLogId())
                : 0;
        return Math.max(writtenBytes, indexBytes) + logBytes;
    }

    private static long growthBytes(DatabaseVersion before, DatabaseVersion after, long tableId) {
        TableVersion older = before.table(tableId);
        TableVersion newer = after.table(tableId);
        return older == null || newer == null || older == newer
                ? 0
                : Math.max(0, newer.rows().heapBytes() - older.rows().heapBytes());
    }

    /** Returns the cumulative size of all rows that have been written, including those overwritten or spilled since. */
    public long writtenBytes() {
        return writtenBytes;
    }

    /** Returns a copy with a table's changed rows replaced. */
    public WriteSet with(long tableId, SortedStore changed) {
        return with(tableId, new TableWrites(ownBase(tableId), changed, addedRows(tableId), false), 0);
    }

    /** Behaves like {@link #with(long, SortedStore)} for changes that are {@linkplain #isAdoptable adoptable}. */
    public WriteSet withAdoptable(long tableId, SortedStore changed, long addedRows) {
        return with(tableId, new TableWrites(ownBase(tableId), changed, addedRows, true), 0);
    }

    /** Returns a copy that removes all rows of a table. */
    public WriteSet truncate(long tableId) {
        return withBase(tableId, TableVersion.empty());
    }

    /** Returns a copy in which a locked table has other data, such as a job's copy, and no changes. */
    public WriteSet withBase(long tableId, TableVersion base) {
        return with(tableId, new TableWrites(base, SortedStore.empty(), 0, true), 0);
    }

    /** Returns a copy with all truncations, but with the changed rows of only the selected table IDs. */
    public WriteSet retainRows(LongPredicate retained) {
        WriteSet result = EMPTY;
        for (int i = 0; i < tables.length; i++) {
            if (retained.test(tableIds[i])) {
                result = result.with(tableIds[i], tables[i], 0);
            } else if (tables[i].isTruncated()) {
                result = result.truncate(tableIds[i]);
            }
        }
        return result;
    }

    /**
     * Returns a copy with a row or {@link #DELETED} written, or null if the table has so many changes that the caller must
     * {@link #edit} them.
     *
     * @param oldRow the row that the transaction saw under the locked key, or null
     * @param definition the table's definition, or null if the committed row may differ from {@code oldRow}
     */
    public @Nullable WriteSet put(
            long tableId, byte[] rowKey, byte @Nullable [] oldRow, byte[] row, @Nullable TableDef definition) {
        TableWrites changed = writesOf(tableId).with(rowKey, oldRow, row, definition);
        return changed == null ? null : with(tableId, changed, ENTRY_BYTES + rowKey.length + row.length);
    }

    private WriteSet with(long tableId, TableWrites changed, long addedBytes) {
        int position = positionOf(tableId);
        boolean isNew = position == tables.length;
        long[] ids = tableIds;
        if (isNew) {
            ids = Arrays.copyOf(ids, position + 1);
            ids[position] = tableId;
        }
        TableWrites[] copy = Arrays.copyOf(tables, ids.length);
        copy[position] = changed;
        TableWrites old = isNew ? TableWrites.NONE : tables[position];
        TableVersion empty = TableVersion.empty();
        return new WriteSet(
                ids,
                copy,
                truncations + (changed.base == empty ? 1 : 0) - (old.base == empty ? 1 : 0),
                heapBytes + changed.heapBytes - old.heapBytes,
                writtenBytes + addedBytes);
    }

    /** Starts a batch of writes to one table. */
    public Editor edit(long tableId) {
        return new Editor(tableId);
    }

    /**
     * A mutable copy of one table's changes. After {@link #streamTo}, methods can throw DISK_FULL or IO_ERROR, and then
     * {@link #build} throws that error again. Not thread-safe.
     */
    public final class Editor implements AutoCloseable {
        private final long tableId;
        private SortedStore rows;
        /** Null until the second write, because most statements write one row. */
        private @Nullable StoreEditor batch;
        /** An upper bound of the keys in a batch. Rows usually arrive in ascending order, and then need no search. */
        private byte @Nullable [] upperBound;

        /** Receives the rows in place of the batch, until one at or below the upper bound is read or written. */
        private @Nullable StoreLoader stream;

        private boolean isSequential = true;
        private long streamedBytes;
        private long maxHeapBytes;
        private long addedBytes;
        private long addedRows;
        private boolean isAdoptable;

        private Editor(long tableId) {
            this.tableId = tableId;
            this.rows = changesOf(tableId);
            this.addedRows = addedRows(tableId);
            this.isAdoptable = isAdoptable(tableId);
        }

        public long tableId() {
            return tableId;
        }

        public byte @Nullable [] get(byte[] rowKey) {
            if (batch == null) {
                return rows.get(rowKey);
            }
            return isAboveAll(rowKey) ? null : endSequence().get(rowKey);
        }

        private boolean isAboveAll(byte[] rowKey) {
            return upperBound == null || Keys.compare(rowKey, upperBound) > 0;
        }

        /** Returns whether the rows have only been appended, apart from the first. */
        public boolean isSequential() {
            return isSequential;
        }

        /** Lets a new editor append its rows directly to runs, for as long as it {@link #isSequential}. */
        public void streamTo(StoreSpace changeSpace) {
            startBatch();
            stream = changeSpace.loader(0);
        }

        private void startBatch() {
            batch = rows.edit();
            upperBound = rows.upperBound();
        }

        /** Returns the batch, which then has all rows. */
        private StoreEditor endSequence() {
            isSequential = false;
            if (stream != null) {
                batch = stream.buildOver(rows).edit();
                close();
            }
            return Objects.requireNonNull(batch);
        }

        /**
         * Writes a row or {@link #DELETED}.
         *
         * @param oldRow the row that the transaction saw under the locked key, or null
         */
        public Editor put(byte[] rowKey, byte @Nullable [] oldRow, byte[] row) {
            if (batch == null && addedBytes > 0) {
                startBatch();
            }
            if (batch == null) {
                rows = rows.put(rowKey, row);
            } else if (!isAboveAll(rowKey)) {
                endSequence().put(rowKey, row);
            } else if (stream == null) {
                batch.insert(rowKey, row);
                upperBound = rowKey;
            } else {
                stream.add(rowKey, row);
                upperBound = rowKey;
                streamedBytes += ENTRY_BYTES + rowKey.length + row.length;
            }
            addedBytes += ENTRY_BYTES + rowKey.length + row.length;
            addedRows += TableWrites.addedRows(oldRow, row);
            isAdoptable &= TableWrites.isAdoptable(oldRow, row);
            return this;
        }

        /** Returns the size at which the owner intends to end the batch, or 0 if it has not set one. */
        public long maxHeapBytes() {
            return maxHeapBytes;
        }

        public void setMaxHeapBytes(long bytes) {
            maxHeapBytes = bytes;
        }

        /** Returns the size of the rows that the editor has added to the heap. */
        public long heapBytes() {
            return addedBytes - streamedBytes;
        }

        /** Returns the number of rows that are on their way to runs. Thread-safe; the value may be stale. */
        public long streamedRows() {
            StoreLoader current = stream;
            return current == null ? 0 : current.size();
        }

        /** Returns the write set with the edited rows. */
        public WriteSet build() {
            SortedStore edited = batch == null ? rows : endSequence().build();
            return with(tableId, new TableWrites(ownBase(tableId), edited, addedRows, isAdoptable), addedBytes);
        }

        /** Deletes the files of an editor that is discarded instead of built. */
        @Override
        public void close() {
            if (stream != null) {
                stream.close();
                stream = null;
            }
        }
    }
}
