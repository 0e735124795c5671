package org.tarndb.planner.command.snapshot;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.Snapshots;

/**
 * Drops a publication. Its table snapshots remain readable.
 *
 * <p>The manifest store cannot take part in the transaction, so its entries are deleted after the commit. Unless FORCE
 * is specified, the store must first complete its pending work, which also shows that it is reachable.
 */
record DropPublicationPlan(String name, boolean ifExists, boolean force) implements CommandPlan {
    @Override
    public String command() {
        return "DROP PUBLICATION";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        Catalog catalog = session.view().catalog();
        PublicationDef publication = catalog.publications().get(name);
        if (publication != null && !force) {
            settle(session, publication, catalog);
        }
        session.write(scope -> {
            if (!ifExists || scope.view().catalog().publications().containsKey(name)) {
                scope.dropPublication(name);
            }
        });
        return null;
    }

    private void settle(SessionControl session, PublicationDef publication, Catalog catalog) {
        List<TableDef> tables = publication.tableIds().stream()
                .map(catalog::table)
                .filter(Objects::nonNull)
                .toList();
        try {
            Snapshots.provider().settle(session.context().snapshotCall(), SnapshotLocation.of(publication), tables);
        } catch (TarnException e) {
            if (session.cancellation().isCancelled()) {
                throw e;
            }
            throw e.wrap(e.code(), "could not drop publication \"" + name + "\": " + e.primaryMessage())
                    .withHint("Retry when the manifest store is available, or use DROP PUBLICATION " + name
                            + " FORCE, which may leave entries in the store.");
        }
    }
}
