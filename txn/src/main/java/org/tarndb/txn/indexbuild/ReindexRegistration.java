package org.tarndb.txn.indexbuild;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.lock.LockKey;

/** The registration for {@code REINDEX ... ONLINE}. It adds a hidden copy of the index that reserves no name. */
final class ReindexRegistration extends Registration {
    private final long id;
    private final long replacedId;
    private final SortedMap<String, String> options;
    private IndexDef index;

    ReindexRegistration(TableDef plannedTable, IndexDef replaced, long id, SortedMap<String, String> options) {
        super(plannedTable);
        this.id = id;
        this.replacedId = replaced.id();
        this.options = options;
        this.index = copyOf(replaced);
    }

    private IndexDef copyOf(IndexDef replaced) {
        return new IndexDef(
                id,
                replaced.name(),
                replaced.tableId(),
                replaced.shape(),
                replaced.constraint(),
                IndexState.BUILDING,
                options,
                replacedId);
    }

    @Override
    List<LockKey> nameLocks() {
        return List.of();
    }

    @Override
    List<CatalogChange> changes(Catalog catalog, TableDef table) {
        IndexDef replaced = table.index(replacedId);
        if (replaced == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + index.name() + "\" does not exist");
        }
        if (!replaced.isPublic()) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    "cannot reindex index \"" + replaced.name() + "\" while it is being built");
        }
        if (table.replacementOf(replacedId) != null) {
            throw new TarnException(
                            ErrorCode.OBJECT_IN_USE, "index \"" + replaced.name() + "\" is already being rebuilt")
                    .withHint("Wait for the rebuild, or cancel it with ALTER INDEX " + replaced.name()
                            + " CANCEL BUILD.");
        }
        index = copyOf(replaced);
        return List.of(new CatalogChange.CreateIndex(index));
    }

    @Override
    IndexDef index() {
        return index;
    }

    @Override
    @Nullable
    ForeignKeyTarget foreignKey() {
        return null;
    }
}
