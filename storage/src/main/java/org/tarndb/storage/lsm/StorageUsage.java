package org.tarndb.storage.lsm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;

/**
 * The totals over the stores of a database version. Except for {@code memoryTableBytes}, they cover only LSM tables,
 * and no restore points.
 *
 * @param durableBytes the part of {@code diskBytes} that does not belong to temporary tables
 * @param maxLayers the largest number of compactable layers in one store
 * @param dumpDue whether the memtables are full, or a table has changed its engine
 */
public record StorageUsage(
        long memtableBytes,
        long memoryTableBytes,
        long diskBytes,
        long durableBytes,
        long runs,
        int maxLayers,
        long compactionDebtBytes,
        boolean dumpDue) {
    /** Measures a version in time proportional to the number of stores and runs. Reads no file. */
    public static StorageUsage of(StoreManager stores, DatabaseVersion version) {
        return of(stores, NamedStore.allOf(version), IdleTables.Totals.ZERO);
    }

    static StorageUsage of(StoreManager stores, List<NamedStore> active, IdleTables.Totals idle) {
        long memtableBytes = idle.lsmBytes();
        long memoryTableBytes = idle.memoryBytes();
        long diskBytes = 0;
        long durableBytes = 0;
        long runs = 0;
        int maxLayers = 0;
        long debtBytes = 0;
        List<NamedStore> retained = new ArrayList<>();
        boolean dumpDue = false;
        for (NamedStore named : active) {
            if (stores.engineOf(named.table()) == TableEngine.MEMORY) {
                memoryTableBytes += named.store().heapBytes();
                dumpDue |= named.store().hasRuns() && !named.isShadow();
                continue;
            }
            if (named.isRetained()) { // These memtables do not grow, so they need not delay writers.
                retained.add(named);
                continue;
            }
            memtableBytes += named.store().heapBytes();
            if (!named.store().hasRuns()) {
                continue;
            }
            StoreStatus status = StoreStatus.of(named.store());
            diskBytes += status.diskBytes();
            durableBytes += named.table().name().isTemporary() ? 0 : status.diskBytes();
            runs += status.runs();
            maxLayers = Math.max(maxLayers, status.compactableLayers());
            debtBytes += status.compactionDebtBytes();
            // A spilled commit leaves a memtable below its runs, which compactions cannot cross.
            dumpDue |= status.compactableLayers() < status.layers() && status.damagedRuns() == 0;
        }
        return new StorageUsage(
                memtableBytes,
                memoryTableBytes,
                diskBytes,
                durableBytes,
                runs,
                maxLayers,
                debtBytes,
                dumpDue || memtableBytes + heapBytesOf(retained) > stores.memtableBytes());
    }

    /** Returns the heap size of some stores. What the consecutive versions in restore points share counts once. */
    static long heapBytesOf(List<NamedStore> oldestFirst) {
        Map<NamedStore.Origin, SortedStore> last = new HashMap<>();
        long bytes = 0;
        for (NamedStore named : oldestFirst) {
            bytes += named.store().heapBytes();
            SortedStore older = named.isRetained() ? last.put(named.origin(), named.store()) : null;
            if (older != null) {
                bytes -= Math.max(0, older.heapBytes() - older.memtableBytesNotIn(named.store()));
            }
        }
        return bytes;
    }
}
