package org.tarndb.txn.migration;

import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.view.WriteSet;

/**
 * The stage that adds to one partition the rows that an INSERT has routed to it. The {@link DataStage} of the statement
 * writes a private copy of the partitioned table, which is never adopted.
 */
final class PartitionStage extends Stage {
    /** The rows that a statement inserts into a partitioned table, sorted by partition. */
    static final class Routes {
        private final Catalog catalog;
        private final TableDef table;
        private final DataStage insert;
        private TableVersion routed;

        /** The rows in the format of their partitions, by partition ID followed by the key in the private copy. */
        private SortedStore rows = SortedStore.empty();

        Routes(Catalog catalog, TableDef table, DataStage insert) {
            this.catalog = catalog;
            this.table = table;
            this.insert = insert;
            this.routed = Round.empty(table);
        }

        private SortedStore current(Round round) {
            TableVersion before = routed;
            TableVersion after = Objects.requireNonNull(insert.result());
            if (after != before) {
                StoreEditor[] editor = {rows.edit()};
                round.forEachChange(before, after, change -> {
                    byte[] old = Round.attach(table, before, change.before());
                    byte[] row = Round.attach(table, after, change.after());
                    if (old != null) {
                        editor[0].remove(IndexEntries.join(prefix(partitionOf(old)), change.key()));
                    }
                    if (row != null) {
                        TableDef partition = partitionOf(row);
                        editor[0].put(
                                IndexEntries.join(prefix(partition), change.key()),
                                round.statement().values().convert(table, row, partition, ordinal -> true));
                    }
                    editor[0] = round.sorts().spillIfLarge(editor[0], LinkIndex.space(round), round::throwIfCancelled);
                });
                rows = editor[0].build();
                routed = after;
            }
            return rows;
        }

        private TableDef partitionOf(byte[] row) {
            return Partitions.requireLeaf(table, ordinal -> table.layout().get(row, ordinal), id -> catalog);
        }
    }

    private final TableDef table;
    private final Routes routes;
    private SortedStore lastRouted = SortedStore.empty();
    private @Nullable TableVersion lastInput;
    private @Nullable TableVersion result;
    private long count;

    /** The key in the partition of each routed row, by its key in {@link Routes}. */
    private SortedStore keys = SortedStore.empty();

    PartitionStage(Inputs inputs, TableDef table, Routes routes) {
        super(inputs);
        this.table = table;
        this.routes = routes;
    }

    private static byte[] prefix(TableDef partition) {
        return ByteBuffer.allocate(Long.BYTES).putLong(partition.id()).array();
    }

    /** Returns whether inserting a row into a partition needs no steps beyond those of its ancestor {@code table}. */
    static boolean acceptsRowsOf(Catalog catalog, TableDef table, TableDef partition) {
        return partition.filledIndexes().isEmpty()
                && partition.triggers().stream()
                        .noneMatch(trigger -> trigger.events().contains(TriggerDef.Event.INSERT))
                && (partition.id() == table.id()
                        || (partition.checks().stream().allMatch(check -> partition.parentPart(check.id()) != null)
                                && table.columns().stream()
                                        .filter(ColumnDef::isGenerated)
                                        .allMatch(column -> Objects.equals(
                                                column.defaultSql(),
                                                partition
                                                        .columns()
                                                        .get(partition.ordinalOf(column.name()))
                                                        .defaultSql()))));
    }

    @Override
    public long tableId() {
        return table.id();
    }

    @Override
    public @Nullable TableVersion result() {
        return result;
    }

    @Override
    long writtenRows() {
        return count;
    }

    @Override
    void advance(Round round) {
        TableVersion input = inputs.read(round, table.id());
        SortedStore routed = routes.current(round);
        TableVersion old = result == null ? round.fork(table, input) : result;
        RowChanges rows = new RowChanges(round);
        StoreEditor newKeys = keys.edit();
        // A key can pass from one row to another, so all removals come first.
        for (DiffCursor<byte[]> change = changes(round, routed); result != null && change.next(); ) {
            byte[] key = newKeys.remove(change.key());
            if (key != null) {
                rows.put(key, null);
            }
        }
        round.forEachChange(lastInput == null ? input : lastInput, input, change -> {
            if (change.before() == null) {
                requireFree(change.key(), rows, old);
            }
            rows.copy(table, input, change.key());
        });
        long added = 0;
        for (DiffCursor<byte[]> change = changes(round, routed); change.next(); ) {
            byte[] row = change.after();
            if (row != null) {
                byte[] key = table.hasPrimaryKey()
                        ? table.keyCodec().keyOf(table.layout(), row)
                        : KeyCodec.ROW_ID.encode(
                                round.statement().transaction().context().nextRowId(table.id()));
                requireFree(key, rows, old);
                KeyLengths.checkRow(table, row);
                byte[] stamped = round.statement().transaction().stamp(table, row);
                rows.put(key, round.statement().values().toStored(table, row, table, key, stamped));
                newKeys.put(change.key(), key);
                newKeys = round.sorts().spillIfLarge(newKeys, LinkIndex.space(round), round::throwIfCancelled);
                added++;
            }
        }
        count = result == null ? added : count;
        result = round.apply(table, old, rows.build());
        keys = newKeys.build();
        lastInput = input;
        lastRouted = routed;
    }

    private DiffCursor<byte[]> changes(Round round, SortedStore routed) {
        return routed.changesSince(lastRouted, KeyRange.prefix(prefix(table)), round::throwIfCancelled);
    }

    private void requireFree(byte[] key, RowChanges rows, TableVersion old) {
        byte[] pending = rows.get(key);
        if (pending == null ? old.rows().get(key) != null : pending != WriteSet.DELETED) {
            throw DuplicateKeys.primaryKeyViolation(table, key);
        }
    }
}
