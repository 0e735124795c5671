package org.tarndb.snapshots.table;

/**
 * The result of publishing one table.
 *
 * @param version the metadata version that added the snapshot
 * @param snapshotId the Iceberg snapshot ID
 * @param rows the number of rows in the table
 * @param filesAdded the number of data files and delete files written
 * @param rowsDeleted the number of rows that this run deleted from existing files
 * @param bytesWritten the total size of the added files
 */
public record PublishResult(
        long version,
        long snapshotId,
        Kind kind,
        long rows,
        int filesAdded,
        long rowsWritten,
        long rowsDeleted,
        long bytesWritten) {
    /** The extent of the rewrite. */
    public enum Kind {
        /** All rows were written. */
        FULL,
        /** Only changed rows were written. */
        INCREMENTAL,
        /** No rows were written. */
        UNCHANGED
    }
}
