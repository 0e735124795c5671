package org.tarndb.txn.commit;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.txn.ddl.CatalogChange;

/** Whether a commit is synchronous. */
final class Synchrony {
    private Synchrony() {}

    /**
     * Returns whether a commit waits for the quorum. The transaction's setting takes precedence, then the options of
     * the changed tables, then the database default.
     *
     * @param tip the current catalog; the transaction's locks keep the table options from changing
     */
    static boolean isSynchronous(@Nullable Boolean requested, Catalog tip, Changes changes) {
        if (requested != null) {
            return requested;
        }
        Catalog catalog = tip;
        for (CatalogChange change : changes.catalogChanges()) {
            catalog = change.applyTo(catalog);
        }
        boolean byDefault = isTrue(catalog.property(DatabaseProperty.SYNCHRONOUS));
        Set<Long> tableIds = changes.tableIds();
        for (long tableId : tableIds) {
            TableDef table = catalog.table(tableId);
            String option = table == null ? null : table.option(TableOption.SYNCHRONOUS);
            if (option == null ? byDefault : isTrue(option)) {
                return true;
            }
        }
        return tableIds.isEmpty() && byDefault;
    }

    private static boolean isTrue(@Nullable String value) {
        return "TRUE".equals(value);
    }
}
