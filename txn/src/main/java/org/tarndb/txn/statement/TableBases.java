package org.tarndb.txn.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.VersionReadView;

/**
 * The rows and index entries to which the write set of a transaction with DDL applies. For each table, they come from
 * its last stage, or else from its provisional jobs, or else from the stored table and the blocking index builds.
 *
 * @param areJobsReady false while a DDL statement is running, because its definitions are ahead of the jobs
 */
record TableBases(Changes changes, DeferredWork deferred, boolean areJobsReady) implements VersionReadView.Bases {
    @Override
    public TableVersion baseIn(DatabaseVersion version, TableDef table) {
        TableVersion staged = deferred.resultOf(table.id());
        if (staged != null) {
            return staged;
        }
        CatalogChange.CutOver cutOver = pendingCutOver(table.id());
        if (deferred.rewrites().containsKey(table.id())) {
            return cutOver == null ? TableVersion.empty() : cutOver.applyTo(version);
        }
        return cutOver != null && cutOver.hasJobsIn(version.catalog().table(table.id()))
                ? cutOver.applyTo(version)
                : changes.withBuiltIndexes(table, changes.writeSet().baseIn(version, table.id()));
    }

    /** Returns whether {@link #baseIn} has exactly the entries of an index that the transaction creates or rebuilds. */
    boolean hasEntries(DatabaseVersion version, DatabaseVersion tip, long tableId, long indexId) {
        TableVersion staged = deferred.resultOf(tableId);
        if (staged != null) {
            return isComplete(staged, indexId);
        }
        TableVersion base = changes.writeSet().baseIn(version, tableId);
        if (deferred.covers(tableId)) {
            CatalogChange.CutOver cutOver = pendingCutOver(tableId);
            TableDef table = version.catalog().requireTable(tableId);
            Long taskId = cutOver != null && cutOver.hasJobsIn(table)
                    ? cutOver.lastJobIn(table).stores().get(indexId)
                    : null;
            return taskId != null && isComplete(base, taskId);
        }
        // Writers are excluded, so built entries match the tip. An older read snapshot may have other rows.
        return base.rows() == changes.writeSet().baseIn(tip, tableId).rows()
                && (base.rows().isEmpty() || changes.builtIndexes().containsKey(indexId) || isComplete(base, indexId));
    }

    private CatalogChange.@Nullable CutOver pendingCutOver(long tableId) {
        return areJobsReady && deferred.covers(tableId) ? changes.cutOverOf(tableId) : null;
    }

    private static boolean isComplete(TableVersion data, long indexId) {
        IndexVersion entries = data.index(indexId);
        return entries != null && entries.isComplete();
    }
}
