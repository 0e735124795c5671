package org.tarndb.txn.snapshot;

import org.jspecify.annotations.Nullable;

/**
 * A cursor over the rows of a published table, in unspecified order. It starts before the first row. Not thread-safe.
 */
public interface SnapshotScan extends AutoCloseable {
    boolean next();

    /**
     * Returns a value of the current row in its internal {@link org.tarndb.storage.type.Representation}.
     *
     * @param column the zero-based position among the requested columns
     */
    @Nullable
    Object value(int column);

    @Override
    void close();
}
