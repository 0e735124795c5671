package org.tarndb.txn.constraint;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.IndexSpec;

/**
 * Selection of the index that a foreign key uses to find referencing rows. It must start with the referencing columns.
 */
public final class SupportingIndex {
    private SupportingIndex() {}

    /** Returns the ID of a suitable existing index, or {@link ForeignKeyDef#PRIMARY_KEY}, if there is one. */
    public static OptionalLong find(TableDef table, List<Integer> columns) {
        if (startsWith(table.primaryKey(), columns)) {
            return OptionalLong.of(ForeignKeyDef.PRIMARY_KEY);
        }
        for (IndexDef index : table.indexes()) {
            if (!index.isOwnedByForeignKey() && supports(table, index, columns)) {
                return OptionalLong.of(index.id());
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Returns the ID of the index that a foreign key's lookups use. This is another suitable index while the key's own
     * is being built, because an incomplete index requires a table scan.
     */
    static long forLookups(TableDef table, ForeignKeyDef key) {
        IndexDef own = table.index(key.supportingIndexId());
        if (own != null && !own.isActive()) {
            for (IndexDef index : table.indexes()) {
                if (supports(table, index, key.columns())) {
                    return index.id();
                }
            }
        }
        return key.supportingIndexId();
    }

    private static boolean supports(TableDef table, IndexDef index, List<Integer> columns) {
        return index.coversAllRows()
                && startsWith(index.columns().stream().map(table::orderedColumn).toList(), columns);
    }

    /**
     * Returns the changes that register a foreign key for validation by a job.
     *
     * @param key the key, with an unused ID for its supporting index in case the table has no suitable one
     * @param options the settings for the build of that index
     */
    public static List<CatalogChange> register(TableDef table, ForeignKeyDef key, SortedMap<String, String> options) {
        ForeignKeyDef registered = key.withState(ForeignKeyState.VALIDATING);
        OptionalLong existing = find(table, key.columns());
        if (existing.isPresent()) {
            return List.of(
                    new CatalogChange.AddForeignKey(table.id(), registered.withSupportingIndex(existing.getAsLong())));
        }
        IndexShape shape = spec(key.name(), key.columns()).shape();
        IndexDef index =
                new IndexDef(key.supportingIndexId(), key.name(), table.id(), shape, true, IndexState.BUILDING);
        return List.of(
                new CatalogChange.CreateIndex(index.withOptions(options)),
                new CatalogChange.AddForeignKey(table.id(), registered));
    }

    /** Returns the specification of a new supporting index, named after its foreign key. */
    public static IndexSpec spec(String name, List<Integer> columns) {
        List<IndexColumn> parts = new ArrayList<>();
        for (int ordinal : columns) {
            parts.add(new IndexColumn(ordinal, false, false));
        }
        return new IndexSpec(name, parts, false, true);
    }

    private static boolean startsWith(List<Integer> key, List<Integer> columns) {
        return key.size() >= columns.size()
                && new HashSet<>(key.subList(0, columns.size())).equals(new HashSet<>(columns));
    }
}
