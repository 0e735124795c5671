package org.tarndb.txn.snapshot;

import java.util.List;

/** An open version of a published table. Thread-safe, although its scans are not. */
public interface SnapshotTable extends AutoCloseable {
    List<SnapshotColumn> columns();

    /** Returns the absolute location, without options. */
    String uri();

    long version();

    long rowCount();

    /**
     * Starts a scan.
     *
     * @param columns the zero-based positions of the columns to return, in output order
     * @param ranges pruning hints; the scan may still return rows outside these ranges
     * @throws org.tarndb.storage.error.TarnException SNAPSHOT_CORRUPTED or OBJECT_STORE_FAILED, also while scanning
     */
    SnapshotScan scan(List<Integer> columns, List<ColumnRange> ranges);

    @Override
    void close();
}
