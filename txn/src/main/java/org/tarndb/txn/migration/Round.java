package org.tarndb.txn.migration;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.ColumnGroup;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.index.EntryScan;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;

/** One pass over the stages of a migration, which brings their results up to one confirmed version. Not thread-safe. */
final class Round {
    static final int ROWS_PER_CHECK = 256;

    /** The number of stages above which passing every change through each stage is too slow. */
    private static final int SHORT_MIGRATION_STAGES = 3;

    /** The size of a round that is small enough to be repeated while writers wait. */
    private static final long SMALL_ROWS = 2_000;

    /** A round counts as recomputing a table if it exceeds both of these limits. */
    private static final long RECOMPUTED_ROWS = 100_000;

    private static final long RECOMPUTED_ROWS_PER_CHANGE = 200;

    private final RunningStatement statement;
    private final Migration migration;
    private final DatabaseVersion version;
    /** The results of the stages so far, by table ID. */
    private final Map<Long, TableVersion> results = new HashMap<>();

    /** The most changes that one stage has found in its inputs, by the ID of the table that it writes. */
    private final Map<Long, Long> changesByTarget = new HashMap<>();

    private final boolean isLong;
    private long rows;
    /** The rows that the stages have processed, without those for storing their results. */
    private long stageRows;

    private long changedRows;

    /** Waits until the version is confirmed, because an error must not depend on a commit that may roll back. */
    Round(Migration migration, RunningStatement statement, DatabaseVersion version) {
        this.migration = migration;
        this.statement = statement;
        this.version = version;

        this.isLong = statement.transaction().deferred().stages().size() > SHORT_MIGRATION_STAGES;
        statement.waits().awaitConfirmed(version);
        statement.transaction().views().advanceReadVersion(version);
        statement.transaction().deferred().locks().keySet().forEach(id -> migration.follow(version, id));
    }

    Migration migration() {
        return migration;
    }

    RunningStatement statement() {
        return statement;
    }

    DatabaseVersion version() {
        return version;
    }

    /** Returns whether the migration had more than {@link #SHORT_MIGRATION_STAGES} when the round started. */
    boolean isLong() {
        return isLong;
    }

    SortSpace sorts() {
        return statement.transaction().sorts();
    }

    /** Returns the space for the maps that stages keep between rounds. */
    StoreSpace space() {
        return sorts().stores().hasDirectory() ? sorts().stores().diskSpace(null) : StoreSpace.HEAP;
    }

    /** Returns the primary key of a new row, or else a new row ID. */
    byte[] newKey(TableDef table, byte[] row) {
        return table.hasPrimaryKey()
                ? table.keyCodec().keyOf(table.layout(), row)
                : KeyCodec.ROW_ID.encode(statement.transaction().context().nextRowId(table.id()));
    }

    /** Returns a table as the stages so far have left it, or null if none of them writes it. */
    @Nullable
    TableVersion result(long tableId) {
        return results.get(tableId);
    }

    /** Takes over the results of a round that has run the same stages at the same version. */
    void reuse(Round earlier) {
        results.putAll(earlier.results);
    }

    void run(Stage stage) {
        long before = changedRows;
        stage.advance(this);
        stageRows = rows;
        changesByTarget.merge(stage.tableId(), changedRows - before, Math::max);
        TableVersion input = stage.result() == null ? null : results.put(stage.tableId(), stage.result());
        if (input != null && stage.insertsRows()) {
            runUncounted(() -> stage.reportReassignedKeys(this, input));
        }
    }

    /** Returns the number of rows and keys that the round has processed. */
    long rows() {
        return rows;
    }

    boolean isSmall() {
        return rows <= SMALL_ROWS;
    }

    /** Returns whether the round is large because of the number of changes, and not because of their effects. */
    boolean hasManyChanges() {
        return changedRows > SMALL_ROWS;
    }

    /** Returns whether a few changes have affected much of a table, so that slower writers would not help. */
    boolean recomputes() {
        return stageRows > RECOMPUTED_ROWS && stageRows > RECOMPUTED_ROWS_PER_CHANGE * changedRows;
    }

