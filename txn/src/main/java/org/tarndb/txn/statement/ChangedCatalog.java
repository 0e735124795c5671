package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.commit.ChangeList;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * A cache of a catalog with a transaction's changes applied, so that a transaction with many DDL statements applies
 * each change only once. Not thread-safe.
 */
final class ChangedCatalog {
    record IndexId(long tableId, long indexId) {}

    /** The latest result of {@link #readable}, which is kept because plans compare catalogs by identity. */
    private record Readable(Catalog changed, List<IndexId> hidden, Catalog result) {}

    /** The indexes that the changes create or rebuild. Those of a new table need only the write set. */
    private final List<IndexId> built = new ArrayList<>();

    private @Nullable Catalog base;
    private List<CatalogChange> applied = List.of();
    private @Nullable Catalog changed;
    private @Nullable Readable last;

    Catalog of(Catalog newBase, List<CatalogChange> changes) {
        if (changed == null || base != newBase || !ChangeList.startsWith(changes, applied)) {
            changed = newBase;
            applied = List.of();
            built.clear();
        }
        base = null; // Invalidates the cache if a change fails.
        for (int i = applied.size(); i < changes.size(); i++) {
            CatalogChange change = changes.get(i);
            changed = changed.after(change);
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
        List<IndexId> hidden = new ArrayList<>(built);
        hidden.removeIf(hasEntries);
        if (usable != declared) {
            for (TableDef table : usable.tables()) {
                for (IndexDef index : table.indexes()) {
                    if (!index.isActive()) {
                        hidden.add(new IndexId(table.id(), index.id()));
                    }
                }
            }
        }
        if (hidden.isEmpty()) {
            return all;
        }
        if (last == null || last.changed != all || !last.hidden.equals(hidden)) {
            Catalog result = all;
            for (IndexId id : hidden) {
                result = result.withHiddenIndexes(id.tableId, index -> index.id() == id.indexId);
            }
            last = new Readable(all, hidden, result);
        }
        return last.result;
    }
}
