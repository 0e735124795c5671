package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.store.AscendingLookup;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.index.EntryChange;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * Applies row changes to one table version and maintains its indexes: active indexes for all rows, and indexes being
 * built for rows up to the build cursor. Uniqueness is checked after all changes, so a transaction can move a unique
 * key between rows. Changes that have spilled are applied by {@link SpilledRows} instead.
 */
final class RowChangeApplier {
    private static final IndexUpdate[] NO_INDEXES = {};

    /** The mean number of rows for each replaced one, up to which the old rows are found by a scan. */
    private static final int MAX_DENSE_GAP = 16;

    private final TableDef table;
    private final TableVersion before;
    private final TableWrites changes;
    private final Set<Long> builtIndexIds;
    private final boolean checksUniqueness;
    private final @Nullable PrefetchedRows prefetched;
    /** Parallel to the table's indexes once a row affects any. An element is null until a row affects that index. */
    private @Nullable IndexUpdate[] indexes = NO_INDEXES;

    /** Created for the first row that has large values. */
    private LargeValueChanges.@Nullable Applied largeValues;

    /**
     * Creates an applier for one call of {@link #apply}.
     *
     * @param changes the new row or {@link WriteSet#DELETED}, by row key
     * @param builtIndexIds the indexes built by the same transaction, whose expressions may fail for a replaced row
     * @param prefetched the reads made in advance, or null
     */
    RowChangeApplier(
            TableDef table,
            TableVersion before,
            TableWrites changes,
            Set<Long> builtIndexIds,
            boolean checksUniqueness,
            @Nullable PrefetchedRows prefetched) {
        this.table = table;
        this.before = before;
        this.changes = changes;
        this.builtIndexIds = builtIndexIds;
        this.checksUniqueness = checksUniqueness;
        this.prefetched = prefetched;
    }

    /** Returns the table version with the changes applied. Throws UNIQUE_VIOLATION. */
    TableVersion apply() {
        // The first load of a table can adopt the tree of the write set.
        boolean adopts = changes.size() > 1 && before.rows().isEmpty();
        StoreEditor rows = (adopts ? changes.rows().detach() : before.rows()).edit();
        // The rows of a load usually lie above all existing keys, and then need no search.
        byte[] upperBound =
                changes.size() > ChangesPreparation.SMALL_ROWS ? before.rows().upperBound() : null;
        AscendingLookup scan = isDense() ? new AscendingLookup(before.rows().uncachedCursor(KeyRange.all())) : null;
        Cursor<byte[]> cursor = changes.cursor();
        for (int i = 0; cursor.next(); i++) {
            byte[] key = cursor.key();
            byte[] change = cursor.value();
            byte[] newRow = change == WriteSet.DELETED ? null : change;
            byte[] stored = newRow == null ? null : LargeValue.detachAll(newRow);
            byte[] oldRow = null;
            if (!adopts) {
                boolean isNew = upperBound != null && Keys.compare(key, upperBound) > 0;
                oldRow = rows.replace(key, isNew ? null : oldRow(cursor, i, scan), stored);
            } else if (stored != change) {
                rows.change(key, true, stored);
            }
            if (LargeValue.isReferencedBy(oldRow) || LargeValue.isReferencedBy(newRow)) {
                changeLargeValues(oldRow, newRow);
            }
            applyToIndexes(key, oldRow, newRow);
        }
        TableVersion after = before.withRows(rows.build());
        if (largeValues != null) {
            after = after.withLargeValues(largeValues.build());
        }
        for (IndexUpdate index : indexes) {
            after = index == null ? after : after.withIndex(index.finish());
        }
        return after;
    }

    /** Returns whether most blocks that the changes touch have several of them, so that a scan beats lookups. */
    private boolean isDense() {
        return changes.size() > ChangesPreparation.SMALL_ROWS
                && before.rows().hasRuns()
                && changes.maxReplacedRows() > before.rows().size() / MAX_DENSE_GAP;
    }

    /**
     * Returns the row that a change replaces, null if there is none, or {@link StoreEditor#UNKNOWN}. If nothing needs
     * the row's values, the result may be empty.
     */
    private byte @Nullable [] oldRow(Cursor<byte[]> change, int position, @Nullable AscendingLookup scan) {
        if (scan == null) {
            return prefetched == null ? StoreEditor.UNKNOWN : prefetched.oldRow(position);
        }
        if (table.entries().isEmpty() && before.largeValues() == LargeValues.NONE) {
            return scan.moveTo(change) ? SortedStore.NO_VALUE : null;
        }
        return scan.find(change);
    }

