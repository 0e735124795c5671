package org.tarndb.txn.schema;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;

/** The operations of a running statement on indexes. See {@link SchemaEditor} for the locking rules and errors. */
public final class IndexEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;
    private final SchemaEditor schema;

    IndexEditor(RunningStatement statement, SchemaEditor schema) {
        this.transaction = statement.transaction();
        this.statement = statement;
        this.schema = schema;
    }

    /** Builds an index within the transaction, blocking writers. Throws UNIQUE_VIOLATION or DUPLICATE_TABLE. */
    public IndexDef createIndex(TableDef planned, IndexSpec spec) {
        ObjectName name = new ObjectName(planned.name().schema(), spec.name());
        schema.lockToScan(planned);
        DatabaseVersion tip = statement.tip();
        TableDef table = statement.requireUnaltered(planned);
        IndexDef index = newIndex(table.id(), spec);
        if (!index.isOwnedByForeignKey()) {
            schema.reserveName(name);
        }
        CatalogChange.CreateIndex create = new CatalogChange.CreateIndex(index);
        if (schema.defers(table, DdlPlan.Work.Kind.INDEX, index.name())) {
            statement.changeCatalog(create);
            return index;
        }
        IndexEntries entries = tableAfter(create, index.tableId()).entries(index);
        new BlockingIndexBuild(statement, tip, table, sortBytes(spec))
                .build(create, entries, IndexLoader::duplicateError);
        return index;
    }

    IndexDef newIndex(long tableId, IndexSpec spec) {
        long id = schema.nextId();
        return new IndexDef(
                id, spec.name(), tableId, spec.shape().withFill(id, false), spec.constraint(), IndexState.ACTIVE);
    }

    private static long sortBytes(IndexSpec spec) {
        String requested = spec.options().get(IndexOption.MEMORY.name());
        return requested == null ? SortSpace.defaultBytes() : Long.parseLong(requested);
    }

    private TableDef tableAfter(CatalogChange change, long tableId) {
        TableDef table = statement.catalog().after(change).table(tableId);
        if (table == null) {
            throw TarnException.internal("locked table is missing from the catalog");
        }
        return table;
    }

    /**
     * Rebuilds an index within the transaction, blocking writers.
     *
     * @param training returns the index's new {@linkplain IndexShape#centroids centroids}, once the table is locked
     * @throws TarnException UNDEFINED_OBJECT, INDEX_CORRUPTED if the rows violate a unique index, or
     *     OBJECT_NOT_IN_STATE if the index is being built
     */
    public void reindex(TableDef planned, String name, BiFunction<TableDef, IndexShape, String> training) {
        schema.lockToScan(planned);
        DatabaseVersion tip = statement.tip();
        TableDef table = statement.currentTable(planned);
        IndexDef index = table.indexes().stream()
                .filter(candidate -> candidate.name().equals(name))
                .min(Comparator.comparing(IndexDef::isOwnedByForeignKey))
                .orElseThrow(
                        () -> new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist"));
        if (!index.isActive()) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE, "cannot reindex \"" + name + "\" while it is being built");
        }
        if (schema.defers(table, DdlPlan.Work.Kind.INDEX, name)) {
            schema.recorder().requireBlocking("Only REINDEX ... ONLINE rebuilds an index in the background.");
            return;
        }
        if (index.shape().fill() != null) {
            renewFill(table, index);
            table = statement.currentTable(table);
        }
        String centroids = training.apply(table, index.shape());
        CatalogChange reindex = new CatalogChange.Reindex(table.id(), index.id(), centroids);
        table = table.withCentroids(index.id(), centroids);
        new BlockingIndexBuild(statement, tip, table, SortSpace.defaultBytes())
                .build(reindex, table.entries(index), IndexLoader::corruptionError);
    }

    /** Discards the results that the rows hold for an index. The caller must fill the rows again. */
    void renewFill(TableDef table, IndexDef index) {
        if (table.replacementOf(index.id()) != null) {
            throw new TarnException(ErrorCode.OBJECT_IN_USE, "index \"" + index.name() + "\" is already being rebuilt");
        }
        schema.changeTable(table.id(), new TableChange.SetFill(index.id(), schema.freshId(), TimeZones.rulesVersion()));
    }

    /**
     * Renames an index and its UNIQUE constraint, if any. Does not block writers or an online build.
     *
     * @throws TarnException UNDEFINED_OBJECT, DUPLICATE_TABLE, DUPLICATE_OBJECT, or OBJECT_NOT_IN_STATE if the index
     *     belongs to a foreign key
     */
    public void renameIndex(ObjectName name, String newName) {
        IndexDef index = lockIndex(name, LockMode.SHARE_UPDATE_EXCLUSIVE);
        if (index.isOwnedByForeignKey()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot rename index \"" + name + "\" because it belongs to a foreign key")
                    .withHint("Use ALTER TABLE ... RENAME CONSTRAINT instead.");
        }
        if (index.constraint()) {
            schema.constraints().lockConstraintNames(tableOf(index), name, newName);
        }
        renameIndex(index, name, newName);
    }

    void renameIndex(IndexDef index, ObjectName name, String newName) {
        statement.locks().lock(CatalogLocks.ofName(name), LockMode.EXCLUSIVE);
        if (!index.isOwnedByForeignKey()) {
            schema.reserveName(new ObjectName(name.schema(), newName));
        }
        schema.changeTable(index.tableId(), new TableChange.RenameIndex(index.id(), newName));
    }

    /** Replaces the storage parameters of an index, after locking its table in a mode. */
    public void setParameters(ObjectName name, LockMode mode, Function<IndexShape, List<String>> parameters) {
        IndexDef index = lockIndex(name, mode);
        schema.changeTable(
                index.tableId(), new TableChange.SetIndexParameters(index.id(), parameters.apply(index.shape())));
    }

    /** Replaces the tuning of a key part. Does not block writers or an online build. */
    public void tune(IndexDef locked, int part, List<String> tuning) {
        schema.changeTable(locked.tableId(), new TableChange.TuneIndex(locked.id(), part, tuning));
    }

    private TableDef tableOf(IndexDef index) {
        return Objects.requireNonNull(statement.catalog().table(index.tableId()));
    }

    /** Locks the table of an index and then the index's name, in the same order as other DDL. */
    public IndexDef lockIndex(ObjectName name, LockMode tableMode) {
        IndexDef index = statement.catalog().index(name);
        long lockedTableId;
        do {
            lockedTableId = index == null ? 0 : index.tableId();
            if (index != null) {
                statement.locks().lock(LockKey.table(lockedTableId), tableMode);
            }
            statement.locks().lock(CatalogLocks.ofName(name), LockMode.EXCLUSIVE);
            index = requireIndex(name);
        } while (index.tableId() != lockedTableId);
        transaction.views().advanceReadVersion(statement.tip());
        return index;
    }

    /**
     * Locks an index in order to drop it.
     *
     * @param concurrently whether writers continue, which is safe only in the last statement of a transaction
     */
    public IndexDef lockToDrop(ObjectName name, boolean concurrently) {
        if (concurrently) {
            statement.dropIndexesConcurrently();
        }
        return lockIndex(name, concurrently ? LockMode.ROW_EXCLUSIVE : LockMode.ACCESS_EXCLUSIVE);
    }

    private IndexDef requireIndex(ObjectName name) {
        IndexDef index =
                statement.catalog(candidate -> candidate.index(name) != null).index(name);
        if (index == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist");
        }
        return index;
    }

    /** Removes a locked index that no foreign key references. A running build ends when the transaction commits. */
    void remove(TableDef table, IndexDef index) {
        schema.constraints().replaceSupportingIndex(table, index.id());
        statement.changeCatalog(new CatalogChange.DropIndex(index));
    }
}
