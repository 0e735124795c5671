package org.tarndb.snapshots.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.expressions.Expression;
import org.tarndb.snapshots.iceberg.IcebergPredicates;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A reader for a published table at a fixed metadata version. Thread-safe, although its scans are not. */
public final class TableSnapshotReader {
    private final Table table;
    private final TableMetadata metadata;
    private final SnapshotFiles files;

    private TableSnapshotReader(Table table, TableMetadata metadata, SnapshotFiles files) {
        this.table = table;
        this.metadata = metadata;
        this.files = files;
    }

    /**
     * Opens the version that {@code operations} has loaded.
     *
     * @throws TarnException SNAPSHOT_NOT_FOUND if the table does not exist
     */
    public static TableSnapshotReader of(ObjectStore store, PublishedTableOperations operations) {
        TableMetadata metadata = operations.current();
        if (metadata == null) {
            throw new TarnException(
                    ErrorCode.SNAPSHOT_NOT_FOUND, "no table is published at \"" + operations.location() + "\"");
        }
        return new TableSnapshotReader(
                new BaseTable(operations, operations.location()), metadata, new SnapshotFiles(store, operations.io()));
    }

    /** Returns the retained snapshots, oldest first. */
    public List<IcebergSnapshot> snapshots() {
        return StreamSupport.stream(metadata.snapshots().spliterator(), false)
                .map(this::info)
                .toList();
    }

    /** Returns the current snapshot, if there is one. */
    public Optional<IcebergSnapshot> current() {
        return Optional.ofNullable(metadata.currentSnapshot()).map(this::info);
    }

    private IcebergSnapshot info(Snapshot snapshot) {
        return new IcebergSnapshot(
                snapshot.snapshotId(),
                TableIdentity.csnOf(snapshot),
                snapshot.summary().get(SnapshotProperties.PUBLICATION),
                IcebergSchemas.columns(schema(snapshot)));
    }

    private Schema schema(Snapshot snapshot) {
        Integer id = snapshot.schemaId();
        Schema schema = id == null ? null : metadata.schemasById().get(id);
        return schema == null ? metadata.schema() : schema;
    }

    /**
     * Scans the rows that match all predicates, in unspecified order. Uses statistics to skip files, row groups and
     * pages.
     *
     * @param columns the columns to return, in output order
     * @throws TarnException SNAPSHOT_NOT_FOUND if the snapshot is not in {@link #snapshots}
     */
    public IcebergScan scan(IcebergSnapshot snapshot, List<FileColumn> columns, List<ColumnPredicate> predicates) {
        if (metadata.snapshot(snapshot.snapshotId()) == null) {
            throw new TarnException(
                    ErrorCode.SNAPSHOT_NOT_FOUND,
                    "table at \"" + table.location() + "\" has no snapshot " + snapshot.snapshotId());
        }
        Expression filter = IcebergPredicates.toExpression(predicates, snapshot.columns(), table);
        return new IcebergScan(files, list(snapshot, filter), snapshot.columns(), new ArrayList<>(columns), predicates);
    }

    /** Returns the data files that may contain matching rows. */
    List<LiveFile> list(IcebergSnapshot snapshot, Expression filter) {
        return files.list(table, snapshot.snapshotId(), filter);
    }
}