    private void applyToIndexes(byte[] key, byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        List<IndexEntries> all = table.entries();
        for (int i = 0; i < all.size(); i++) {
            IndexEntries index = all.get(i);
            boolean newlyBuilt = !builtIndexIds.isEmpty()
                    && builtIndexIds.contains(index.index().id());
            if (index.ignores(oldRow, newRow, newlyBuilt)) {
                continue;
            }
            indexes = indexes == NO_INDEXES ? new IndexUpdate[all.size()] : indexes;
            IndexUpdate started = indexes[i];
            IndexUpdate update = started == null ? new IndexUpdate(index) : started;
            indexes[i] = update;
            boolean covered = update.version.cursor().covers(key);
            LargeValues values = before.largeValues();
            boolean indexed = covered && !newlyBuilt;
            if (!index.isInverted()) {
                EntryChange change = EntryChange.of(index, values, key, oldRow, newRow, indexed, !checksUniqueness);
                if (change != null) {
                    update.apply(key, change, covered);
                }
            } else if (covered) {
                EntryChange.forEach(
                        index,
                        values,
                        key,
                        oldRow,
                        newRow,
                        indexed,
                        !checksUniqueness,
                        change -> update.apply(key, change, true));
            } else if (newRow != null && checksUniqueness) {
                // A follower's build may already cover the row, and could not reject it.
                KeyDictionary unused = index.keysForWrite(key, values.attach(index, newRow));
            }
        }
    }

    private void changeLargeValues(byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        if (largeValues == null) {
            largeValues = new LargeValueChanges.Applied(table, before.largeValues(), checksUniqueness);
        }
        largeValues.add(oldRow, newRow);
    }

    private record AddedKey(byte[] key, byte[] rowKey) {}

    /** The changes to one index. The old rows show which entries exist, so no run of the index is read. */
    private final class IndexUpdate {
        private final IndexEntries index;
        private final IndexVersion version;
        private final StoreEditor editor;
        private final @Nullable StoreEditor writtenKeys;
        private final List<AddedKey> uniqueKeys;

        /** The entries that a later change of another row may still have to vacate. */
        private final List<EntryChange> postponed;

        IndexUpdate(IndexEntries index) {
            IndexVersion found = before.index(index.index().id());
            if (found == null) {
                throw TarnException.internal(
                        "index " + index + " is in the catalog but not in the version of table " + table.name());
            }
            this.index = index;
            this.uniqueKeys = index.index().unique() ? new ArrayList<>() : List.of();
            this.postponed = index.endsWithRowKey() ? List.of() : new ArrayList<>();
            this.version = found;
            this.editor = found.entries().edit();
            this.writtenKeys = index.index().unique() && !found.isComplete()
                    ? found.writtenKeys().edit()
                    : null;
        }

        void apply(byte[] rowKey, EntryChange change, boolean covered) {
            byte[] removed = change.removedKey();
            byte[] written = change.writtenKey();
            if (covered && removed != null) {
                editor.delete(index.entryOf(removed, rowKey));
            }
            if (covered && written != null && !index.endsWithRowKey()) {
                postponed.add(change);
            } else if (covered && written != null) {
                editor.change(IndexEntries.join(written, rowKey), change.replaces(), change.value());
            }
            if (writtenKeys != null && removed != null) {
                writtenKeys.remove(IndexEntries.join(removed, rowKey));
            }
            if (written != null && !change.replaces() && index.mustBeUnique(written)) {
                uniqueKeys.add(new AddedKey(written, rowKey));
                if (writtenKeys != null) {
                    writtenKeys.insert(IndexEntries.join(written, rowKey), IndexEntries.NO_VALUE);
                }
            }
        }

        /** Checks the new keys against the index and against the keys written during its build. */
        IndexVersion finish() {
            for (int i = 0; i < postponed.size(); i++) {
                EntryChange change = postponed.get(i);
                editor.change(Objects.requireNonNull(change.writtenKey()), change.replaces(), change.value());
            }
            SortedStore entries = editor.build();
            SortedStore written = writtenKeys == null ? version.writtenKeys() : writtenKeys.build();
            if (checksUniqueness && !uniqueKeys.isEmpty()) {
                requireUnique(entries, written);
            }
            return version.withEntries(entries).withWrittenKeys(written);
        }

        private void requireUnique(SortedStore entries, SortedStore written) {
            for (int i = 0; i < uniqueKeys.size(); i++) {
                AddedKey added = uniqueKeys.get(i);
                byte[] holder = prefetched != null && prefetched.isUnused(version, added.key)
                        ? null
                        : DuplicateKeys.findDuplicate(entries, index, added.key, added.rowKey);
                if (holder == null && writtenKeys != null) {
                    holder = DuplicateKeys.findDuplicate(written, index, added.key, added.rowKey);
                }
                if (holder != null) {
                    throw DuplicateKeys.violation(index, added.key, holder);
                }
            }
        }
    }
}
