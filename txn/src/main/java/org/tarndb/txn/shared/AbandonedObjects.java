package org.tarndb.txn.shared;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.recovery.MaintenanceScheduler;
import org.tarndb.txn.view.WriteSet;

/**
 * The shadow tables and temporary schemas that nothing needs any more. A drop can fail or roll back, as on a full disk,
 * so each writing transaction repeats it until it is confirmed. Thread-safe.
 */
public final class AbandonedObjects {
    /** The drop of one object. */
    @FunctionalInterface
    public interface Removal {
        /** Returns the changes that drop the object, or none if the version lacks it. */
        List<CatalogChange> from(DatabaseVersion version);
    }

    private final DatabaseContext context;
    /** For each object, a CSN that does not precede its creation. */
    private final Map<Removal, Long> csns = new ConcurrentHashMap<>();

    AbandonedObjects(DatabaseContext context) {
        this.context = context;
    }

    /** Adds an object, which need not exist. */
    public void add(Removal removal) {
        csns.put(removal, context.pipeline.tip().csn());
    }

    /** Adds a shadow table, which need not exist. */
    public void addShadow(long id) {
        add(version -> version.table(id) == null ? List.of() : List.of(new CatalogChange.DropTable(id)));
    }

    /** Drops the objects without waiting for the commits. */
    public void drop() {
        if (!csns.isEmpty()) {
            csns.forEach(this::drop);
        }
    }

    private void drop(Removal removal, long csn) {
        DatabaseVersion confirmed = context.pipeline.confirmed();
        if (confirmed.csn() >= csn && removal.from(confirmed).isEmpty()) {
            csns.remove(removal);
            return;
        }
        List<CatalogChange> changes = removal.from(context.pipeline.tip());
        if (!changes.isEmpty() && context.pipeline.writeError() == null) {
            try {
                Changes drop = new Changes(changes, WriteSet.EMPTY, Map.of());
                context.releaseDiskReserveFor(drop);
                context.pipeline.prepare(drop, Durability.DEFAULT, null);
                context.afterCommit(MaintenanceScheduler.UNKNOWN_BYTES);
            } catch (TarnException e) {
                // A later transaction, the next leader or the next open removes the object.
            }
        }
    }
}
