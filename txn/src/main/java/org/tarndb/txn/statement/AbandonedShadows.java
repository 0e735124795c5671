package org.tarndb.txn.statement;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.recovery.MaintenanceScheduler;

/**
 * The shadow tables that no transaction needs any more. A drop can fail or roll back, as on a full disk, so each
 * writing transaction repeats it until it is confirmed. Thread-safe.
 */
public final class AbandonedShadows {
    private final TransactionContext context;
    /** A CSN that does not precede the table's creation, by table ID. */
    private final Map<Long, Long> csns = new ConcurrentHashMap<>();

    AbandonedShadows(TransactionContext context) {
        this.context = context;
    }

    /** Adds a table, which need not exist. */
    public void add(long shadowId) {
        csns.put(shadowId, context.pipeline.tip().csn());
    }

    /** Drops the tables without waiting for the commits. */
    public void drop() {
        if (!csns.isEmpty()) {
            csns.forEach(this::drop);
        }
    }

    private void drop(long shadowId, long csn) {
        DatabaseVersion confirmed = context.pipeline.confirmed();
        if (confirmed.csn() >= csn && confirmed.table(shadowId) == null) {
            csns.remove(shadowId);
        } else if (context.pipeline.tip().table(shadowId) != null && context.pipeline.writeError() == null) {
            try {
                Changes drop = Changes.ofCatalog(new CatalogChange.DropTable(shadowId));
                context.releaseDiskReserveFor(drop);
                context.pipeline.prepare(drop, Durability.DEFAULT, null);
                context.afterCommit(MaintenanceScheduler.UNKNOWN_BYTES);
            } catch (TarnException e) {
                // A later transaction, the next leader or the next open removes the table.
            }
        }
    }
}
