package org.tarndb.txn.commit;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreTransitions;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/** Applies a transaction's changes to a database version: truncations, then catalog changes, then row changes. */
public final class ChangeApplier {
    private final Changes changes;
    /** A follower neither checks uniqueness nor builds indexes here. */
    private final boolean follower;

    private final SortSpace sorts;
    private Runnable cancellationCheck = () -> {};

    /** The indexes that get their entries after the last catalog change. Null if there are none. */
    private @Nullable Set<Long> unbuiltIds;

    ChangeApplier(Changes changes, boolean follower, SortSpace sorts) {
        this.changes = changes;
        this.follower = follower;
        this.sorts = sorts;
    }

    /**
     * Returns {@code base} with the changes applied and its CSN unchanged.
     *
     * @throws TarnException UNIQUE_VIOLATION or SCHEMA_CHANGED
     */
    public static DatabaseVersion apply(DatabaseVersion base, Changes changes) {
        return apply(base, changes, SortSpace.HEAP);
    }

    /**
     * Applies the changes, sorting in {@code sorts} when an index has no prebuilt entries.
     *
     * @throws TarnException UNIQUE_VIOLATION, SCHEMA_CHANGED, DISK_FULL or IO_ERROR
     */
    public static DatabaseVersion apply(DatabaseVersion base, Changes changes, SortSpace sorts) {
        return new ChangeApplier(changes, false, sorts).applyTo(base, PrefetchedRows.NONE);
    }

    /**
     * Applies changes that a leader has committed. Leaves the building of indexes to the background, and does not check
     * uniqueness, because a local build that is ahead of the leader's can see duplicates that the leader has admitted.
     */
    public static DatabaseVersion replay(DatabaseVersion base, Changes changes, SortSpace sorts) {
        return new ChangeApplier(changes, true, sorts).applyTo(base, PrefetchedRows.NONE);
    }

    /**
     * Returns one table as a commit would leave it, or throws the error that its rows would cause.
     *
     * @param base a version whose catalog, but not whose data, includes the changes
     * @param checksUniqueness if false, duplicates are kept, and an index without prebuilt entries stays incomplete
     */
    public static TableVersion preview(
            DatabaseVersion base,
            Changes changes,
            long tableId,
            boolean checksUniqueness,
            SortSpace sorts,
            Runnable cancellationCheck) {
        ChangeApplier applier = new ChangeApplier(changes, !checksUniqueness, sorts);
        applier.cancellationCheck = cancellationCheck;
        TableDef table = Objects.requireNonNull(base.catalog().table(tableId));
        TableVersion stored = changes.writeSet().baseIn(base, tableId);
        Set<Long> builtIndexIds = changes.builtIndexes().keySet();
        TableVersion data = TableVersion.empty().withRows(stored.rows()).withLargeValues(stored.largeValues());
        for (IndexDef index : table.indexes()) {
            IndexVersion kept = builtIndexIds.contains(index.id()) ? null : stored.index(index.id());
            data = data.withIndex(kept != null ? kept : applier.build(base.catalog(), index, data));
        }
        TableWrites rows = changes.writeSet().writesOf(tableId);
        return rows.isEmpty()
                ? data
                : requireTable(
                        applier.applyRows(base.withTable(tableId, data), table, rows, builtIndexIds, null), tableId);
    }

    /** Applies only the row changes for one table to a private version of that table. Throws like {@link #apply}. */
    public static TableVersion applyRows(
            TableDef table,
            TableVersion data,
            Changes rows,
            boolean checksUniqueness,
            SortSpace sorts,
            Runnable cancellationCheck) {
        TableWrites writes = rows.writeSet().writesOf(table.id());
        if (writes.isEmpty()) {
            return data;
        }
        ChangeApplier applier = new ChangeApplier(rows, !checksUniqueness, sorts);
        applier.cancellationCheck = cancellationCheck;
        DatabaseVersion version = DatabaseVersion.empty()
                .withCatalog(Catalog.empty().withShadow(table))
                .withTable(table.id(), data);
        return requireTable(
                applier.applyRows(version, table, writes, rows.builtIndexes().keySet(), null), table.id());
    }

