package org.tarndb.txn.commit;

import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeEditor;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.view.WriteSet;

/**
 * Applies row changes to one table version and maintains its indexes: active indexes for all rows, and indexes being
 * built for rows up to the build cursor. Entries are removed before any are added, so a transaction can move a unique
 * key between rows.
 */
final class RowChangeApplier {
    private final TableDef table;
    private final TableVersion before;
    private final Tree<byte[]> changes;
    private final Set<Long> builtIndexIds;
    private final @Nullable KeyGuard guard;
    private final @Nullable PrefetchedRows prefetched;
    private final byte[][] keys;
    private final byte[] @Nullable [] oldRows;
    private final byte[] @Nullable [] newRows;

    private RowChangeApplier(
            TableDef table,
            TableVersion before,
            Tree<byte[]> changes,
            Set<Long> builtIndexIds,
            @Nullable KeyGuard guard,
            @Nullable PrefetchedRows prefetched) {
        this.table = table;
        this.before = before;
        this.changes = changes;
        this.builtIndexIds = builtIndexIds;
        this.guard = guard;
        this.prefetched = prefetched;
        int count = Math.toIntExact(changes.size());
        this.keys = new byte[count][];
        this.oldRows = new byte[count][];
        this.newRows = new byte[count][];
    }

    /**
     * Returns the table version with the changes applied.
     *
     * @param changes the new row or {@link WriteSet#DELETED}, by row key
     * @param builtIndexIds the indexes built by the same transaction, whose expressions may fail for a replaced row
     * @param guard null to skip all uniqueness checks
     * @param prefetched the reads made in advance, or null
     * @throws TarnException UNIQUE_VIOLATION
     */
    static TableVersion apply(
            TableDef table,
            TableVersion before,
            Tree<byte[]> changes,
            Set<Long> builtIndexIds,
            @Nullable KeyGuard guard,
            @Nullable PrefetchedRows prefetched) {
        RowChangeApplier applier = new RowChangeApplier(table, before, changes, builtIndexIds, guard, prefetched);
        TableVersion after = before.withRows(applier.applyToRows());
        for (IndexEntries index : table.entries()) {
            after = after.withIndex(applier.applyToIndex(index));
        }
        return after;
    }

    private SortedStore applyToRows() {
        Cursor<byte[]> cursor = changes.cursor(KeyRange.all());
        if (keys.length > 1
                && before.rows().isEmpty()) { // The first load of a table can adopt the tree of the write set.
            TreeEditor<byte[]> loaded = changes.edit();
            for (int i = 0; cursor.next(); i++) {
                boolean deleted = cursor.value() == WriteSet.DELETED;
                record(i, cursor.key(), null, deleted ? null : cursor.value());
                if (deleted) {
                    loaded.remove(keys[i]);
                }
            }
            return SortedStore.of(loaded.build());
        }
        StoreEditor rows = before.rows().edit();
        for (int i = 0; cursor.next(); i++) {
            byte[] key = cursor.key();
            if (prefetched != null) {
                byte[] row = cursor.value() == WriteSet.DELETED ? null : cursor.value();
                record(i, key, prefetched.oldRow(i), row);
                rows.change(key, oldRows[i] != null, row);
            } else if (cursor.value() == WriteSet.DELETED) {
                record(i, key, rows.remove(key), null);
            } else {
                record(i, key, rows.put(key, cursor.value()), cursor.value());
            }
        }
        return rows.build();
    }

    private void record(int i, byte[] key, byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        keys[i] = key;
        oldRows[i] = oldRow;
        newRows[i] = newRow;
    }

    private IndexVersion applyToIndex(IndexEntries index) {
        IndexVersion version = before.index(index.index().id());
        if (version == null) {
            throw TarnException.internal(
                    "index " + index + " is in the catalog but not in the version of table " + table.name());
        }
        byte[][] added = new byte[keys.length][];
        SortedStore entries = edit(index, version, added);
        if (guard != null && index.index().unique()) {
            checkUnique(index, version, entries, added, guard);
        }
        return version.withEntries(entries);
    }

    /** Returns the updated entries, and stores in {@code added} the new index key of each row whose key changed. */
    private SortedStore edit(IndexEntries index, IndexVersion version, byte[][] added) {

        boolean newlyBuilt = builtIndexIds.contains(index.index().id());
        // The old row tells which entries exist, so the index is updated without reading its runs.
        StoreEditor editor = version.entries().edit();
        for (int i = 0; i < keys.length; i++) {
            boolean covered = version.cursor().covers(keys[i]);
            byte[] oldRow = oldRows[i];
            byte[] newRow = newRows[i];
            byte[] oldKey =
                    oldRow == null ? null : covered && !newlyBuilt ? index.key(oldRow) : index.keyIfComputable(oldRow);
            byte[] newKey = newRow == null ? null : index.keyForWrite(keys[i], newRow);
            boolean sameKey = Arrays.equals(oldKey, newKey);
            if (sameKey && (oldRow == null || newRow == null || index.haveSameValue(oldRow, newRow))) {
                continue;
            }
            if (sameKey && newRow != null) { // Only included columns changed.
                if (newKey != null && covered) {
                    editor.replace(IndexEntries.join(newKey, keys[i]), index.value(newRow));
                }
                continue;
            }
            added[i] = newKey;
            if (oldKey != null && covered) {
                editor.delete(IndexEntries.join(oldKey, keys[i]));
            }
        }
        for (int i = 0; i < keys.length; i++) {
            byte[] newRow = newRows[i];
            if (added[i] != null && newRow != null && version.cursor().covers(keys[i])) {
                editor.insert(IndexEntries.join(added[i], keys[i]), index.value(newRow));
            }
        }
        return editor.build();
    }

    /** Checks the new keys against the index and, during a build, against prepared rows beyond the cursor. */
    private void checkUnique(
            IndexEntries index, IndexVersion version, SortedStore entries, byte[][] added, KeyGuard guard) {
        for (int i = 0; i < keys.length; i++) {
            if (added[i] == null || !index.mustBeUnique(added[i])) {
                continue;
            }
            byte[] holder = prefetched != null && prefetched.isUnused(version, added[i])
                    ? null
                    : DuplicateKeys.findDuplicate(entries, index, added[i], keys[i]);
            if (holder != null) {
                throw DuplicateKeys.uniqueViolation(table, index, added[i], holder);
            }
            if (!version.isComplete()) {
                guard.check(table, index, added[i], keys[i], changes);
            }
        }
    }
}
