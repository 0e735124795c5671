package org.tarndb.snapshots.publication;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;

/** The rows of all partitions of a table in one temporary store, which lets the table be published like any other. */
final class PartitionedRows {
    /** The low bits of a row ID, which number the rows of one partition. The others hold the partition's ID. */
    private static final int ROW_BITS = 36;

    private PartitionedRows() {}

    /**
     * Returns a version in which each partitioned table among some holds the rows of its partitions. The caller must
     * keep the stores pinned while it uses that version.
     *
     * @throws TarnException OBJECT_NOT_IN_STATE if a partition lacks the primary key
     */
    static DatabaseVersion collect(
            DatabaseVersion version, List<TableDef> tables, StoreManager stores, Cancellation cancellation) {
        DatabaseVersion result = version;
        for (TableDef table : tables) {
            if (table.isPartitioned()) {
                if (table.hasPrimaryKey() && !version.catalog().isOnAllPartitions(table, ForeignKeyDef.PRIMARY_KEY)) {
                    throw new TarnException(
                                    ErrorCode.OBJECT_NOT_IN_STATE,
                                    "the primary key of " + table.describe() + " is not valid")
                            .withHint("Attach the key of each partition with ALTER INDEX.");
                }
                result = result.withTable(
                                table.id(),
                                TableVersion.empty().withRows(collect(version, table, stores, cancellation)))
                        .withRowsCsn(table.id(), version.csn());
            }
        }
        return result;
    }

    private static SortedStore collect(
            DatabaseVersion version, TableDef table, StoreManager stores, Cancellation cancellation) {
        SortSpace space = new SortSpace(SortFiles.NONE, new MemoryAccount(Long.MAX_VALUE), stores);
        StoreEditor rows = SortedStore.empty().edit();
        for (TableDef leaf : version.catalog().leavesOf(table)) {
            SortedStore stored =
                    Objects.requireNonNull(version.table(leaf.id())).rows(leaf, column -> true);
            long count = 0;
            for (Cursor<byte[]> row = stored.uncachedCursor(KeyRange.all()); row.next(); count++) {
                cancellation.throwIfCancelled();
                @Nullable Object[] values = new @Nullable Object[table.columns().size()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = leaf.layout().get(row.value(), leaf.ordinalOf(table, i));
                }
                long number = leaf.hasPrimaryKey()
                        ? count
                        : (Long) Objects.requireNonNull(KeyCodec.ROW_ID.decode(row.key())[0]);
                rows.put(
                        table.hasPrimaryKey() ? row.key() : KeyCodec.ROW_ID.encode(leaf.id() << ROW_BITS | number),
                        table.layout().encode(values));
                rows = space.spillIfLarge(rows, stores.changeSpace(), cancellation::throwIfCancelled);
            }
        }
        return rows.build();
    }
}
