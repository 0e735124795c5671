package org.tarndb.txn.history;

import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;

/** An estimator of the heap size that a version does not share with its successor. */
final class VersionBytes {
    /** The fixed overhead of a version and its history entry. */
    private static final long VERSION_BYTES = 256;

    private static final long TABLE_BYTES = 224;
    /** The definitions and the nodes of the catalog's maps that a typical DDL statement replaces. */
    private static final long CATALOG_BYTES = 4096;

    /** The size of one partition in the routing table, which each definition of its parent has. */
    private static final long PARTITION_BYTES = 128;

    private VersionBytes() {}

    static long onlyIn(DatabaseVersion older, DatabaseVersion newer) {
        long bytes =
                VERSION_BYTES + (older.catalog() == newer.catalog() ? 0 : onlyIn(older.catalog(), newer.catalog()));
        for (long tableId : older.tablesNotSharedWith(newer)) {
            TableVersion before = older.table(tableId);
            TableVersion after = newer.table(tableId);
            if (before != null && before != after) {
                bytes += TABLE_BYTES + onlyIn(before, after == null ? TableVersion.empty() : after);
            }
        }
        return bytes;
    }

    private static long onlyIn(Catalog older, Catalog newer) {
        long bytes = CATALOG_BYTES;
        for (long id : newer.idsNotSharedWith(older)) {
            if (older.object(id) instanceof TableDef table && table.isPartitioned()) {
                bytes += PARTITION_BYTES * older.partitionsOf(table).size();
            }
        }
        return bytes;
    }

    private static long onlyIn(TableVersion older, TableVersion newer) {
        long bytes = older.rows().bytesNotIn(newer.rows());
        for (int columnId : older.largeValues().columnIds()) {
            bytes += older.largeValues()
                    .store(columnId)
                    .bytesNotIn(newer.largeValues().store(columnId));
        }
        for (IndexVersion index : older.indexes()) {
            IndexVersion after = newer.index(index.indexId());
            bytes += index.entries().bytesNotIn(after == null ? SortedStore.empty() : after.entries());
            bytes += index.writtenKeys().bytesNotIn(after == null ? SortedStore.empty() : after.writtenKeys());
        }
        return bytes;
    }
}
