package org.tarndb.txn.statement;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    private final boolean hidesBuiltIndexes;
    private final Set<Long> hiddenIndexIds = new HashSet<>();
    private @Nullable Catalog base;
    private List<CatalogChange> applied = List.of();
    private @Nullable Catalog changed;
    private @Nullable Catalog visible;

    /** @param hidesBuiltIndexes whether to mark the indexes that the changes create or rebuild as being built */
    ChangedCatalog(boolean hidesBuiltIndexes) {
        this.hidesBuiltIndexes = hidesBuiltIndexes;
    }

    /** @param newBase the declared catalog, or its usable form, whose incomplete indexes then stay hidden */
    Catalog of(Catalog declared, Catalog newBase, List<CatalogChange> changes) {
        if (changed == null || visible == null || base != newBase || !ChangeList.startsWith(changes, applied)) {
            changed = declared;
            visible = newBase;
            applied = List.of();
            hiddenIndexIds.clear();
            if (newBase != declared) {
                newBase.tables().stream()
                        .flatMap(table -> table.indexes().stream())
                        .filter(index -> !index.isActive())
                        .forEach(index -> hiddenIndexIds.add(index.id()));
            }
        }
        base = null; // Invalidates the cache if a change fails.
        for (int i = applied.size(); i < changes.size(); i++) {
            CatalogChange change = changes.get(i);
            Catalog before = changed;
            changed = before.after(change);
            // Indexes of a table that this transaction created stay readable: all rows are in the write set.
            if (hidesBuiltIndexes
                    && newBase.table(change.tableId()) != null
                    && change.builtIndexId() != IndexDef.NO_INDEX) {
                hiddenIndexIds.add(change.builtIndexId());
            }
            TableDef table = before.table(change.tableId());
            visible = hiddenIndexIds.isEmpty() || visible == before
                    ? changed
                    : change.applyTo(table == null ? visible : visible.withTable(table));
            visible = visible.withHiddenIndexes(change.tableId(), index -> hiddenIndexIds.contains(index.id()));
        }
        base = newBase;
        applied = changes;
        return visible;
    }
}
