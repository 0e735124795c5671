package org.tarndb.snapshots.table;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;

/**
 * An Iceberg snapshot of a published table.
 *
 * @param csn the CSN of the source version, or -1 if another program created the snapshot
 * @param publicationId an ID shared by tables published together, or null if another program created the snapshot
 * @param columns all file columns, including hidden ones
 */
public record IcebergSnapshot(
        long snapshotId, long csn, @Nullable String publicationId, List<FileColumn> columns) {
    public IcebergSnapshot {
        columns = List.copyOf(columns);
    }

    /** Returns the user-visible columns in order. */
    public List<FileColumn> tableColumns() {
        return columns.stream()
                .filter(column -> column.role() == FileColumn.Role.VALUE)
                .toList();
    }
}
