package org.tarndb.txn.replica;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.memory.MemoryAccount;

/** The bound on the memory tables of a cluster, whose nodes cannot reject a commit once it is in the log. */
final class MemoryTableLimit implements CommitPipeline.Limit {
    private final long limitBytes;

    /** The growth after which all tables are measured again. Guarded by the commit latch. */
    private long allowanceBytes;

    MemoryTableLimit(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Throws OUT_OF_MEMORY if a commit grows the memory tables, and they then exceed the limit. */
    @Override
    public void check(DatabaseVersion before, DatabaseVersion after) {
        long growth = 0;
        for (long id : after.changedSince(before)) {
            growth += sizeBytes(after, after.catalog().table(id))
                    - sizeBytes(before, before.catalog().table(id));
        }
        if (growth <= 0 || (allowanceBytes -= growth) >= 0) {
            return;
        }
        long bytes = sizeBytes(after);
        allowanceBytes = (limitBytes - bytes) / 2; // The other half covers indexes that outgrow their estimates.
        if (bytes > limitBytes) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "memory tables exceed the memory limit")
                    .withDetail("The tables would need " + MemoryAccount.formatSize(bytes) + ", and the limit is "
                            + MemoryAccount.formatSize(limitBytes) + ".")
                    .withHint("Delete rows, use the lsm engine, or increase memory_limit on all nodes.");
        }
    }

    private static long sizeBytes(DatabaseVersion version) {
        long bytes = 0;
        for (TableDef table : version.catalog().storedTables()) {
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
        for (SortedStore values : data.largeValues().stores()) {
            bytes += StoreStatus.of(values).loadedBytes();
        }
        for (IndexVersion index : data.indexes()) {
            // The steps of a build are not commits, so its registration must account for the whole index.
            bytes += Math.max(StoreStatus.of(index.entries()).loadedBytes(), index.isComplete() ? 0 : rowBytes);
        }
        return bytes;
    }
}