    /** Empties the truncated tables, which completes the entries of any index that is being built on them. */
    private DatabaseVersion truncate(DatabaseVersion base) {
        DatabaseVersion version = base;
        WriteSet writeSet = changes.writeSet();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table =
                    writeSet.isTruncated(writeSet.tableId(i)) ? base.catalog().table(writeSet.tableId(i)) : null;
            if (table != null) {
                version = version.withTable(table.id(), emptyTable(table));
            }
        }
        return version;
    }

    /** Applies the changes, using the reads that were made in advance, by position in the write set. */
    DatabaseVersion applyTo(DatabaseVersion base, @Nullable PrefetchedRows[] prefetched) {
        DatabaseVersion version = changes.writeSet().hasTruncations() ? truncate(base) : base;
        if (!changes.catalogChanges().isEmpty()) {
            version = changeCatalog(version);
        }
        WriteSet writeSet = changes.writeSet();
        Set<Long> builtIndexIds = changes.builtIndexIds();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableWrites rows = writeSet.writes(i);
            TableDef table = version.catalog().table(writeSet.tableId(i));
            if (rows.isEmpty() || (table == null && isDropped(changes, writeSet.tableId(i)))) {
                continue;
            }
            if (table == null) {
                throw tableDroppedError();
            }
            version = applyRows(version, table, rows, builtIndexIds, i < prefetched.length ? prefetched[i] : null);
        }
        return version;
    }

    private DatabaseVersion changeCatalog(DatabaseVersion base) {
        DatabaseVersion version = base;
        for (CatalogChange change : changes.catalogChanges()) {
            if (change instanceof CatalogChange.AdoptRows adopt
                    && base.catalog().object(adopt.tableId()) instanceof TableDef table) {
                version = version.withTable(table.id(), emptyTable(table));
            }
        }
        for (CatalogChange change : changes.catalogChanges()) {
            version = separateRows(version, apply(version, change), change.tableId());
        }
        changes.requireUnreferenced(version.catalog(), 0);
        for (long tableId : changes.tableIds()) {
            version = buildRemaining(version, tableId);
            requireEntriesForCentroids(base, version, tableId);
        }
        return version;
    }

    /**
     * Returns a placeholder for an index. Only the final rows of a table are known to suit its final indexes, so
     * nothing is built for an index, a table or rows that a later change of the commit discards.
     */
    private IndexVersion buildLater(IndexDef index) {
        if (unbuiltIds == null) {
            unbuiltIds = new HashSet<>();
        }
        unbuiltIds.add(index.id());
        return IndexVersion.empty(index.id());
    }

    private DatabaseVersion buildRemaining(DatabaseVersion version, long tableId) {
        TableDef table = version.catalog().table(tableId);
        if (table == null || unbuiltIds == null) {
            return version;
        }
        TableVersion data = requireTable(version, tableId);
        for (IndexDef index : table.indexes()) {
            if (unbuiltIds.contains(index.id())) {
                data = data.withIndex(build(version.catalog(), index, data));
            }
        }
        return version.withTable(tableId, data);
    }

    /** Rejects a commit that gives an index other centroids but keeps its entries, as an outdated definition would. */
    private static void requireEntriesForCentroids(DatabaseVersion before, DatabaseVersion after, long tableId) {
        TableDef old = before.catalog().table(tableId);
        TableDef table = after.catalog().table(tableId);
        if (old == null || table == null || !old.hasInvertedIndex()) {
            return;
        }
        for (IndexDef index : old.indexes()) {
            IndexDef now = table.index(index.id());
            if (now != null
                    && !now.shape().centroids().equals(index.shape().centroids())
                    && requireTable(before, tableId).index(index.id())
                            == requireTable(after, tableId).index(index.id())) {
                throw TarnException.internal("index \"" + index.name() + "\" would not match its centroids");
            }
        }
    }

    /** Gives a table that may have lost a column its own store, so that trimming its rows affects no older version. */
    private static DatabaseVersion separateRows(DatabaseVersion before, DatabaseVersion after, long tableId) {
        TableDef old = before.catalog().table(tableId);
        TableDef table = after.catalog().table(tableId);
        if (old == null
                || table == null
                || !table.layout().hasDroppedColumns()
                || table.layout().schemaId() == old.layout().schemaId()) {
            return after;
        }
        TableVersion data = requireTable(after, tableId);
        return after.withTable(tableId, data.withRows(StoreTransitions.fork(data.rows())));
    }

    private DatabaseVersion applyRows(
            DatabaseVersion version,
            TableDef table,
            TableWrites rows,
            Set<Long> builtIndexIds,
            @Nullable PrefetchedRows prefetched) {
        TableVersion before = version.table(table.id());
        if (before == null) {
            throw TarnException.internal("table " + table + " is in the catalog but not in the version");
        }
        if (SpilledRows.mayHaveLargeEntries(table, rows)) {
            SpilledRows.spillForIndexes(table, before, rows, sorts, cancellationCheck);
        }
        return rows.hasRuns()
                ? new SpilledRows(table.id(), changes.writeSet(), builtIndexIds, !follower, sorts, cancellationCheck)
                        .prepare(version)
                : version.withTable(
                        table.id(),
                        new RowChangeApplier(table, before, rows, builtIndexIds, !follower, prefetched).apply());
    }

    static TarnException tableDroppedError() {
        return new TarnException(
                ErrorCode.SCHEMA_CHANGED, "a table modified by this transaction was dropped concurrently");
    }

    /** Returns whether a commit stores no rows for a table. The change log takes those of the operations. */
    static boolean isDropped(Changes changes, long tableId) {
        return tableId == ChangeStreams.OPERATIONS_ID
                || changes.catalogChanges().contains(new CatalogChange.DropTable(tableId));
    }

    private DatabaseVersion apply(DatabaseVersion version, CatalogChange change) {
        Catalog catalog = version.catalog().after(change);
        DatabaseVersion changed = version.withCatalog(catalog);
        if (change instanceof CatalogChange.CreateTable create) {
            return changed.withTable(create.table().id(), emptyTable(create.table()));
        }
        if (change instanceof CatalogChange.CreateShadow create) {
            TableVersion source = create.sourceId() == CatalogChange.NO_TABLE
                    ? TableVersion.empty()
                    : requireTable(version, create.sourceId())
                            .retainIndexes(create.table())
                            .fork();
            return changed.withTable(
                    create.tableId(),
                    source.withLargeValues(source.largeValues().retainColumns(create.table())));
        }
        if (change instanceof CatalogChange.AdoptRows adopt
                && !changes.writeSet().isTruncated(adopt.tableId())) {
            TableVersion table = requireTable(version, adopt.shadowId());
            for (IndexDef index :
                    Objects.requireNonNull(catalog.table(adopt.tableId())).indexes()) {
                table = table.withIndex(buildLater(index));
            }
            return changed.withTable(adopt.tableId(), table);
        }
        if (change instanceof CatalogChange.DropTable drop) {
            return changed.withoutTable(drop.tableId());
        }
        if (change instanceof CatalogChange.CreateIndex create) {
            IndexDef index = create.index();
            TableVersion table = requireTable(version, index.tableId());
            if (table.index(index.id()) != null) {
                return changed; // A job has built the index.
            }
            boolean startsBuild =
                    !index.isActive() || (create.background() && !table.rows().isEmpty());
            return changed.withTable(
                    index.tableId(),
                    table.withIndex(startsBuild ? IndexVersion.startBuild(index.id()) : buildLater(index)));
        }

        if (change instanceof CatalogChange.ActivateIndex activate) {
            return changed.withTable(activate.index().tableId(), activateIndex(version, activate.index()));
        }
        if (change instanceof CatalogChange.DropIndex drop) {
            IndexDef index = drop.index();
            TableVersion table = requireTable(version, index.tableId()).withoutIndex(index.id());
            IndexDef replacement = replacementOf(version.catalog(), index);
            return changed.withTable(
                    index.tableId(), replacement == null ? table : table.withoutIndex(replacement.id()));
        }
        if (change instanceof CatalogChange.PutJob put) {
            TableVersion table = requireTable(version, put.tableId());
            for (JobDef.Task task : put.job().tasks()) {
                long id = task.index().id();
                table = table.index(id) == null ? table.withIndex(IndexVersion.startBuild(id)) : table;
            }
            return changed.withTable(put.tableId(), table);
        }
        if (change instanceof CatalogChange.DropJob drop) {
            TableDef table = Objects.requireNonNull(catalog.table(drop.tableId()));
            return changed.withTable(
                    table.id(), requireTable(version, table.id()).retainIndexes(table));
        }
        if (change instanceof CatalogChange.CutOver cutOver) {
            return changed.withTable(cutOver.tableId(), cutOver(version, cutOver));
        }
        if (change instanceof CatalogChange.AlterTable alter) {
            TableVersion table = requireTable(version, alter.tableId());
            TableDef altered = Objects.requireNonNull(catalog.table(alter.tableId()));
            return changed.withTable(
                    altered.id(), table.withLargeValues(table.largeValues().retainColumns(altered)));
        }
        if (change instanceof CatalogChange.SetSequencePosition set) {
            return changed.withSequencePosition(set.counterId(), set.position());
        }
        if (change instanceof CatalogChange.PutObject put) {
            return withoutReplacedCounter(
                    changed, version.catalog().object(put.object().id()));
        }
        if (change instanceof CatalogChange.DropObject drop) {
            return withoutReplacedCounter(changed, version.catalog().object(drop.id()));
        }
        if (change instanceof CatalogChange.Reindex reindex) {
            return changed.withTable(reindex.tableId(), reindex(changed, reindex));
        }
        return changed;
    }

    /** Adopts the stores of a job. Rows cannot be incomplete, so a follower that lags behind copies the rest now. */
    private TableVersion cutOver(DatabaseVersion version, CatalogChange.CutOver cutOver) {
        TableDef table = Objects.requireNonNull(version.catalog().table(cutOver.tableId()));
        TableVersion data = requireTable(version, table.id());
        Long copyId = cutOver.lastJobIn(table).stores().get(table.id());
        for (JobDef.Task task : copyId == null
                ? List.<JobDef.Task>of()
                : table.jobs().ofTask(copyId).tasks()) {
            IndexVersion built = Objects.requireNonNull(data.index(task.index().id()));
            if ((task.kind() == JobDef.Task.Kind.COPY || task.kind() == JobDef.Task.Kind.VALUES)
                    && !built.isComplete()) {
                data = data.withIndex(load(table, task.index(), built, data));
            }
        }
        return cutOver.applyTo(table, data);
    }

    /** Discards the position of a dropped or restarted sequence on a follower. A leader does so without a record. */
    private DatabaseVersion withoutReplacedCounter(DatabaseVersion version, @Nullable SchemaObject before) {
        return follower
                        && before instanceof SequenceDef old
                        && !(version.catalog().object(old.id()) instanceof SequenceDef now
                                && now.counterId() == old.counterId())
                ? version.withSequencePosition(old.counterId(), null)
                : version;
    }

    /** Returns a table without rows that has the indexes of a definition. */
    public static TableVersion emptyTable(TableDef table) {
        TableVersion version = TableVersion.empty();
        for (IndexDef index : table.storedIndexes()) {
            version = version.withIndex(IndexVersion.empty(index.id()));
        }
        return version;
    }

    private static @Nullable IndexDef replacementOf(Catalog catalog, IndexDef index) {
        TableDef table = catalog.table(index.tableId());
        return table == null ? null : table.replacementOf(index.id());
    }

    private TableVersion reindex(DatabaseVersion version, CatalogChange.Reindex reindex) {
        TableVersion table = requireTable(version, reindex.tableId());
        TableDef def = version.catalog().table(reindex.tableId());
        IndexDef index = def == null ? null : def.index(reindex.indexId());
        if (index == null) {
            throw TarnException.internal("index " + reindex.indexId() + " to be rebuilt is not in the catalog");
        }
        return table.withIndex(buildLater(index));
    }

    /** Activates an index. Recovery builds it here if no checkpoint has stored the complete entries. */
    private TableVersion activateIndex(DatabaseVersion version, IndexDef index) {
        TableVersion table = requireTable(version, index.tableId());
        IndexVersion building = table.index(index.id());
        IndexVersion local = building != null && (building.isComplete() || follower)
                ? building
                : build(version.catalog(), index, table);
        return index.isReplacement()
                ? table.withoutIndex(index.id())
                        .withIndex(new IndexVersion(index.replaces(), local.entries(), local.cursor()))
                : table.withIndex(local);
    }

    private IndexVersion build(Catalog catalog, IndexDef index, TableVersion table) {
        SortedStore built = table.rows().isEmpty()
                ? SortedStore.empty()
                : changes.builtIndexes().get(index.id());
        if (built != null) {
            return new IndexVersion(index.id(), built, BuildCursor.END);
        }
        if (follower) {
            return IndexVersion.startBuild(index.id());
        }
        TableDef def = catalog.table(index.tableId());
        if (def == null) {
            throw TarnException.internal("index " + index.name() + " has no table");
        }
        return load(def, index, IndexVersion.startBuild(index.id()), table);
    }

    private IndexVersion load(TableDef def, IndexDef index, IndexVersion built, TableVersion table) {
        SortedStore changed = def.entries(index).isTask()
                ? SortedStore.empty()
                : changes.writeSet().changesOf(index.tableId());
        SortedStore loaded = IndexLoader.complete(
                def.entries(index),
                built,
                table.rows(def.entries(index)),
                changed,
                false,
                sorts,
                SortSpace.defaultBytes(),
                () -> {});
        return new IndexVersion(index.id(), loaded, BuildCursor.END);
    }

    private static TableVersion requireTable(DatabaseVersion version, long tableId) {
        TableVersion table = version.table(tableId);
        if (table == null) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "the table of an index has been dropped");
        }
        return table;
    }
}
