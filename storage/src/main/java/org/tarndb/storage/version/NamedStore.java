package org.tarndb.storage.version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;

/**
 * A store of a database version with the catalog objects that it belongs to.
 *
 * @param index the index, or null for the table's rows
 * @param isWrittenKeys whether the store holds {@link IndexVersion#writtenKeys} instead of the index's entries
 */
public record NamedStore(TableDef table, @Nullable IndexEntries index, SortedStore store, boolean isWrittenKeys) {
    public NamedStore(TableDef table, @Nullable IndexEntries index, SortedStore store) {
        this(table, index, store, false);
    }

    /** Returns the object ID of the index or the table, negated for written keys. */
    public long id() {
        return index == null
                ? table.id()
                : isWrittenKeys ? -index.index().id() : index.index().id();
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
            stores.add(new NamedStore(table, null, data.rows()));
            for (IndexEntries index : table.entries()) {
                IndexVersion contents = indexOf(data, index);
                stores.add(new NamedStore(table, index, contents.entries()));
                if (contents.writtenKeys() != SortedStore.empty()) {
                    stores.add(new NamedStore(table, index, contents.writtenKeys(), true));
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
            SortedStore store = replacement.apply(named);
            result = result.withTable(
                    tableId,
                    named.index == null
                            ? data.withRows(store)
                            : data.withIndex(named.replaceIn(indexOf(data, named.index), store)));
        }
        return result.withCsnsOf(version);
    }

    private IndexVersion replaceIn(IndexVersion contents, SortedStore replacement) {
        return isWrittenKeys ? contents.withWrittenKeys(replacement) : contents.withEntries(replacement);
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
