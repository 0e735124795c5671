package org.tarndb.storage.version;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreTransitions;

/** The rows of a table, their large values and the entries of its indexes in one version. Immutable. */
public final class TableVersion {
    private static final IndexVersion[] NO_INDEXES = {};
    private static final TableVersion EMPTY = new TableVersion(SortedStore.empty(), LargeValues.NONE, NO_INDEXES);

    private final SortedStore rows;
    private final LargeValues largeValues;
    private final IndexVersion[] indexes;

    /** The cached result of {@link NamedStore#of}. The list is immutable, so a race only repeats the work. */
    @Nullable
    List<NamedStore> stores;

    private TableVersion(SortedStore rows, LargeValues largeValues, IndexVersion[] indexes) {
        this.rows = rows;
        this.largeValues = largeValues;
        this.indexes = indexes;
    }

    public static TableVersion empty() {
        return EMPTY;
    }

    /** Returns the store that maps row keys to encoded rows. */
    public SortedStore rows() {
        return rows;
    }

    /** Returns the rows for reading, with the large values of the selected column ordinals attached. */
    public SortedStore rows(TableDef table, IntPredicate ordinals) {
        return largeValues.attach(table, rows, ordinals);
    }

    /** Returns the rows for deriving the entries of an index. */
    public SortedStore rows(IndexEntries index) {
        return rows(index.table(), index::reads);
    }

    public LargeValues largeValues() {
        return largeValues;
    }

    public TableVersion withLargeValues(LargeValues changed) {
        return changed == largeValues ? this : new TableVersion(rows, changed, indexes);
    }

    /** Returns the indexes in no particular order. The result must not be modified. */
    public Iterable<IndexVersion> indexes() {
        return Arrays.asList(indexes);
    }

    public @Nullable IndexVersion index(long indexId) {
        for (IndexVersion index : indexes) {
            if (index.indexId() == indexId) {
                return index;
            }
        }
        return null;
    }

    /** Returns whether reading the rows or an index may access files. */
    public boolean hasRuns() {
        boolean found = rows.hasRuns();
        for (IndexVersion index : indexes) {
            found |= index.entries().hasRuns() || index.writtenKeys().hasRuns();
        }
        if (largeValues != LargeValues.NONE) {
            for (SortedStore values : largeValues.stores()) {
                found |= values.hasRuns();
            }
        }
        return found;
    }

    public TableVersion withRows(SortedStore changed) {
        return changed == rows ? this : new TableVersion(changed, largeValues, indexes);
    }

    /** Returns a copy with the index added or replaced. */
    public TableVersion withIndex(IndexVersion index) {
        int position = 0;
        while (position < indexes.length && indexes[position].indexId() != index.indexId()) {
            position++;
        }
        if (position < indexes.length && indexes[position] == index) {
            return this;
        }
        IndexVersion[] changed = Arrays.copyOf(indexes, Math.max(indexes.length, position + 1));
        changed[position] = index;
        return new TableVersion(rows, largeValues, changed);
    }

    /** Returns whether another version has the same indexes with the same build cursors. */
    public boolean hasSameCursors(TableVersion other) {
        boolean same = indexes.length == other.indexes.length;
        for (int i = 0; same && indexes != other.indexes && i < indexes.length; i++) {
            same = indexes[i].indexId() == other.indexes[i].indexId()
                    && indexes[i].cursor() == other.indexes[i].cursor();
        }
        return same;
    }

    /** Returns whether every index has all of its entries. */
    boolean isComplete() {
        for (IndexVersion index : indexes) {
            if (!index.isComplete()) {
                return false;
            }
        }
        return true;
    }

    /** Returns a copy with only the indexes that a definition has. */
    public TableVersion retainIndexes(TableDef table) {
        return new TableVersion(
                rows,
                largeValues,
                Arrays.stream(indexes)
                        .filter(index -> table.index(index.indexId()) != null)
                        .toArray(IndexVersion[]::new));
    }

    /** Returns a copy whose stores later dumps and compactions of this version's stores do not affect. */
    public TableVersion fork() {
        LargeValues values = largeValues;
        for (int column : largeValues.columnIds()) {
            values = values.with(column, StoreTransitions.fork(largeValues.store(column)));
        }
        return new TableVersion(
                StoreTransitions.fork(rows),
                values,
                Arrays.stream(indexes)
                        .map(index -> index.withEntries(StoreTransitions.fork(index.entries())))
                        .toArray(IndexVersion[]::new));
    }

    /** Returns by how much the memtables of the indexes have grown since an older version, or 0. */
    public long indexGrowthBytes(TableVersion older) {
        return indexes == older.indexes ? 0 : Math.max(0, indexHeapBytes() - older.indexHeapBytes());
    }

    private long indexHeapBytes() {
        long bytes = 0;
        for (IndexVersion index : indexes) {
            bytes += index.entries().heapBytes();
        }
        return bytes;
    }

    /** Estimates the heap size of the rows and entries that this version does not share with another, if any. */
    public long bytesNotIn(@Nullable TableVersion other) {
        long bytes = rows.memtableBytesNotIn(other == null ? SortedStore.empty() : other.rows);
        for (IndexVersion index : indexes) {
            IndexVersion shared = other == null ? null : other.index(index.indexId());
            bytes += index.entries().memtableBytesNotIn(shared == null ? SortedStore.empty() : shared.entries());
        }
        return bytes;
    }

    public TableVersion withoutIndex(long indexId) {
        return new TableVersion(
                rows,
                largeValues,
                Arrays.stream(indexes)
                        .filter(index -> index.indexId() != indexId)
                        .toArray(IndexVersion[]::new));
    }

    void addStoresTo(List<SortedStore> target) {
        target.add(rows);
        if (largeValues != LargeValues.NONE) {
            target.addAll(largeValues.stores());
        }
        for (IndexVersion index : indexes) {
            target.add(index.entries());
            if (index.writtenKeys() != SortedStore.empty()) {
                target.add(index.writtenKeys());
            }
        }
    }
}
