package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.store.AscendingLookup;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.index.EntryChange;
import org.tarndb.txn.index.EntryChangeSorter;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * The spilled changes to one table, converted to layers of runs for the rows, their large values and each index. The
 * changed rows are locked, so the layers apply to any later version that has the same indexes and build cursors. Not
 * thread-safe.
 */
final class SpilledRows {
    /** The maximum number of concurrently changed rows whose unique keys are checked under the latch. */
    private static final long LATCHED_CHECKS = 64;

    /** The number of times that a build may outdate an index layer before the commit restarts that build. */
    private static final int MAX_ATTEMPTS = 3;

    /** An estimate between the length of a word and the one byte that each trigram adds. */
    private static final int ROW_BYTES_PER_KEY = 4;

    private record IndexLayer(BuildCursor cursor, UnaryOperator<SortedStore> changes, int attempts) {}

    private final long tableId;
    private final WriteSet writeSet;
    private final SortedStore changes;
    private final Set<Long> builtIndexIds;
    private final boolean checksUniqueness;
    private final SortSpace sorts;
    private final Runnable cancellationCheck;
    private final Map<Long, IndexLayer> indexLayers = new HashMap<>();
    private final Map<Long, UnaryOperator<SortedStore>> writtenKeyLayers = new HashMap<>();
    private final Map<Long, IndexEntries> definitions = new HashMap<>();
    private @Nullable UnaryOperator<SortedStore> rowLayer;
    private UnaryOperator<LargeValues> valueLayers = UnaryOperator.identity();

    /** The rows whose unique keys are known not to conflict with the changes. */
    private SortedStore checkedRows = SortedStore.empty();

    SpilledRows(
            long tableId,
            WriteSet writeSet,
            Set<Long> builtIndexIds,
            boolean checksUniqueness,
            SortSpace sorts,
            Runnable cancellationCheck) {
        this.builtIndexIds = builtIndexIds;
        this.tableId = tableId;
        this.writeSet = writeSet;
        this.changes = writeSet.changesOf(tableId);
        this.checksUniqueness = checksUniqueness;
        this.sorts = sorts;
        this.cancellationCheck = cancellationCheck;
    }

    /** Estimates the number of entries that the changes to a table write to its inverted indexes. */
    private static long invertedEntries(TableDef table, @Nullable TableVersion before, SortedStore changes) {
        long entries = 0;
        for (int i = 0; i < table.entries().size(); i++) {
            IndexEntries index = table.entries().get(i);
            if (index.isInverted()) {
                IndexVersion stored =
                        before == null ? null : before.index(index.index().id());
                long perRow = before == null || stored == null
                        ? 0
                        : stored.entries().size() / Math.max(1, before.rows().size());
                entries += Math.max(changes.size() * perRow, changes.heapBytes() / ROW_BYTES_PER_KEY);
            }
        }
        return entries;
    }

    /** Returns whether changes on the heap need {@link #spillForIndexes}. */
    static boolean mayHaveLargeEntries(TableDef table, TableWrites writes) {
        return (writes.size() > ChangesPreparation.SMALL_ROWS || table.hasInvertedIndex()) && !writes.hasRuns();
    }

    /**
     * Spills changes that fit on the heap if their index entries would not. Returns the estimated number of entries
     * that the changes on the heap write to inverted indexes.
     */
    static long spillForIndexes(
            TableDef table,
            @Nullable TableVersion before,
            TableWrites writes,
            SortSpace sorts,
            Runnable cancellationCheck) {
        SortedStore changes = writes.rows();
        long replacedRows = writes.maxReplacedRows();
        long entries = invertedEntries(table, before, changes);
        long bytes = entries * Changes.INDEX_ENTRY_BYTES;
        if (before != null) {
            for (IndexVersion index : before.indexes()) {
                // A deletion holds only the row key, but its tombstones repeat the index keys.
                long removed = replacedRows
                        * index.entries().size()
                        / Math.max(1, before.rows().size());
                bytes += Math.max(0, removed * index.entries().meanRunEntryBytes() - changes.heapBytes());
            }
        }
        if (bytes > 2 * sorts.spillBytes()) {
            sorts.stores().space(table).forChanges().spill(changes, cancellationCheck);
        }
        return changes.hasRuns() ? 0 : entries;
    }

