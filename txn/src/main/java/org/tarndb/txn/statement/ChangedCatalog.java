package org.tarndb.txn.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * A cache of a catalog with a transaction's changes applied, so that a transaction with many DDL statements applies
 * each change only once. Not thread-safe.
 */
final class ChangedCatalog {
    private @Nullable Catalog base;
    private List<CatalogChange> applied = List.of();
    private @Nullable Catalog result;

    Catalog of(Catalog newBase, List<CatalogChange> changes) {
        if (changes.isEmpty()) {
            return newBase;
        }
        Catalog catalog = newBase;
        int done = 0;
        if (result != null && base == newBase && isPrefixOf(changes)) {
            catalog = result;
            done = applied.size();
        }
        for (int i = done; i < changes.size(); i++) {
            catalog = changes.get(i).applyTo(catalog);
        }
        base = newBase;
        applied = changes;
        result = catalog;
        return catalog;
    }

    private boolean isPrefixOf(List<CatalogChange> changes) {
        return changes == applied
                || (changes.size() >= applied.size()
                        && changes.subList(0, applied.size()).equals(applied));
    }
}
