package org.tarndb.txn.commit;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.journal.Durability;

/**
 * The guarantees that a transaction requests for its commit.
 *
 * @param durability when the journal record counts as durable
 * @param synchronous whether to wait for the quorum, or null to follow the table and database options
 */
public record CommitMode(Durability durability, @Nullable Boolean synchronous) {
    /** Follows the table and database options. */
    public static final CommitMode DEFAULT = new CommitMode(Durability.DEFAULT, null);

    public CommitMode withDurability(Durability changed) {
        return new CommitMode(changed, synchronous);
    }

    public CommitMode withSynchronous(@Nullable Boolean changed) {
        return new CommitMode(durability, changed);
    }

    /**
     * Returns whether a commit waits for the quorum. The transaction's setting takes precedence, then the options of
     * the changed tables, then the database default.
     *
     * @param tip the current catalog; the transaction's locks keep the table options from changing
     */
    boolean isSynchronous(Catalog tip, Changes changes) {
        if (synchronous != null) {
            return synchronous;
        }
        Catalog catalog = changes.applyTo(tip);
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
