package org.tarndb.storage.version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;

/**
 * A store of a database version with the catalog objects that it belongs to.
 *
 * @param index the index, or null for the table's rows and large values
 * @param isWrittenKeys whether the store holds {@link IndexVersion#writtenKeys} instead of the index's entries
 * @param columnId the column whose {@link LargeValues} the store holds, or null
 * @param isShadow whether the table is a backfill's copy, which queries cannot see
 */
public record NamedStore(
        TableDef table,
        @Nullable IndexEntries index,
        SortedStore store,
        boolean isWrittenKeys,
        @Nullable Integer columnId,
        boolean isShadow) {
    /** The identity of a store in all versions. */
    public record Id(
            long objectId, boolean isWrittenKeys, @Nullable Integer columnId) {}

    public Id id() {
        return new Id(index == null ? table.id() : index.index().id(), isWrittenKeys, columnId);
    }

    /** A key that a store usually shares with its versions in restore points. */
    public record Origin(ObjectName table, @Nullable Integer columnId) {}

    public Origin origin() {
        return new Origin(table.name(), columnId);
    }

    /** Returns whether the store belongs to a restore point. A compaction would end the sharing of its runs. */
    public boolean isRetained() {
        return isShadow && RestorePoint.owns(table);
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
            version.catalog().storedTables().forEach(table -> of(version, table).forEach(add));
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
            boolean isShadow = version.catalog().object(table.id()) == null;
            stores = new ArrayList<>();
            stores.add(new NamedStore(table, null, data.rows(), false, null, isShadow));
            for (int columnId : data.largeValues().columnIds()) {
                stores.add(new NamedStore(table, null, data.largeValues().store(columnId), false, columnId, isShadow));
            }
            for (IndexEntries index : table.entries()) {
                IndexVersion contents = indexOf(data, index);
                stores.add(new NamedStore(table, index, contents.entries(), false, null, isShadow));
                if (contents.writtenKeys() != SortedStore.empty()) {
                    stores.add(new NamedStore(table, index, contents.writtenKeys(), true, null, isShadow));
                }
            }
            stores = List.copyOf(stores);
            if (data != TableVersion.empty()) { // All databases share that object.
                data.stores = stores;
            }
        }
        return stores;
    }

    /** Returns the stores of the tables that another version does not share, or all stores if the catalogs differ. */
    public static List<NamedStore> notSharedWith(DatabaseVersion version, DatabaseVersion other) {
        if (version.catalog() != other.catalog()) {
            return allOf(version);
        }
        List<NamedStore> stores = new ArrayList<>();
        for (long tableId : version.tablesNotSharedWith(other)) {
            stores.addAll(of(version, version.catalog().table(tableId)));
        }
        return stores;
    }

    /** Returns a version with the same CSNs and build cursors in which every store is replaced. */
    public static DatabaseVersion replaceAll(DatabaseVersion version, Function<NamedStore, SortedStore> replacement) {
        return replaceAll(version, replacement, DatabaseVersion.empty(), DatabaseVersion.empty());
    }

    /**
     * Behaves like {@link #replaceAll(DatabaseVersion, Function)}, but replaces only the stores that are {@linkplain
     * #notSharedWith not shared with} {@code unchanged}.
     *
     * @param earlier a result for a version with the catalog and the tables of {@code unchanged}, which supplies them
     */
    public static DatabaseVersion replaceAll(
            DatabaseVersion version,
            Function<NamedStore, SortedStore> replacement,
            DatabaseVersion unchanged,
            DatabaseVersion earlier) {
        return version.mapTables(unchanged, earlier, (table, data) -> {
            TableVersion result = data;
            for (NamedStore named : of(version, table)) {
                result = named.replaceIn(result, replacement.apply(named));
            }
            return result;
        });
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
        return storesOf(versions, null);
    }

    /** Behaves like {@link #storesOf(Collection)}, but may also skip the tables of another version. */
    public static List<SortedStore> storesOf(Collection<DatabaseVersion> versions, @Nullable DatabaseVersion skipped) {
        List<SortedStore> stores = new ArrayList<>();
        DatabaseVersion previous = skipped;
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
