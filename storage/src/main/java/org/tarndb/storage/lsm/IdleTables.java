package org.tarndb.storage.lsm;

import java.util.List;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;

/**
 * The small tables without runs in the latest checkpoint. They need no dump, compaction or new copy, so maintenance
 * skips them until a commit changes them or the catalog.
 *
 * @param version the source of the checkpoint, without its other tables
 * @param maxStoreBytes an upper bound on the heap size of each store
 */
record IdleTables(DatabaseVersion version, Totals totals, long maxStoreBytes) {
    static final IdleTables NONE = new IdleTables(DatabaseVersion.empty(), Totals.ZERO, 0);

    /** The number of some stores, and their heap size on each engine. */
    record Totals(int stores, long lsmBytes, long memoryBytes) {
        static final Totals ZERO = new Totals(0, 0, 0);

        Totals add(StoreManager manager, List<NamedStore> others, int sign) {
            long lsm = lsmBytes;
            long memory = memoryBytes;
            for (NamedStore named : others) {
                if (manager.engineOf(named.table()) == TableEngine.LSM) {
                    lsm += sign * named.store().heapBytes();
                } else {
                    memory += sign * named.store().heapBytes();
                }
            }
            return new Totals(stores + sign * others.size(), lsm, memory);
        }
    }

    /** Returns the stores of a version that are not idle. */
    List<NamedStore> activeStores(DatabaseVersion current) {
        return NamedStore.notSharedWith(current, version);
    }

    /** Returns the totals of the stores that {@link #activeStores} omits. */
    Totals totalsIn(StoreManager manager, DatabaseVersion current) {
        return current.catalog() == version.catalog()
                ? totals.add(manager, NamedStore.notSharedWith(version, current), -1)
                : Totals.ZERO;
    }

    /** Returns the idle tables after the checkpoint of a version, whose manifest holds stores of up to a size. */
    IdleTables afterCheckpoint(StoreManager manager, DatabaseVersion current, long inlineBytes) {
        DatabaseVersion idle = current;
        List<NamedStore> active = activeStores(current);
        for (NamedStore named : active) {
            if (named.store().hasRuns() || named.store().heapBytes() > inlineBytes) {
                idle = idle.withoutTable(named.table().id());
            }
        }
        DatabaseVersion remaining = idle;
        List<NamedStore> added = active.stream()
                .filter(named -> remaining.table(named.table().id()) != null)
                .toList();
        long maxBytes = current.catalog() == version.catalog() ? maxStoreBytes : 0;
        for (NamedStore named : added) {
            maxBytes = Math.max(maxBytes, named.store().heapBytes());
        }
        return new IdleTables(idle, totalsIn(manager, current).add(manager, added, 1), maxBytes);
    }
}
