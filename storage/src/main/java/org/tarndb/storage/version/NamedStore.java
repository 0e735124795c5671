package org.tarndb.storage.version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
        List<NamedStore> stores = new ArrayList<>();
        version.catalog().tables().forEach(table -> stores.addAll(of(version, table)));
        return stores;
    }

    /** Returns the stores of one of the version's tables, or none for null. */
    public static List<NamedStore> of(DatabaseVersion version, @Nullable TableDef table) {
        List<NamedStore> stores = new ArrayList<>();
        if (table != null) {
            TableVersion data = Objects.requireNonNull(version.table(table.id()));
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
        }
        return stores;
    }

    /** Returns a version with the same CSNs and build cursors in which every store is replaced. */
    public static DatabaseVersion replaceAll(DatabaseVersion version, Function<NamedStore, SortedStore> replacement) {
        DatabaseVersion result = version;
        for (NamedStore named : allOf(version)) {
            long tableId = named.table.id();
            TableVersion data = Objects.requireNonNull(result.table(tableId));
            result = result.withTable(tableId, named.replaceIn(data, replacement.apply(named)));
        }
        return result.withCsnsOf(version);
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

    /** Returns the distinct stores of several versions. */
    public static Set<SortedStore> storesOf(Collection<DatabaseVersion> versions) {
        Set<SortedStore> stores = new HashSet<>();
        DatabaseVersion previous = null;
        for (DatabaseVersion version : versions) {
            for (TableDef table : version.catalog().tables()) {
                TableVersion data = version.table(table.id());
                if (data != null && (previous == null || previous.table(table.id()) != data)) {
                    stores.add(data.rows());
                    stores.addAll(data.largeValues().stores());
                    for (IndexVersion index : data.indexes()) {
                        stores.add(index.entries());
                        stores.add(index.writtenKeys());
                    }
                }
            }
            previous = version;
        }
        return stores;
    }
}
