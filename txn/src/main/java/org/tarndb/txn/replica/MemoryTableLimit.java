package org.tarndb.txn.replica;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.view.WriteSet;

/** The bound on the memory tables of a cluster, whose nodes cannot reject a commit once it is in the log. */
record MemoryTableLimit(long limitBytes) implements CommitPipeline.Limit {
    /** Throws OUT_OF_MEMORY if a commit grows the memory tables, and they then exceed the limit. */
    @Override
    public void check(DatabaseVersion before, DatabaseVersion after, WriteSet rows) {
        boolean mayGrow = before.catalog() != after.catalog();
        for (int i = 0; i < rows.tableCount() && !mayGrow; i++) {
            TableDef table = after.catalog().table(rows.tableId(i));
            mayGrow = sizeBytes(after, table) > sizeBytes(before, table);
        }
        long bytes = mayGrow ? sizeBytes(after) : 0;
        if (bytes > limitBytes && bytes > sizeBytes(before)) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "memory tables exceed the memory limit")
                    .withDetail("The tables would need " + MemoryAccount.formatSize(bytes) + ", and the limit is "
                            + MemoryAccount.formatSize(limitBytes) + ".")
                    .withHint("Delete rows, use the lsm engine, or increase memory_limit on all nodes.");
        }
    }

    private static long sizeBytes(DatabaseVersion version) {
        long bytes = 0;
        for (TableDef table : version.catalog().tables()) {
            bytes += sizeBytes(version, table);
        }
        return bytes;
    }

    private static long sizeBytes(DatabaseVersion version, @Nullable TableDef table) {
        TableVersion data = table == null || table.engine() != TableEngine.MEMORY ? null : version.table(table.id());
        if (data == null) {
            return 0;
        }
        long rowBytes = StoreStatus.of(data.rows()).loadedBytes();
        long bytes = rowBytes;
        for (IndexVersion index : data.indexes()) {
            // The steps of a build are not commits, so its registration must account for the whole index.
            bytes += Math.max(StoreStatus.of(index.entries()).loadedBytes(), index.isComplete() ? 0 : rowBytes);
        }
        return bytes;
    }
}