    /**
     * Writes the layers that a version needs, and applies them. Must run outside the commit latch.
     *
     * @param version a version that has the transaction's catalog changes and truncations
     * @throws TarnException UNIQUE_VIOLATION, SQLSTATE class 22, DISK_FULL or IO_ERROR
     */
    DatabaseVersion prepare(DatabaseVersion version) {
        TableDef table = tableIn(version);
        TableVersion before = Objects.requireNonNull(version.table(tableId));
        if (rowLayer == null) {
            rowLayer = adoptRows(table, before.rows());
            checkedRows = before.rows();
            skipUnchangedIndexes(table, before);
        }
        for (IndexEntries index : table.entries()) {
            IndexVersion entries = indexIn(before, index);
            if (index.index().unique() && !entries.isComplete() && !writtenKeyLayers.containsKey(entries.indexId())) {
                writtenKeyLayers.put(entries.indexId(), writeWrittenKeys(index, before));
            }
            if (applyTo(entries) == null) {
                IndexLayer outdated = indexLayers.get(entries.indexId());
                indexLayers.put(
                        entries.indexId(),
                        new IndexLayer(
                                entries.cursor(),
                                writeIndex(index, before),
                                outdated == null ? 1 : outdated.attempts + 1));
            }
        }
        return Objects.requireNonNull(applyTo(version, false));
    }

    /**
     * Applies the layers, or returns null if {@link #prepare} must run again.
     *
     * @param bounded whether to return null rather than check many concurrent changes
     */
    @Nullable
    DatabaseVersion applyTo(DatabaseVersion version, boolean bounded) {
        TableDef table = tableIn(version);
        TableVersion before = Objects.requireNonNull(version.table(tableId));
        TableVersion after = before.withRows(Objects.requireNonNull(rowLayer).apply(before.rows()))
                .withLargeValues(valueLayers.apply(before.largeValues()));
        for (IndexVersion index : before.indexes()) {
            IndexVersion changed = applyTo(index);
            if (changed == null) {
                return null;
            }
            UnaryOperator<SortedStore> written = index.isComplete() ? null : writtenKeyLayers.get(index.indexId());
            after = after.withIndex(
                    written == null ? changed : changed.withWrittenKeys(written.apply(index.writtenKeys())));
        }
        return checkConcurrentRows(table, before, after, bounded) ? version.withTable(tableId, after) : null;
    }

    private @Nullable IndexVersion applyTo(IndexVersion index) {
        IndexLayer layer = indexLayers.get(index.indexId());
        if (layer != null && layer.cursor == index.cursor()) {
            return index.withEntries(layer.changes.apply(index.entries()));
        }
        return layer != null && layer.attempts >= MAX_ATTEMPTS && !index.isComplete()
                ? IndexVersion.startBuild(index.indexId())
                : null;
    }

    private TableDef tableIn(DatabaseVersion version) {
        TableDef table = version.catalog().table(tableId);
        if (table == null) {
            throw ChangeApplier.tableDroppedError();
        }
        for (IndexEntries index : table.entries()) {
            IndexEntries earlier = definitions.put(index.index().id(), index);
            if (earlier != null && !earlier.hasSameKeys(index)) {
                indexLayers.remove(index.index().id());
            }
        }
        return table;
    }

    private static IndexVersion indexIn(TableVersion table, IndexEntries index) {
        return Objects.requireNonNull(table.index(index.index().id()));
    }

    /** Returns a reader for the rows that the changes replace. */
    private AscendingLookup oldRows(SortedStore before) {
        boolean onlyInserts = writeSet.isAdoptable(tableId) && writeSet.addedRows(tableId) == changes.size();
        return new AscendingLookup((onlyInserts ? SortedStore.empty() : before).cursor(KeyRange.all()));
    }

