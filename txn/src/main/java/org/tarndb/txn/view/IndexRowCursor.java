package org.tarndb.txn.view;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;

/**
 * An index scan that returns rows. Merges a version's entries with those of the write set, skipping entries of
 * overwritten rows.
 */
final class IndexRowCursor implements RowCursor {
    private static final byte[] NONE = new byte[0];

    private final IndexEntries index;
    private final SortedStore rows;
    private final SortedStore changes;
    private final Cursor<byte[]> entries;
    private final Cursor<byte[]> ownEntries;
    private final int direction;
    private boolean hasEntry;
    private boolean hasOwn;
    private byte[] entryRowKey = NONE;
    /** The input positioned on the current entry. It is advanced by the next call to {@link #next}. */
    private Cursor<byte[]> current;

    private boolean atEntry;
    private boolean atOwn;
    private byte[] key = NONE;
    private byte[] row = NONE;

    /**
     * @param entries the version's index entries
     * @param ownEntries the index entries of the rows in {@code changes}
     */
    IndexRowCursor(
            IndexEntries index,
            SortedStore rows,
            SortedStore changes,
            Cursor<byte[]> entries,
            Cursor<byte[]> ownEntries,
            boolean descending) {
        this.index = index;
        this.rows = rows;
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
        if (atEntry) {
            current = entries;
            key = entryRowKey;
            row = requireRow(rows.get(key), key);
        } else if (atOwn) {
            current = ownEntries;
            key = index.rowKey(ownEntries);
            row = requireRow(changes.get(key), key);
        }
        return atEntry || atOwn;
    }

    private byte[] requireRow(byte @Nullable [] found, byte[] rowKey) {
        if (found == null) {
            throw new TarnException(
                            ErrorCode.INDEX_CORRUPTED,
                            "index \"" + index + "\" has an entry for a row that does not exist")
                    .withDetail("The row key is " + HexFormat.of().formatHex(rowKey) + ".")
                    .withHint("Run CHECK TABLE, then rebuild the index with REINDEX.");
        }
        return found;
    }

    /** Returns the index entry of the current row. */
    byte[] entry() {
        return current.key();
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public byte[] row() {
        return row;
    }
}
