package org.tarndb.txn.commit;

import java.util.HashSet;
import java.util.Set;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.view.WriteSet;

/** Detection of foreign keys that were added online while a transaction was in progress. */
public final class LateForeignKeys {
    private LateForeignKeys() {}

    /**
     * Returns the IDs of the foreign keys from or to the written tables that only {@code now} enforces, and of the new
     * jobs that fill these tables.
     */
    public static Set<Long> between(Catalog before, Catalog now, WriteSet writeSet) {
        Set<Long> late = new HashSet<>();
        if (before == now) {
            return late;
        }
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = now.table(writeSet.tableId(i));
            if (table == null) {
                continue;
            }
            TableDef known = before.table(table.id());
            for (JobDef job : table.jobs()) {
                if (job.conversion().hasFills() && (known == null || known.job(job.id()) == null)) {
                    late.add(job.id());
                }
            }
            for (ForeignKeyDef key : table.foreignKeys()) {
                addIfLate(new ForeignKeyReference(table, key), before, late);
            }
            for (ForeignKeyReference reference : now.referencesTo(table.id())) {
                addIfLate(reference, before, late);
            }
        }
        return late;
    }

    private static void addIfLate(ForeignKeyReference reference, Catalog before, Set<Long> late) {
        TableDef table = before.table(reference.table().id());
        ForeignKeyDef known =
                table == null ? null : table.foreignKey(reference.key().id());
        if (reference.key().isEnforced() && (known == null || !known.isEnforced())) {
            late.add(reference.key().id());
        }
    }

    /** Signals that the transaction must check newly enforced foreign keys and then prepare again. */
    public static final class AddedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        AddedException() {
            super(null, null, false, false);
        }
    }
}
