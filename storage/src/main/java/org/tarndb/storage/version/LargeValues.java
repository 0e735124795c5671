package org.tarndb.storage.version;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.IdMap;

/**
 * The {@linkplain LargeValue large values} of a table in one version: a store for each column that has had any. Code
 * that evaluates a stored row first attaches the values of the columns that it reads, which it selects by ordinal.
 * Reads throw FILE_CORRUPTED or IO_ERROR. Immutable.
 */
public final class LargeValues {
    public static final LargeValues NONE = new LargeValues(IdMap.empty());

    private final IdMap<SortedStore> stores;

    private LargeValues(IdMap<SortedStore> stores) {
        this.stores = stores;
    }

    /** Returns the IDs of the columns that have a store, in ascending order. */
    public List<Integer> columnIds() {
        return stores.isEmpty()
                ? List.of()
                : stores.ids().stream().map(Long::intValue).toList();
    }

    public List<SortedStore> stores() {
        return stores.values();
    }

    /** Returns the values of a column by key. */
    public SortedStore store(int columnId) {
        return Objects.requireNonNullElse(stores.get(columnId), SortedStore.empty());
    }

    /** Returns a copy with a column's store replaced. {@link SortedStore#empty} removes it. */
    public LargeValues with(int columnId, SortedStore store) {
        return store == store(columnId)
                ? this
                : new LargeValues(stores.with(columnId, store == SortedStore.empty() ? null : store));
    }

    /**
     * Returns a copy without the values of the columns that a definition has lost. Keeps those of later columns, which
     * a cut-over adopts before its changes create them.
     */
    public LargeValues retainColumns(TableDef table) {
        LargeValues result = this;
        for (int columnId : columnIds()) {
            result = columnId <= table.lastColumnId() && table.ordinalOfId(columnId) < 0
                    ? result.with(columnId, SortedStore.empty())
                    : result;
        }
        return result;
    }

    /** Returns whether one of the selected columns has a store. */
    public boolean existIn(TableDef table, IntPredicate ordinals) {
        for (int i = 0; !stores.isEmpty() && i < table.columns().size(); i++) {
            if (stores.get(table.columnId(i)) != null && ordinals.test(i)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a value with its bytes attached, or null if this version lacks it. */
    public @Nullable LargeValue find(LargeValue value) {
        Speculation.checkValueSize(value.sizeBytes());
        return value.isAttached() ? value : value.attach(store(value.columnId()).get(value.key()));
    }

    /** Returns a value of this version with its bytes attached. */
    public LargeValue load(LargeValue value) {
        LargeValue found = find(value);
        if (found == null) {
            throw FileErrors.corrupted("large value of " + value.sizeBytes() + " bytes is missing or damaged");
        }
        return found;
    }

    /** Reads any column of a row in internal form. */
    public @Nullable Object get(RowLayout layout, byte[] row, int ordinal) {
        LargeValue value = layout.largeValue(row, ordinal);
        return value == null ? layout.get(row, ordinal) : load(value).decode(layout.type(ordinal));
    }

    /** Returns a row, or an empty marker, with the values of the selected columns attached. */
    public byte[] attach(TableDef table, byte[] row, IntPredicate ordinals) {
        return LargeValue.isReferencedBy(row) ? attach(table, row, ordinals, this::load) : row;
    }

    /** Returns a row with the values that an index reads. */
    public byte[] attach(IndexEntries index, byte[] row) {
        return LargeValue.isReferencedBy(row) ? attach(index.table(), row, index::reads) : row;
    }

    public byte @Nullable [] attachIfPresent(IndexEntries index, byte @Nullable [] row) {
        return row == null ? null : attach(index, row);
    }

    /** Works like {@link #attachIfPresent}, but returns null if this version lacks one of the values. */
    public byte @Nullable [] attachUnlessLost(IndexEntries index, byte @Nullable [] row) {
        if (row == null || !LargeValue.isReferencedBy(row)) {
            return row;
        }
        List<LargeValue> loaded = new ArrayList<>();
        for (LargeValue value : unattached(index.table(), row, index::reads)) {
            LargeValue found = find(value);
            if (found == null) {
                return null;
            }
            loaded.add(found);
        }
        return LargeValue.attachAll(row, loaded);
    }

    /** Attaches the values of the selected columns, which a function loads. */
    public static byte[] attach(TableDef table, byte[] row, IntPredicate ordinals, UnaryOperator<LargeValue> loader) {
        List<LargeValue> values = unattached(table, row, ordinals);
        values.replaceAll(loader);
        return LargeValue.attachAll(row, values);
    }

    private static List<LargeValue> unattached(TableDef table, byte[] row, IntPredicate ordinals) {
        List<LargeValue> values = new ArrayList<>();
        for (int i = 0; i < table.columns().size() && table.layout().canRead(row); i++) {
            LargeValue value = table.layout().largeValue(row, i);
            if (value != null && !value.isAttached() && ordinals.test(i)) {
                values.add(value);
            }
        }
        return values;
    }

    /**
     * Returns a read-only view of a table's rows, or of changes to them, with the values of the selected columns
     * attached. Returns the same store if these columns have no large values.
     */
    public SortedStore attach(TableDef table, SortedStore rows, IntPredicate ordinals) {
        return existIn(table, ordinals) ? rows.mapped(row -> attach(table, row, ordinals)) : rows;
    }
}
