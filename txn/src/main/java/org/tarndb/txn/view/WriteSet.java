package org.tarndb.txn.view;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeEditor;

/**
 * A transaction's row changes: for each table, a tree from row key to the new row or {@link #DELETED}. Immutable, so a
 * savepoint only needs to keep a reference.
 */
public final class WriteSet {
    /** The tombstone for a deleted row. Compared by reference. */
    public static final byte[] DELETED = new byte[0];

    public static final WriteSet EMPTY = new WriteSet(new long[0], newArray(0), 0, 0);

    /** The overhead per entry: two array headers and a share of tree nodes that are two-thirds full. */
    private static final long ENTRY_BYTES = 2 * 16 + 40;

    private final long[] tableIds;
    private final Tree<byte[]>[] changes;
    private final long bytes;
    private final long writtenBytes;

    private WriteSet(long[] tableIds, Tree<byte[]>[] changes, long bytes, long writtenBytes) {
        this.tableIds = tableIds;
        this.changes = changes;
        this.bytes = bytes;
        this.writtenBytes = writtenBytes;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Tree<byte[]>[] newArray(int length) {
        return new Tree[length];
    }

    public boolean isEmpty() {
        return tableIds.length == 0;
    }

    public int tableCount() {
        return tableIds.length;
    }

    /** Returns the table at a zero-based position. Tables are ordered by their first change. */
    public long tableId(int position) {
        return tableIds[position];
    }

    public Tree<byte[]> changes(int position) {
        return changes[position];
    }

    /** Returns the changes to a table, or an empty tree. */
    public Tree<byte[]> changesOf(long tableId) {
        for (int i = 0; i < tableIds.length; i++) {
            if (tableIds[i] == tableId) {
                return changes[i];
            }
        }
        return Tree.empty();
    }

    /** Returns the number of changed rows. */
    public long size() {
        long size = 0;
        for (Tree<byte[]> tree : changes) {
            size += tree.size();
        }
        return size;
    }

    /** Returns the estimated heap size of the rows added by {@link #put}. */
    public long bytes() {
        return bytes;
    }

    /** Returns the cumulative size of all rows added by {@link #put}, including those overwritten since. */
    public long writtenBytes() {
        return writtenBytes;
    }

    /** Returns a copy with a table's changes replaced. The size estimates are not updated. */
    public WriteSet with(long tableId, Tree<byte[]> changed) {
        return with(tableId, changed, bytes, writtenBytes);
    }

    private WriteSet with(long tableId, Tree<byte[]> changed, long newBytes, long newWrittenBytes) {
        for (int i = 0; i < tableIds.length; i++) {
            if (tableIds[i] == tableId) {
                Tree<byte[]>[] copy = changes.clone();
                copy[i] = changed;
                return new WriteSet(tableIds, copy, newBytes, newWrittenBytes);
            }
        }
        long[] ids = Arrays.copyOf(tableIds, tableIds.length + 1);
        ids[tableIds.length] = tableId;
        Tree<byte[]>[] copy = Arrays.copyOf(changes, changes.length + 1);
        copy[changes.length] = changed;
        return new WriteSet(ids, copy, newBytes, newWrittenBytes);
    }

    /** Returns a copy with one row written or deleted. */
    public WriteSet put(long tableId, byte[] rowKey, byte[] rowOrDeleted) {
        Tree<byte[]> before = changesOf(tableId);
        long added = entryBytes(rowKey, rowOrDeleted);
        long freed = entryBytes(rowKey, before.get(rowKey));
        return with(tableId, before.put(rowKey, rowOrDeleted), bytes + added - freed, writtenBytes + added);
    }

    private static long entryBytes(byte[] rowKey, byte @Nullable [] row) {
        return row == null ? 0 : ENTRY_BYTES + rowKey.length + row.length;
    }

    /** Starts a batch of writes to one table, which copies fewer tree nodes than repeated calls to {@link #put}. */
    public Editor edit(long tableId) {
        return new Editor(tableId);
    }

    /** A mutable copy of one table's changes. Not thread-safe. */
    public final class Editor {
        private final long tableId;
        private final TreeEditor<byte[]> rows;
        private long added;
        private long freed;

        private Editor(long tableId) {
            this.tableId = tableId;
            this.rows = changesOf(tableId).edit();
        }

        public byte @Nullable [] get(byte[] rowKey) {
            return rows.get(rowKey);
        }

        public void put(byte[] rowKey, byte[] row) {
            added += entryBytes(rowKey, row);
            freed += entryBytes(rowKey, rows.put(rowKey, row));
        }

        public long addedBytes() {
            return added;
        }

        public WriteSet build() {
            return with(tableId, rows.build(), bytes + added - freed, writtenBytes + added);
        }
    }
}
