package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.commit.ChangeList;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.WriteSet;

/**
 * A cache of a catalog with a transaction's changes applied, so that a transaction with many DDL statements applies
 * each change only once. Not thread-safe.
 */
final class ChangedCatalog {
    record IndexId(long tableId, long indexId) {}

    /** The indexes that the changes create or rebuild. Those of a new table need only the write set. */
    private final List<IndexId> built = new ArrayList<>();

    private @Nullable Catalog base;
    private List<CatalogChange> applied = List.of();
    private @Nullable Catalog changed;

    /** The changed catalog in which the {@link #hidden} indexes are being built, or null if there are none. */
    private @Nullable Catalog visible;

    private Set<IndexId> hidden = Set.of();

    // The most recent argument and result of withUncheckedKeys.
    private @Nullable Catalog lastUsable;
    private @Nullable Catalog lastReliable;

    /**
     * Returns a catalog in which a unique index is UNCHECKED if the transaction may have written to its table while it
     * was not enforced: before it became active, or after it was dropped. Each catalog is compared with the previous
     * result, because later writes are checked against that one.
     *
     * @param committed the catalog without the transaction's own indexes, whose builds have checked its rows
     * @param first the catalog before the first write
     * @param newest the catalog against which rows are written, which can be newer than a read snapshot
     */
    Catalog withUncheckedKeys(Catalog usable, Catalog committed, Catalog first, Catalog newest, WriteSet written) {
        Catalog previous = lastReliable == null ? first : lastReliable;
        if (usable == lastUsable && newest == committed) {
            return previous;
        }
        Catalog result = usable == lastUsable ? previous : usable;
        for (int i = 0; i < written.tableCount(); i++) {
            for (TableDef level = committed.table(written.tableId(i));
                    level != null;
                    level = committed.parentOf(level)) {
                TableDef stored = level;
                result = result.withIndexState(
                        level.id(),
                        IndexState.UNCHECKED,
                        index -> index.isActive()
                                && index.isAlwaysUnique()
                                && stored.index(index.id()) != null
                                && !(isEnforced(previous, stored, index) && isEnforced(newest, stored, index)));
            }
        }
        lastUsable = usable;
        lastReliable = result;
        return result;
    }

    private static boolean isEnforced(Catalog catalog, TableDef table, IndexDef index) {
        TableDef found = catalog.table(table.id());
        IndexDef known = found == null ? null : found.index(index.id());
        return known != null && known.state() == IndexState.ACTIVE;
    }

    Catalog of(Catalog newBase, List<CatalogChange> changes) {
        if (changed == null || base != newBase || !ChangeList.startsWith(changes, applied)) {
            changed = newBase;
            applied = List.of();
            built.clear();
            visible = null;
        }
        base = null; // Invalidates the cache if a change fails.
        for (int i = applied.size(); i < changes.size(); i++) {
            CatalogChange change = changes.get(i);
            TableDef table = visible == null ? null : changed.table(change.tableId());
            changed = changed.after(change);
            if (visible != null) {
                visible = hideIndexes(
                        change.applyTo(table == null ? visible : visible.withTable(table)), change.tableId());
            }
            if (change.builtIndexId() != IndexDef.NO_INDEX && newBase.table(change.tableId()) != null) {
                built.add(new IndexId(change.tableId(), change.builtIndexId()));
            }
        }
        base = newBase;
        applied = changes;
        return changed;
    }

    /**
     * Returns the changed catalog for queries, in which the indexes without complete entries are being built.
     *
     * @param usable the declared catalog, or its usable form, whose incomplete indexes then stay hidden
     * @param hasEntries tests an index that the changes create or rebuild
     */
    Catalog readable(Catalog declared, Catalog usable, List<CatalogChange> changes, Predicate<IndexId> hasEntries) {
        Catalog all = of(declared, changes);
        if (built.isEmpty() && usable == declared) {
            return all;
        }
        Set<IndexId> missing = new HashSet<>();
        for (IndexId id : built) {
            if (!hasEntries.test(id)) {
                missing.add(id);
            }
        }
        if (usable != declared) {
            for (TableDef table : usable.tables()) {
                for (IndexDef index : table.indexes()) {
                    if (!index.isActive()) {
                        missing.add(new IndexId(table.id(), index.id()));
                    }
                }
            }
        }
        // Plans compare catalogs by identity, so the result changes only if necessary.
        Catalog result = visible != null && missing.containsAll(hidden) ? visible : all;
        Set<IndexId> done = result == all ? Set.of() : hidden;
        hidden = missing;
        for (IndexId id : missing) {
            if (!done.contains(id)) {
                result = hideIndexes(result, id.tableId);
            }
        }
        visible = result == all ? null : result;
        return result;
    }

    private Catalog hideIndexes(Catalog catalog, long tableId) {
        return catalog.withIndexState(
                tableId, IndexState.BUILDING, index -> hidden.contains(new IndexId(tableId, index.id())));
    }
}
