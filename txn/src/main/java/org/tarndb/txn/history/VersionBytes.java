package org.tarndb.txn.history;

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

    private VersionBytes() {}

    static long onlyIn(DatabaseVersion older, DatabaseVersion newer) {
        long bytes = VERSION_BYTES + (older.catalog() == newer.catalog() ? 0 : CATALOG_BYTES);
        for (long tableId : older.tablesNotSharedWith(newer)) {
            TableVersion before = older.table(tableId);
            TableVersion after = newer.table(tableId);
            if (before != null && before != after) {
                bytes += TABLE_BYTES + onlyIn(before, after == null ? TableVersion.empty() : after);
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
