package org.tarndb.txn.view;

import java.util.Objects;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.store.DeadRanges;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.txn.view.WriteSetIndexes.ScanState;

/**
 * An index-only scan that merges a version's entries with those of the write set, skipping entries of overwritten rows.
 * {@link #key} returns the index entry and {@link #row} its included columns.
 */
final class EntryCursor implements RowCursor {
    private final IndexEntries index;
    private final ScanState state;
    private final SortedStore changes;
    private final SortedStore rows;
    private final WriteSetIndexes writeSetIndexes;
    private final Cursor<byte[]> entries;
    private final Cursor<byte[]> ownEntries;
    private final StoredEntries stored = new StoredEntries();
    private final int direction;
    private boolean hasEntry;
    private boolean hasOwn;
    private byte[] entryRowKey = {};
    /** The input positioned on the current entry. It is advanced by the next call to {@link #next}. */
    private Cursor<byte[]> current;

    private boolean atEntry;
    private boolean atOwn;

    /**
     * @param rows the version's rows
     * @param entries the version's index entries
     * @param ownEntries the index entries of the changed rows
     */
    EntryCursor(
            IndexEntries index,
            ScanState state,
            SortedStore rows,
            WriteSetIndexes writeSetIndexes,
            Cursor<byte[]> entries,
            Cursor<byte[]> ownEntries,
            boolean descending) {
        this.index = index;
        this.state = state;
        this.changes = state.changes();
        this.rows = rows;
        this.writeSetIndexes = writeSetIndexes;
        this.entries = entries;
        this.ownEntries = ownEntries;
        this.direction = descending ? -1 : 1;
        this.current = entries;
        this.hasEntry = nextEntry();
        this.hasOwn = ownEntries.next();
    }

    private boolean nextEntry() {
        return stored.advance()
                && (!stored.isDead()
                        || writeSetIndexes.deadRanges(index.index().id()).skip(stored, direction < 0));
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

    /** The version's entries, of which those of changed rows are dead. */
    private final class StoredEntries implements DeadRanges.Scan<ScanState> {
        @Override
        public boolean advance() {
            if (!entries.next()) {
                return false;
            }
            entryRowKey = index.rowKey(entries);
            return true;
        }

        @Override
        public boolean isDead() {
            return !changes.isEmpty() && changes.get(entryRowKey) != null;
        }

        @Override
        public byte[] key() {
            return entries.key();
        }

        @Override
        public void seek(byte[] target) {
            entries.seek(target);
        }

        @Override
        public ScanState state() {
            return state;
        }

        @Override
        public void verify(ScanState other, DeadRanges.Jump jump) {
            if (!changes.isNear(other.changes())) {
                jump.abandon();
                return;
            }
            jump.stopAtChange(other.stored(), state.stored(), Objects::nonNull);
            for (DiffCursor<byte[]> diff = changes.changesSince(other.changes()); diff.next(); ) {
                byte[] restored = diff.after() == null ? rows.get(diff.key()) : null; // As by a savepoint.
                byte[] key = restored == null ? null : index.keyIfComputable(restored);
                if (key != null) {
                    jump.stopAt(index.entryOf(key, diff.key()));
                }
            }
        }
    }
}
