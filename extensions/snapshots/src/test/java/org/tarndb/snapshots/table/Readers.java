package org.tarndb.snapshots.table;

import java.util.List;
import org.apache.iceberg.expressions.Expressions;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;

/** Access to published tables without a snapshot provider. */
final class Readers {
    private Readers() {}

    /** Opens the latest version of the table with a key prefix. */
    static TableSnapshotReader open(ObjectStore store, MetadataLog log, String table) {
        return TableSnapshotReader.of(store, new PublishedTableOperations(store, log, table));
    }

    static List<LiveFile> files(TableSnapshotReader reader, IcebergSnapshot snapshot) {
        return reader.list(snapshot, Expressions.alwaysTrue());
    }
}