    /** Estimates the number of rows that writers have changed, each of which passes through all stages of its table. */
    long concurrentChanges() {
        return changesByTarget.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Runs a small step whose rows do not count, because their number is independent of the writers. */
    void runUncounted(Runnable step) {
        long rowsBefore = rows;
        long changedBefore = changedRows;
        throwIfCancelled();
        step.run();
        rows = rowsBefore;
        changedRows = changedBefore;
    }

    void countRow() {
        if (++rows % ROWS_PER_CHECK == 0) {
            throwIfCancelled();
        }
    }

    void countRows(long count) {
        rows += count;
    }

    void throwIfCancelled() {
        StatementJob job = migration.job();
        if (job != null) {
            job.poll();
        }
        migration.guard().pollWriters();
        statement.throwIfCancelled();
    }

    /** Visits the rows that differ between two versions of a table, in key order. */
    void forEachChange(TableVersion before, TableVersion after, Consumer<DiffCursor<byte[]>> action) {
        if (before.rows() == after.rows()) {
            return;
        }
        DiffCursor<byte[]> change = after.rows().changesSince(before.rows(), KeyRange.all(), this::throwIfCancelled);
        while (change.next()) {
            countRow();
            if (!Arrays.equals(change.before(), change.after())) {
                changedRows++;
                action.accept(change);
            }
        }
    }

    /** Visits the entries of a store in key order. */
    void forEach(SortedStore store, BiConsumer<byte[], byte[]> action) {
        EntryScan.forEachRow(store, sorts(), (key, value) -> {
            countRow();
            action.accept(key, value);
        });
    }

    /** Visits the rows of a table for the first result of a stage, within the rate limit of its job. */
    void scan(TableVersion table, BiConsumer<byte[], byte[]> action) {
        StatementJob job = migration.job();
        forEach(table.rows(), (key, row) -> {
            if (job != null) {
                job.afterRead(1);
            }
            action.accept(key, row);
        });
    }

    /** Behaves like {@link #scan}, but may skip the columnar blocks that pass a test, without assembling their rows. */
    void scanExcept(TableVersion table, Predicate<ColumnGroup> isSkipped, BiConsumer<byte[], byte[]> action) {
        StatementJob job = migration.job();
        Cursor<byte[]> cursor = table.rows().uncachedCursor(KeyRange.all());
        for (boolean hasRow = cursor.next(); hasRow; ) {
            RowBatch batch = new RowBatch(ROWS_PER_CHECK, sorts().scratchBytes(), true);
            for (; hasRow && batch.room() > 0; hasRow = cursor.next()) {
                batch.add(cursor, null);
            }
            boolean skips =
                    IntStream.range(0, batch.stretchCount()).allMatch(i -> isSkipped.test(batch.stretch(i).group));
            for (int i = 0; i < batch.size(); i++) {
                countRow();
                if (job != null) {
                    job.afterRead(1);
                }
                if (!skips || batch.isSingle(i)) {
                    action.accept(batch.key(i), batch.row(i));
                }
            }
        }
    }

    /** Returns a row with all its large values, so that it can be written to another version of its table. */
    static byte @Nullable [] attach(TableDef table, TableVersion data, byte @Nullable [] row) {
        return row == null ? null : data.largeValues().attach(table, row, ordinal -> true);
    }

    /** Returns a row with the large values that are needed to write it in place of another row. */
    static byte @Nullable [] attachNew(
            TableDef table, TableVersion data, byte @Nullable [] row, byte @Nullable [] replaced) {
        return row == null
                ? null
                : data.largeValues().attach(table, row, ordinal -> newValue(table, row, replaced, ordinal) != null);
    }

    /** Returns the approximate length of the result of {@link #attachNew}, without reading any large value. */
    static long bytesToWrite(TableDef table, byte @Nullable [] row, byte @Nullable [] replaced) {
        if (row == null) {
            return 0;
        }
        long bytes = row.length;
        for (int i = 0; i < table.columns().size(); i++) {
            LargeValue value = newValue(table, row, replaced, i);
            bytes += value == null ? 0 : value.sizeBytes();
        }
        return bytes;
    }

    private static @Nullable LargeValue newValue(TableDef table, byte[] row, byte @Nullable [] replaced, int ordinal) {
        LargeValue value = table.layout().largeValue(row, ordinal);
        return value != null && replaced != null && value.equals(table.layout().largeValue(replaced, ordinal))
                ? null
                : value;
    }

    /**
     * Returns a private copy of a table that has exactly the indexes of a definition. Builds the missing ones.
     *
     * @throws TarnException UNIQUE_VIOLATION, or the error of an index expression
     */
    TableVersion fork(TableDef table, TableVersion data) {
        TableVersion copy = retain(table, data).fork();
        for (IndexEntries index : table.entries()) {
            IndexVersion built = copy.index(index.index().id());
            if (built == null || !built.isComplete()) {
                copy = copy.withIndex(build(index, copy));
            }
        }
        return copy;
    }

    /** Returns a table without the indexes and large values that a definition lacks. */
    static TableVersion retain(TableDef table, TableVersion data) {
        return data.retainIndexes(table).withLargeValues(data.largeValues().retainColumns(table));
    }

    /** Returns whether {@link #fork} would have no index to build. */
    static boolean hasIndexes(TableDef table, TableVersion data) {
        return table.indexes().stream()
                .map(index -> data.index(index.id()))
                .allMatch(built -> built != null && built.isComplete());
    }

    private IndexVersion build(IndexEntries index, TableVersion data) {
        SortedStore entries = IndexLoader.entries(
                index,
                data.rows(index),
                SortedStore.empty(),
                true,
                sorts(),
                SortSpace.defaultBytes(),
                this::throwIfCancelled);
        IndexLoader.Duplicate duplicate =
                index.index().unique() ? IndexLoader.findDuplicate(index, entries, this::throwIfCancelled) : null;
        if (duplicate != null) {
            throw IndexLoader.duplicateError(index.table(), index, duplicate.entry(), duplicate.next());
        }
        return new IndexVersion(index.index().id(), entries, BuildCursor.END);
    }

    /** Applies row changes to a private table. */
    TableVersion apply(TableDef table, TableVersion data, SortedStore changes, boolean checksUniqueness) {
        return apply(table, data, changesOf(table, changes), checksUniqueness);
    }

    static Changes changesOf(TableDef table, SortedStore rows) {
        return Changes.ofRows(WriteSet.EMPTY.with(table.id(), rows));
    }

    TableVersion apply(TableDef table, TableVersion data, Changes changes, boolean checksUniqueness) {
        TableVersion after = applyOnHeap(table, data, changes, checksUniqueness);
        if (after != data) {
            spill(sorts().stores().space(table), after.rows(), data.rows());
            for (IndexEntries index : table.entries()) {
                IndexVersion before = data.index(index.index().id());
                IndexVersion changed = after.index(index.index().id());
                if (before != null && changed != null) {
                    spill(sorts().stores().space(index), changed.entries(), before.entries());
                }
            }
            for (int column : after.largeValues().columnIds()) {
                spill(
                        sorts().stores().space(table),
                        after.largeValues().store(column),
                        data.largeValues().store(column));
            }
        }
        return after;
    }

    /** Applies a few changes without a spill, which would also write the memtable that the table shares with others. */
    TableVersion applyOnHeap(TableDef table, TableVersion data, Changes changes, boolean checksUniqueness) {
        return ChangeApplier.applyRows(table, data, changes, checksUniqueness, sorts(), this::throwIfCancelled);
    }

    private void spill(StoreSpace space, SortedStore store, SortedStore earlier) {
        if (store != earlier && store.heapBytes() > sorts().scratchBytes()) {
            space.spill(store, earlier, this::throwIfCancelled);
        }
    }
}
