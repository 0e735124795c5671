package org.tarndb.txn.commit;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.view.WriteSet;

/** Applies a transaction's changes to a database version: first the catalog changes, then the row changes. */
public final class ChangeApplier {
    private ChangeApplier() {}

    /**
     * Returns {@code base} with the changes applied and its CSN unchanged.
     *
     * @throws TarnException UNIQUE_VIOLATION or SCHEMA_CHANGED
     */
    public static DatabaseVersion apply(DatabaseVersion base, Changes changes, KeyGuard guard) {
        return apply(base, changes, guard, SortSpace.HEAP);
    }

    /**
     * Applies the changes, sorting in {@code sorts} when an index has no prebuilt entries.
     *
     * @throws TarnException UNIQUE_VIOLATION, SCHEMA_CHANGED, DISK_FULL or IO_ERROR
     */
    public static DatabaseVersion apply(DatabaseVersion base, Changes changes, KeyGuard guard, SortSpace sorts) {
        DatabaseVersion version = base;
        for (CatalogChange change : changes.catalogChanges()) {
            version = apply(version, change, changes, sorts);
        }
        requireUnreferenced(version.catalog(), changes);
        WriteSet writeSet = changes.writeSet();
        Set<Long> builtIndexIds = changes.builtIndexIds();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            Tree<byte[]> rows = writeSet.changes(i);
            TableDef table = version.catalog().table(writeSet.tableId(i));
            if (rows.isEmpty() || (table == null && isDropped(changes, writeSet.tableId(i)))) {
                continue;
            }
            if (table == null) {
                throw new TarnException(
                        ErrorCode.SCHEMA_CHANGED, "a table modified by this transaction was dropped concurrently");
            }
            TableVersion before = version.table(table.id());
            if (before == null) {
                throw TarnException.internal("table " + table + " is in the catalog but not in the version");
            }
            version = version.withTable(table.id(), RowChangeApplier.apply(table, before, rows, builtIndexIds, guard));
        }
        return version;
    }

    /** Checks for dangling foreign keys. Runs after all drops, because dropped tables may reference each other. */
    private static void requireUnreferenced(Catalog catalog, Changes changes) {
        for (CatalogChange change : changes.catalogChanges()) {
            if (change instanceof CatalogChange.DropTable drop) {
                drop.requireUnreferenced(catalog);
            }
        }
    }

    private static boolean isDropped(Changes changes, long tableId) {
        return changes.catalogChanges().contains(new CatalogChange.DropTable(tableId));
    }

    private static DatabaseVersion apply(
            DatabaseVersion version, CatalogChange change, Changes changes, SortSpace sorts) {
        Catalog catalog = change.applyTo(version.catalog());
        DatabaseVersion changed = version.withCatalog(catalog);
        if (change instanceof CatalogChange.CreateTable create) {
            return changed.withTable(create.table().id(), emptyTable(create.table()));
        }
        if (change instanceof CatalogChange.DropTable drop) {
            return changed.withoutTable(drop.tableId());
        }
        if (change instanceof CatalogChange.CreateIndex create) {
            IndexDef index = create.index();
            TableVersion table = requireTable(version, index.tableId());
            return changed.withTable(index.tableId(), table.withIndex(newIndex(catalog, index, table, changes, sorts)));
        }
        if (change instanceof CatalogChange.AlterTable alter && alter.isRewrite()) {
            TableDef table = catalog.table(alter.tableId());
            return table == null ? changed : changed.withTable(table.id(), emptyTable(table));
        }
        if (change instanceof CatalogChange.ActivateIndex activate) {
            return changed.withTable(
                    activate.index().tableId(), activateIndex(version, activate.index(), changes, sorts));
        }
        if (change instanceof CatalogChange.DropIndex drop) {
            IndexDef index = drop.index();
            TableVersion table = requireTable(version, index.tableId()).withoutIndex(index.id());
            IndexDef replacement = replacementOf(version.catalog(), index);
            return changed.withTable(
                    index.tableId(), replacement == null ? table : table.withoutIndex(replacement.id()));
        }
        if (change instanceof CatalogChange.SetSequencePosition set) {
            Map<Long, SequencePosition> positions = new HashMap<>(version.sequencePositions());
            positions.put(set.counterId(), set.position());
            return changed.withSequencePositions(positions);
        }
        if (change instanceof CatalogChange.Reindex reindex) {
            return changed.withTable(reindex.tableId(), reindex(changed, reindex, changes, sorts));
        }
        return changed;
    }

    private static TableVersion emptyTable(TableDef table) {
        TableVersion version = TableVersion.empty();
        for (IndexDef index : table.indexes()) {
            version = version.withIndex(IndexVersion.empty(index.id()));
        }
        return version;
    }

    private static IndexVersion newIndex(
            Catalog catalog, IndexDef index, TableVersion table, Changes changes, SortSpace sorts) {
        if (!index.isActive()) {
            return IndexVersion.startBuild(index.id());
        }
        SortedStore built = changes.builtIndexes().get(index.id());
        return new IndexVersion(
                index.id(), built != null ? built : load(catalog, index, table, changes, sorts), BuildCursor.END);
    }

    private static @Nullable IndexDef replacementOf(Catalog catalog, IndexDef index) {
        TableDef table = catalog.table(index.tableId());
        return table == null ? null : table.replacementOf(index.id());
    }

    private static TableVersion reindex(
            DatabaseVersion version, CatalogChange.Reindex reindex, Changes changes, SortSpace sorts) {
        TableVersion table = requireTable(version, reindex.tableId());
        TableDef def = version.catalog().table(reindex.tableId());
        IndexDef index = def == null ? null : def.index(reindex.indexId());
        if (index == null) {
            throw TarnException.internal("index " + reindex.indexId() + " to be rebuilt is not in the catalog");
        }
        SortedStore built = changes.builtIndexes().get(index.id());
        return table.withIndex(new IndexVersion(
                index.id(),
                built != null ? built : load(version.catalog(), index, table, changes, sorts),
                BuildCursor.END));
    }

    /** Activates an index. Build steps are not journaled, so during recovery the whole index is built here. */
    private static TableVersion activateIndex(
            DatabaseVersion version, IndexDef index, Changes changes, SortSpace sorts) {
        TableVersion table = requireTable(version, index.tableId());
        IndexVersion building = table.index(index.id());
        IndexVersion complete = building != null && building.isComplete()
                ? building
                : new IndexVersion(index.id(), load(version.catalog(), index, table, changes, sorts), BuildCursor.END);
        return index.isReplacement()
                ? table.withoutIndex(index.id())
                        .withIndex(new IndexVersion(index.replaces(), complete.entries(), BuildCursor.END))
                : table.withIndex(complete);
    }

    private static SortedStore load(
            Catalog catalog, IndexDef index, TableVersion table, Changes changes, SortSpace sorts) {
        TableDef def = catalog.table(index.tableId());
        if (def == null) {
            throw TarnException.internal("index " + index.name() + " has no table");
        }
        Tree<byte[]> changed = changes.writeSet().changesOf(index.tableId());
        return IndexLoader.entries(
                def.entries(index), table.rows(), changed, sorts, SortSpace.defaultBytes(), () -> {});
    }

    private static TableVersion requireTable(DatabaseVersion version, long tableId) {
        TableVersion table = version.table(tableId);
        if (table == null) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "the table of an index has been dropped");
        }
        return table;
    }
}
