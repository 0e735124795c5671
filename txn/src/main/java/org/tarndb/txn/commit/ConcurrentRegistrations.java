package org.tarndb.txn.commit;

import java.util.HashSet;
import java.util.Set;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.view.WriteSet;

/** Detection of the foreign keys and filling jobs that were registered while a transaction was in progress. */
public final class ConcurrentRegistrations {
    private ConcurrentRegistrations() {}

    /**
     * Returns the IDs of the foreign keys from or to the written tables that only {@code now} has, and of the new
     * jobs and index fills that their rows need.
     */
    public static Set<Long> between(Catalog before, Catalog now, WriteSet writeSet) {
        if (before == now) {
            return Set.of();
        }
        Set<Long> late = new HashSet<>();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = now.table(writeSet.tableId(i));
            if (table == null) {
                continue;
            }
            TableDef known = before.table(table.id());
            for (JobDef job : table.jobs()) {
                if (job.conversion().hasFills()
                        && (known == null || known.jobs().find(job.id()) == null)) {
                    late.add(job.id());
                }
            }
            for (IndexEntries index : table.filledIndexes()) {
                if (known == null || !known.hasIndexFill(index.fillId())) {
                    late.add(index.fillId());
                }
            }
            for (ForeignKeyDef key : table.foreignKeys()) {
                addIfLate(new ForeignKeyReference(table, key), before, late);
            }
            for (ForeignKeyReference reference : now.referencesToRowsOf(table)) {
                addIfLate(reference, before, late);
            }
        }
        return late;
    }

    private static void addIfLate(ForeignKeyReference reference, Catalog before, Set<Long> late) {
        if (!reference.existsIn(before)) {
            late.add(reference.key().id());
        }
    }

    /** Signals that the transaction must check the new foreign keys, fill its rows, and then prepare again. */
    public static final class MissedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MissedException() {
            super(null, null, false, false);
        }
    }
}
