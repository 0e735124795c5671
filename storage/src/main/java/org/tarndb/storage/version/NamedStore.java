package org.tarndb.storage.version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;

/**
 * A store of a database version with the catalog objects that it belongs to.
 *
 * @param index the index, or null for the table's rows and large values
 * @param isWrittenKeys whether the store holds {@link IndexVersion#writtenKeys} instead of the index's entries
 * @param columnId the column whose {@link LargeValues} the store holds, or null
 */
public record NamedStore(
        TableDef table,
        @Nullable IndexEntries index,
        SortedStore store,
        boolean isWrittenKeys,
        @Nullable Integer columnId) {
    /** The identity of a store in all versions. */
    public record Id(
            long objectId, boolean isWrittenKeys, @Nullable Integer columnId) {}

    public Id id() {
        return new Id(index == null ? table.id() : index.index().id(), isWrittenKeys, columnId);
    }

    /** Returns the column whose large values the store holds, or null. */
    public @Nullable ColumnDef column() {
        return columnId == null ? null : table.columns().get(table.ordinalOfId(columnId));
    }

    /** Returns the stores of all tables and indexes, including indexes that are being built. */
    public static List<NamedStore> allOf(DatabaseVersion version) {
        List<NamedStore> all = version.stores;
        if (all == null) {
            List<NamedStore> stores = new ArrayList<>();
            Consumer<NamedStore> add = stores::add;
            version.catalog().tables().forEach(table -> of(version, table).forEach(add));
            all = Collections.unmodifiableList(stores);
            version.stores = all;
        }
        return all;
    }

    /** Returns the stores of one of the version's tables, or none for null. */
    public static List<NamedStore> of(DatabaseVersion version, @Nullable TableDef table) {
        if (table == null) {
            return List.of();
        }
        TableVersion data = Objects.requireNonNull(version.table(table.id()));
        List<NamedStore> stores = data.stores;
        if (stores == null || stores.get(0).table != table) {
            stores = new ArrayList<>();
            stores.add(new NamedStore(table, null, data.rows(), false, null));
            for (int columnId : data.largeValues().columnIds()) {
                stores.add(new NamedStore(table, null, data.largeValues().store(columnId), false, columnId));
            }
            for (IndexEntries index : table.entries()) {
                IndexVersion contents = indexOf(data, index);
                stores.add(new NamedStore(table, index, contents.entries(), false, null));
                if (contents.writtenKeys() != SortedStore.empty()) {
                    stores.add(new NamedStore(table, index, contents.writtenKeys(), true, null));
                }
            }
            stores = List.copyOf(stores);
            if (data != TableVersion.empty()) { // All databases share that object.
                data.stores = stores;
            }
        }
        return stores;
    }

    /** Returns a version with the same CSNs and build cursors in which every store is replaced. */
    public static DatabaseVersion replaceAll(DatabaseVersion version, Function<NamedStore, SortedStore> replacement) {
        return replaceAll(version, replacement, DatabaseVersion.empty(), (named, store) -> false);
    }

    /**
     * Behaves like {@link #replaceAll(DatabaseVersion, Function)}, but shares the unchanged tables of an earlier result.
     *
     * @param isCurrent tests whether a store of the earlier result can still replace a store of the version
     */
    public static DatabaseVersion replaceAll(
            DatabaseVersion version,
            Function<NamedStore, SortedStore> replacement,
            DatabaseVersion earlier,
            BiPredicate<NamedStore, SortedStore> isCurrent) {
        return version.mapTables((table, data) -> {
            List<NamedStore> stores = of(version, table);
            TableVersion kept = earlier.catalog().table(table.id()) == table ? earlier.table(table.id()) : null;
            if (kept != null && kept.hasSameCursors(data) && allMatch(stores, of(earlier, table), isCurrent)) {
                return kept;
            }
            TableVersion result = data;
            for (NamedStore named : stores) {
                result = named.replaceIn(result, replacement.apply(named));
            }
            return result;
        });
    }

    private static boolean allMatch(
            List<NamedStore> stores, List<NamedStore> others, BiPredicate<NamedStore, SortedStore> test) {
        boolean match = stores.size() == others.size();
        for (int i = 0; match && i < stores.size(); i++) {
            NamedStore named = stores.get(i);
            NamedStore other = others.get(i);
            match = named.index == other.index
                    && named.isWrittenKeys == other.isWrittenKeys
                    && Objects.equals(named.columnId, other.columnId)
                    && test.test(named, other.store);
        }
        return match;
    }

    private TableVersion replaceIn(TableVersion data, SortedStore replacement) {
        if (index == null) {
            return columnId == null
                    ? data.withRows(replacement)
                    : data.withLargeValues(data.largeValues().with(columnId, replacement));
        }
        IndexVersion contents = indexOf(data, index);
        return data.withIndex(
                isWrittenKeys ? contents.withWrittenKeys(replacement) : contents.withEntries(replacement));
    }

    private static IndexVersion indexOf(TableVersion data, IndexEntries index) {
        return Objects.requireNonNull(data.index(index.index().id()));
    }

    /** Returns the stores of several versions, some possibly repeated. Skips the tables that consecutive versions share. */
    public static List<SortedStore> storesOf(Collection<DatabaseVersion> versions) {
        List<SortedStore> stores = new ArrayList<>();
        DatabaseVersion previous = null;
        for (DatabaseVersion version : versions) {
            if (previous == null) {
                version.forEachTable(data -> data.addStoresTo(stores));
            } else {
                for (long tableId : version.tablesNotSharedWith(previous)) {
                    Objects.requireNonNull(version.table(tableId)).addStoresTo(stores);
                }
            }
            previous = version;
        }
        return stores;
    }
}