    /** Returns the runs of the changes as a layer. Only rows that carry new large values have to be written again. */
    private UnaryOperator<SortedStore> adoptRows(TableDef table, SortedStore before) {
        if (writeSet.isAdoptable(tableId)) {
            return changes.asLayer(writeSet.addedRows(tableId));
        }
        AscendingLookup oldRows = oldRows(before);
        long addedRows = 0;
        boolean carriesValues = false;
        try (LargeValueChanges.Spilled values =
                new LargeValueChanges.Spilled(table, checksUniqueness, sorts, cancellationCheck)) {
            for (Cursor<byte[]> rows = changes.uncachedCursor(KeyRange.all()); rows.next(); ) {
                cancellationCheck.run();
                byte[] row = rows.value();
                byte[] oldRow = oldRows.find(rows);
                addedRows += (row == WriteSet.DELETED ? 0 : 1) - (oldRow == null ? 0 : 1);
                carriesValues = carriesValues || LargeValue.detachAll(row) != row;
                values.add(oldRow, row);
            }
            valueLayers = values.buildLayers();
        }
        SortedStore rows = carriesValues
                ? sorts.stores().changeSpace(table).copy(changes, LargeValue::detachAll, cancellationCheck)
                : changes;
        return rows.asLayer(addedRows);
    }

    /** Finds, in at most one pass, the complete indexes that no row affects. */
    private void skipUnchangedIndexes(TableDef table, TableVersion before) {
        List<IndexEntries> unchanged = new ArrayList<>(table.entries());
        unchanged.removeIf(index -> !indexIn(before, index).isComplete());
        AscendingLookup oldRows = oldRows(before.rows());
        for (Cursor<byte[]> rows = changes.uncachedCursor(KeyRange.all()); !unchanged.isEmpty() && rows.next(); ) {
            cancellationCheck.run();
            byte[] oldRow = oldRows.find(rows);
            byte[] row = rows.value() == WriteSet.DELETED ? null : rows.value();
            unchanged.removeIf(index -> !ignores(index, oldRow, row));
        }
        for (IndexEntries index : unchanged) {
            indexLayers.put(index.index().id(), new IndexLayer(BuildCursor.END, UnaryOperator.identity(), 1));
        }
    }

    private boolean ignores(IndexEntries index, byte @Nullable [] oldRow, byte @Nullable [] row) {
        return index.ignores(oldRow, row, builtIndexIds.contains(index.index().id()));
    }

    private UnaryOperator<SortedStore> writeIndex(IndexEntries index, TableVersion before) {
        IndexVersion existing = indexIn(before, index);
        return writeLayer(index, before, existing.entries(), existing.cursor(), (rowKey, change) -> change);
    }

    private UnaryOperator<SortedStore> writeWrittenKeys(IndexEntries index, TableVersion before) {
        SortedStore existing = indexIn(before, index).writtenKeys();
        return writeLayer(index, before, existing, BuildCursor.END, (rowKey, change) -> {
            byte[] removed = change.removedKey();
            byte[] added = change.replaces() ? null : change.writtenKey();
            return new EntryChange(
                    removed != null && existing.get(IndexEntries.join(removed, rowKey)) != null ? removed : null,
                    added != null && index.mustBeUnique(added) ? added : null,
                    IndexEntries.NO_VALUE,
                    false);
        });
    }

    /** Writes the changes to a store of entries, after {@code adjustment} has seen each with its row key. */
    private UnaryOperator<SortedStore> writeLayer(
            IndexEntries index,
            TableVersion before,
            SortedStore existing,
            BuildCursor cursor,
            BiFunction<byte[], EntryChange, EntryChange> adjustment) {
        AscendingLookup oldRows = oldRows(before.rows());
        boolean checksKeys = checksUniqueness && index.index().unique();
        // The layer of written keys compares the rows beyond the cursor with each other.
        boolean checksAllRows = checksKeys && index.endsWithRowKey() && !existing.isEmpty();
        try (EntryChangeSorter sorter = new EntryChangeSorter(index, changes.size(), sorts, cancellationCheck)) {
            for (Cursor<byte[]> rows = changes.uncachedCursor(KeyRange.all()); rows.next(); ) {
                cancellationCheck.run();
                byte[] oldRow = oldRows.find(rows);
                byte[] row = rows.value() == WriteSet.DELETED ? null : rows.value();
                if (ignores(index, oldRow, row)) {
                    continue;
                }
                boolean isNeeded = checksAllRows || cursor.covers(rows.key());
                EntryChange.forEach(
                        index,
                        before.largeValues(),
                        rows.key(),
                        isNeeded ? oldRow : null,
                        row,
                        false,
                        !checksUniqueness,
                        change -> {
                            if (isNeeded) {
                                sorter.add(rows.key(), adjustment.apply(rows.key(), change));
                            }
                        });
            }
            return sorter.write(
                    cursor, checksKeys ? new UniqueCheck(index, existing, before.largeValues()) : entry -> {});
        }
    }

