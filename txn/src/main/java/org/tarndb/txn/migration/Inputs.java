package org.tarndb.txn.migration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.WriteSet;

/** The tables as one statement of a migration sees them, in any round. Not thread-safe. */
final class Inputs {
    /** A table that no earlier stage writes, and the committed data from which it was derived. */
    private record Unstaged(@Nullable TableVersion committed, TableVersion data) {}

    private final Changes changes;
    private final Catalog catalog;
    /** The text of the statement. */
    final String sql;

    private final Map<Long, Unstaged> unstaged = new HashMap<>();

    /** @param changes the transaction's changes before the statement */
    Inputs(Changes changes, Catalog catalog, String sql) {
        this.changes = changes;
        this.catalog = catalog;
        this.sql = sql;
    }

    List<CatalogChange> catalogChanges() {
        return changes.catalogChanges();
    }

    /**
     * Runs an action with the catalog, user, settings and timestamp of the statement. A stage must evaluate all of its
     * expressions in this way, so that they have the same value for the same row in every round.
     */
    void evaluate(Round round, MigrationSession.Settings settings, Numbering numbering, Runnable action) {
        settings.run(
                round.statement().cancellation(),
                () -> round.statement()
                        .transaction()
                        .runInSandbox(
                                catalogChanges(),
                                numbering,
                                WriteSet.EMPTY,
                                CatalogChange.NO_TABLE,
                                key -> false,
                                null,
                                action));
    }

    Catalog catalog() {
        return catalog;
    }

    TableDef table(long id) {
        return Objects.requireNonNull(catalog.table(id));
    }

    /** Returns a table as the round's stages so far have left it. */
    TableVersion read(Round round, long tableId) {
        TableVersion staged = round.result(tableId);
        return staged != null ? staged : readUnstaged(round, tableId);
    }

    /** Returns a table with the effects of the transaction's jobs and writes. A new index may be incomplete. */
    TableVersion readUnstaged(Round round, long tableId) {
        TableVersion committed =
                changes.writeSet().hasOwnBase(tableId) ? null : round.version().table(tableId);
        Unstaged known = unstaged.get(tableId);
        if (known == null || known.committed != committed) {
            known = new Unstaged(committed, withOwnChanges(round, table(tableId), committed));
            unstaged.put(tableId, known);
        }
        return known.data;
    }

    private TableVersion withOwnChanges(Round round, TableDef table, @Nullable TableVersion committed) {
        CatalogChange.CutOver cutOver = committed == null ? null : changes.cutOverOf(table.id());
        TableVersion data = cutOver != null
                ? cutOver.applyTo(round.version()).retainIndexes(table)
                : changes.writeSet().baseIn(round.version(), table.id()).retainIndexes(table);
        data = changes.withBuiltIndexes(table, data);
        for (IndexDef index : table.indexes()) {
            if (data.rows().isEmpty()) {
                data = data.withIndex(IndexVersion.empty(index.id()));
            } else if (data.index(index.id()) == null) {
                data = data.withIndex(IndexVersion.startBuild(index.id()));
            }
        }
        return changes.writeSet().writesOf(table.id()).isEmpty()
                ? data
                : round.apply(table, data.fork(), changes, false);
    }
}
