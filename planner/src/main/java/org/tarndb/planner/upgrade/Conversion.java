package org.tarndb.planner.upgrade;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.view.WriteSet;

/** The conversion of a checkpointed version, or of the result of one commit. Modifies no existing file. */
final class Conversion {
    /** Smaller stores stay on the heap, as in a checkpoint, which saves a file for each. */
    private static final long MAX_INLINE_BYTES = 16 << 10;

    private final SortSpace sorts;
    private final boolean follower;
    private DatabaseVersion version;

    /** @param follower whether to leave the building of indexes to the caller */
    Conversion(DatabaseVersion version, SortSpace sorts, boolean follower) {
        this.version = version;
        this.sorts = sorts;
        this.follower = follower;
    }

    /**
     * Converts a checkpointed version. The rows are copied, because the filters of their runs have another hash function.
     * The indexes are built again, so that their keys are those that this version computes.
     */
    DatabaseVersion ofCheckpoint() {
        DatabaseVersion original = version;
        bind(Lists.map(version.catalog().objects(), SchemaObject::id));
        for (TableDef table : version.catalog().tables()) {
            LargeValues values = data(table).largeValues();
            for (int columnId : values.columnIds()) {
                values = values.with(columnId, copy(table, values.store(columnId), UnaryOperator.identity()));
            }
            version = version.withTable(table.id(), data(table).withLargeValues(values));
            rewrite(table);
            buildIndexes(table);
        }
        return version.withCsnsOf(original);
    }

    /** Applies the changes of a former commit to a converted version. */
    DatabaseVersion ofCommit(Changes changes) {
        Catalog before = version.catalog();
        // The commit has been checked, and its new indexes can be built only once they are bound.
        version = ChangeApplier.replay(version, changes, sorts);
        List<Long> changedIds = version.catalog().idsNotSharedWith(before);
        bind(changedIds);
        for (long id : changedIds) {
            TableDef table = version.catalog().table(id);
            if (table != null && !table.filledIndexes().isEmpty()) {
                rewrite(table);
            }
        }
        WriteSet written = changes.writeSet();
        for (int i = 0; i < written.tableCount(); i++) {
            TableDef table = version.catalog().table(written.tableId(i));
            if (table != null && !table.filledIndexes().isEmpty() && !changedIds.contains(table.id())) {
                fill(table, written.changes(i));
            }
        }
        Stream.concat(changedIds.stream(), changes.tableIds().stream())
                .flatMap(id -> Stream.ofNullable(version.catalog().table(id)))
                .forEach(this::buildIndexes);
        return version;
    }

    private TableVersion data(TableDef table) {
        return Objects.requireNonNull(version.table(table.id()));
    }

    private void bind(List<Long> ids) {
        if (ids.isEmpty()) {
            return;
        }
        // Tables come first, because analyzing the statements of a routine plans them with the indexes.
        for (boolean tables : List.of(true, false)) {
            Rebinder binder = new Rebinder(version);
            Catalog catalog = version.catalog();
            for (long id : ids) {
                SchemaObject object = Objects.requireNonNull(catalog.object(id));
                SchemaObject bound = object instanceof TableDef == tables ? binder.bind(object) : object;
                catalog = bound == object ? catalog : catalog.withObject(bound);
            }
            version = version.withCatalog(catalog);
        }
        for (TableDef table : version.catalog().tablesWithJobs()) {
            for (JobDef job : table.jobs()) {
                // A provisional job is dropped, or its transaction journals the changes again.
                if (ids.contains(table.id()) && !job.isProvisional()) {
                    version = version.withCatalog(
                            version.catalog().withTable(table.jobs().with(UnfinishedJobs.bind(job, table, version))));
                }
            }
        }
    }

    /** Copies the rows of a table with their fills, and discards the entries of its indexes and tasks. */
    private void rewrite(TableDef table) {
        LargeValues values = data(table).largeValues();
        UnaryOperator<byte[]> fill = fillsOf(table);
        TableVersion data = TableVersion.empty()
                .withRows(copy(table, data(table).rows(), fill))
                .withLargeValues(values);
        for (IndexDef index : table.storedIndexes()) {
            data = data.withIndex(IndexVersion.startBuild(index.id()));
        }
        version = version.withTable(table.id(), data);
    }

    private UnaryOperator<byte[]> fillsOf(TableDef table) {
        RowFills fills = RowFills.of(table, version.catalog());
        LargeValues values = data(table).largeValues();
        return fills.isEmpty()
                ? UnaryOperator.identity()
                : row -> {
                    try {
                        return fills.fill(row, values);
                    } catch (TarnException e) {
                        throw Rebinder.cannotUpgrade("an index of " + table.describe(), e);
                    }
                };
    }

    private SortedStore copy(TableDef table, SortedStore store, UnaryOperator<byte[]> mapper) {
        try (StoreLoader loader = sorts.stores().space(table).loader(MAX_INLINE_BYTES)) {
            for (Cursor<byte[]> entry = store.uncachedCursor(KeyRange.all()); entry.next(); ) {
                loader.add(entry.key(), mapper.apply(entry.value()));
            }
            return loader.build();
        }
    }

    /** Fills the rows that a commit has written. Until then, they have no entries in the indexes that need a fill. */
    private void fill(TableDef table, SortedStore written) {
        UnaryOperator<byte[]> fill = fillsOf(table);
        SortedStore rows = data(table).rows();
        try (StoreLoader loader = sorts.stores().space(table).forChanges().loader()) {
            for (Cursor<byte[]> entry = written.cursor(KeyRange.all()); entry.next(); ) {
                byte[] row = rows.get(entry.key());
                if (row != null) {
                    loader.add(entry.key(), fill.apply(row));
                }
            }
            version = ChangeApplier.replay(
                    version, Changes.ofRows(WriteSet.EMPTY.with(table.id(), loader.build())), sorts);
        }
    }

    /** Builds the active indexes that are incomplete. Unfinished jobs build theirs once the database is open. */
    private void buildIndexes(TableDef table) {
        for (IndexDef index : table.indexes()) {
            TableVersion data = data(table);
            if (follower
                    || !index.isActive()
                    || Objects.requireNonNull(data.index(index.id())).isComplete()) {
                continue;
            }
            IndexEntries codec = table.entries(index);
            try {
                SortedStore entries = IndexLoader.entries(
                        codec, data.rows(codec), SortedStore.empty(), false, sorts, SortSpace.defaultBytes(), () -> {});
                if (index.unique()
                        && codec.isComputed()
                        && IndexLoader.findDuplicate(codec, entries, () -> {}) != null) {
                    throw new TarnException(ErrorCode.UNIQUE_VIOLATION, "its expressions now yield duplicate keys");
                }
                if (entries.heapBytes() > MAX_INLINE_BYTES) {
                    sorts.stores().space(codec).spill(entries, () -> {});
                }
                version = version.withTable(
                        table.id(), data.withIndex(new IndexVersion(index.id(), entries, BuildCursor.END)));
            } catch (TarnException e) {
                throw Rebinder.cannotUpgrade("index \"" + index.name() + "\" of " + table.describe(), e);
            }
        }
    }
}
