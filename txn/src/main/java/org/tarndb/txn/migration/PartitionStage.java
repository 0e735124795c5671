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
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;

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
            this.routed = ChangeApplier.emptyTable(table);
        }

        private SortedStore current(Round round) {
            TableVersion before = routed;
            TableVersion after = Objects.requireNonNull(insert.result());
            if (after != before) {
                ScratchStore editor = new ScratchStore(round, rows);
                round.forEachChange(before, after, change -> {
                    byte[] old = Round.attach(table, before, change.before());
                    byte[] row = Round.attach(table, after, change.after());
                    if (old != null) {
                        editor.remove(IndexEntries.join(prefix(partitionOf(old)), change.key()));
                    }
                    if (row != null) {
                        TableDef partition = partitionOf(row);
                        editor.put(
                                IndexEntries.join(prefix(partition), change.key()),
                                round.statement().values().convert(table, row, partition, ordinal -> true));
                    }
                });
                rows = editor.build();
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

    /** The key in the partition of each routed row, by its key in {@link Routes}. */
    private SortedStore keys = SortedStore.empty();

    PartitionStage(Inputs inputs, TableDef table, Routes routes) {
        super(inputs, table.id());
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
    boolean insertsRows() {
        return true;
    }

    @Override
    void advance(Round round) {
        TableVersion input = inputs.read(round, table.id());
        SortedStore routed = routes.current(round);
        TableVersion old = result == null ? round.fork(table, input) : result;
        ScratchStore rows = new ScratchStore(round);
        ScratchStore newKeys = new ScratchStore(round, keys);
        // A key can pass from one row to another, so all removals come first.
        for (DiffCursor<byte[]> change = changes(round, routed); result != null && change.next(); ) {
            byte[] key = newKeys.remove(change.key());
            if (key != null) {
                rows.put(key, null);
            }
        }
        round.forEachChange(lastInput == null ? input : lastInput, input, change -> {
            if (change.before() == null) {
                rows.requireFree(table, old, change.key());
            }
            rows.copy(table, input, change.key());
        });
        long added = 0;
        for (DiffCursor<byte[]> change = changes(round, routed); change.next(); ) {
            byte[] row = change.after();
            if (row != null) {
                byte[] key = round.newKey(table, row);
                rows.requireFree(table, old, key);
                KeyLengths.checkRow(table, row);
                if (table.hasPrimaryKey()) {
                    round.statement().reportTaken(table, key, table, null, true, false);
                }
                byte[] stamped = round.statement().transaction().stamp(table, row);
                rows.put(key, round.statement().values().toStored(table, row, table, key, stamped));
                newKeys.put(change.key(), key);
                added++;
            }
        }
        writtenRows += added;
        result = round.apply(table, old, rows.build(), true);
        keys = newKeys.build();
        lastInput = input;
        lastRouted = routed;
    }

    private DiffCursor<byte[]> changes(Round round, SortedStore routed) {
        return routed.changesSince(lastRouted, KeyRange.prefix(prefix(table)), round::throwIfCancelled);
    }
}
