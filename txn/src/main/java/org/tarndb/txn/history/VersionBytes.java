package org.tarndb.txn.history;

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
    /** The overhead of a table or index in the catalog's maps. The definitions themselves are mostly shared. */
    private static final long CATALOG_ENTRY_BYTES = 128;

    private VersionBytes() {}

    static long onlyIn(DatabaseVersion older, DatabaseVersion newer) {
        long bytes = VERSION_BYTES;
        for (TableDef table : older.catalog().tables()) {
            TableVersion before = older.table(table.id());
            TableVersion after = newer.table(table.id());
            if (before != null && before != after) {
                bytes += TABLE_BYTES + onlyIn(before, after == null ? TableVersion.empty() : after);
            }
            if (older.catalog() != newer.catalog()) {
                bytes += CATALOG_ENTRY_BYTES * (1 + table.indexes().size());
            }
        }
        return bytes;
    }

    private static long onlyIn(TableVersion older, TableVersion newer) {
        long bytes = older.rows().bytesNotIn(newer.rows());
        for (IndexVersion index : older.indexes()) {
            IndexVersion after = newer.index(index.indexId());
            bytes += index.entries().bytesNotIn(after == null ? SortedStore.empty() : after.entries());
        }
        return bytes;
    }
}