    /**
     * Checks the rows that were committed since the last call. Key locks miss a conflict if the index was registered
     * between the two writes. Returns false if there are too many rows.
     */
    private boolean checkConcurrentRows(TableDef table, TableVersion before, TableVersion after, boolean bounded) {
        SortedStore rows = before.rows();
        LargeValues values = before.largeValues();
        if (rows != checkedRows && table.storedIndexes().stream().anyMatch(IndexDef::unique)) {
            if (bounded && !rows.isNear(checkedRows)) {
                return false;
            }
            DiffCursor<byte[]> others = rows.changesSince(checkedRows);
            for (long count = 0; others.next(); count++) {
                if (bounded && count == LATCHED_CHECKS) {
                    return false;
                }
                for (IndexEntries index : table.entries()) {
                    checkConcurrentRow(index, indexIn(after, index).entries(), others, values);
                    checkConcurrentRow(index, indexIn(after, index).writtenKeys(), others, values);
                }
            }
        }
        checkedRows = rows;
        return true;
    }

    private void checkConcurrentRow(
            IndexEntries index, SortedStore entries, DiffCursor<byte[]> other, LargeValues values) {
        byte[] row = other.after();
        byte[] key = row == null || !index.index().unique() ? null : index.keyIfComputable(values.attach(index, row));
        if (key != null && index.mustBeUnique(key)) {
            byte[] holder = DuplicateKeys.findDuplicate(entries, index, key, other.key());
            if (holder != null && changes.get(index.rowKey(holder)) != null) {
                throw DuplicateKeys.violation(index, holder, key);
            }
        }
    }

    /** A check of ascending new entries against each other and against the entries that remain. */
    private final class UniqueCheck implements Consumer<byte[]> {
        private final IndexEntries index;
        private final SortedStore existing;
        private final LargeValues values;
        private byte @Nullable [] previous;
        private byte @Nullable [] representative;

        /** An overlapping range that starts before the previous entry would have conflicted with that one. */
        private final Predicate<byte[]> skips =
                entry -> (previous == null || Keys.compare(entry, previous) > 0) && !remains(entry);

        UniqueCheck(IndexEntries index, SortedStore existing, LargeValues values) {
            this.values = values;
            this.index = index;
            this.existing = existing;
        }

        @Override
        public void accept(byte[] entry) {
            if (index.mustBeUnique(entry)) {
                byte[] key = Arrays.copyOf(entry, index.keyLength(entry));
                byte[] holder = representative != null && index.conflict(representative, entry)
                        ? representative
                        : findRemainingEntry(key);
                if (holder != null) {
                    throw DuplicateKeys.violation(index, key, holder);
                }
                previous = entry;
                representative = index.representative(representative, entry);
            }
        }

        private byte @Nullable [] findRemainingEntry(byte[] key) {
            for (Cursor<byte[]> entries = index.candidates(existing, key, skips); index.nextConflict(entries, key); ) {
                if (remains(entries.key())) {
                    return entries.key();
                }
            }
            return null;
        }

        private boolean remains(byte[] entry) {
            byte[] row = changes.get(index.rowKey(entry));
            return row == null
                    || (row != WriteSet.DELETED
                            && Arrays.equals(
                                    Arrays.copyOf(entry, index.keyLength(entry)),
                                    index.keyIfComputable(values.attach(index, row))));
        }
    }
}
