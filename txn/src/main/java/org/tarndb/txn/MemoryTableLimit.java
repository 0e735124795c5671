package org.tarndb.txn;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.memory.MemoryAccount;

/**
 * The bound on the memory tables of a database, which are not part of the memory pool. In a cluster, the leader must
 * also protect its followers, which cannot reject a commit once it is in the log.
 */
final class MemoryTableLimit implements CommitPipeline.Limit {
    /** The part of the maximum heap that the tables may use outside a cluster. */
    private static final double HEAP_FRACTION = 0.7;

    private final StoreManager stores;
    private final long limitBytes;
    private final boolean replicated;

    /** The growth after which all tables are measured again. Guarded by the commit latch. */
    private long allowanceBytes;

    /** @param poolBytes the size of the memory pool, which is the limit in a cluster, and otherwise its minimum */
    MemoryTableLimit(StoreManager stores, long poolBytes, boolean replicated) {
        this.stores = stores;
        this.replicated = replicated;
        this.limitBytes = replicated
                ? poolBytes
                : Math.max(poolBytes, (long) (Runtime.getRuntime().maxMemory() * HEAP_FRACTION));
    }

    /** Throws OUT_OF_MEMORY if a commit grows the memory tables, and they then exceed the limit. */
    @Override
    public void check(DatabaseVersion before, DatabaseVersion after) {
        if (!replicated && Runtime.getRuntime().totalMemory() < limitBytes) {
            allowanceBytes = 0; // The whole heap is still within the limit, so most commits measure nothing.
        } else {
            measure(before, after);
        }
    }

    private void measure(DatabaseVersion before, DatabaseVersion after) {
        long growth = 0;
        for (long id : after.changedSince(before)) {
            growth += sizeBytes(after, after.catalog().table(id))
                    - sizeBytes(before, before.catalog().table(id));
        }
        if (growth <= 0 || (allowanceBytes -= growth) >= 0) {
            return;
        }
        long bytes = 0;
        for (TableDef table : after.catalog().storedTables()) {
            bytes += sizeBytes(after, table);
        }
        allowanceBytes = (limitBytes - bytes) / 2; // The other half covers indexes that outgrow their estimates.
        if (bytes > limitBytes) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "memory tables exceed the memory limit")
                    .withDetail("The tables would need " + MemoryAccount.formatSize(bytes) + ", and the limit is "
                            + MemoryAccount.formatSize(limitBytes) + ".")
                    .withHint("Delete rows, use the lsm engine in a directory, or increase "
                            + (replicated ? "memory_limit on all nodes." : "the heap size."));
        }
    }

    private long sizeBytes(DatabaseVersion version, @Nullable TableDef table) {
        if (table == null
                || stores.engineOf(table) != TableEngine.MEMORY
                // On its own node, a shadow table shares its rows with a table or with the result of a stage.
                || (!replicated && version.catalog().object(table.id()) == null)) {
            return 0;
        }
        TableVersion data = version.table(table.id());
        if (data == null) {
            return 0;
        }
        long rowBytes = StoreStatus.of(data.rows()).loadedBytes();
        long bytes = rowBytes;
        for (SortedStore values : data.largeValues().stores()) {
            bytes += StoreStatus.of(values).loadedBytes();
        }
        for (IndexVersion index : data.indexes()) {
            // The steps of a build are not in the log, so its registration must account for the whole index.
            long reserved = replicated && !index.isComplete() ? rowBytes : 0;
            bytes += Math.max(StoreStatus.of(index.entries()).loadedBytes(), reserved);
        }
        return bytes;
    }
}
