package org.tarndb.txn.view;

import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;

/**
 * An index-only scan that merges a version's entries with those of the write set, skipping entries of overwritten rows.
 * {@link #key} returns the index entry and {@link #row} its included columns.
 */
final class EntryCursor implements RowCursor {
    private final IndexEntries index;
    private final SortedStore changes;
    private final Cursor<byte[]> entries;
    private final Cursor<byte[]> ownEntries;
    private final int direction;
    private boolean hasEntry;
    private boolean hasOwn;
    private byte[] entryRowKey = {};
    /** The input positioned on the current entry. It is advanced by the next call to {@link #next}. */
    private Cursor<byte[]> current;

    private boolean atEntry;
    private boolean atOwn;

    /**
     * @param entries the version's index entries
     * @param ownEntries the index entries of the rows in {@code changes}
     */
    EntryCursor(
            IndexEntries index,
            SortedStore changes,
            Cursor<byte[]> entries,
            Cursor<byte[]> ownEntries,
            boolean descending) {
        this.index = index;
        this.changes = changes;
        this.entries = entries;
        this.ownEntries = ownEntries;
        this.direction = descending ? -1 : 1;
        this.current = entries;
        this.hasEntry = nextEntry();
        this.hasOwn = ownEntries.next();
    }

    private boolean nextEntry() {
        while (entries.next()) {
            entryRowKey = index.rowKey(entries);
            if (changes.isEmpty() || changes.get(entryRowKey) == null) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean next() {
        if (atEntry) {
            hasEntry = nextEntry();
        } else if (atOwn) {
            hasOwn = ownEntries.next();
        }
        atEntry = hasEntry && (!hasOwn || direction * entries.compareKey(ownEntries) < 0);
        atOwn = !atEntry && hasOwn;
        current = atEntry ? entries : ownEntries;
        return atEntry || atOwn;
    }

    /** Returns whether the current entry belongs to a row of the write set. */
    boolean isOwn() {
        return atOwn;
    }

    byte[] rowKey() {
        return atOwn ? index.rowKey(ownEntries) : entryRowKey;
    }

    @Override
    public byte[] key() {
        return current.key();
    }

    @Override
    public byte[] row() {
        return current.value();
    }
}
