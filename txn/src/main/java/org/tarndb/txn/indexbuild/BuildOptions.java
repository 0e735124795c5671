package org.tarndb.txn.indexbuild;

import org.tarndb.txn.index.RowGate;
import org.tarndb.txn.index.SortSpace;

/**
 * Tuning parameters for all online builds of a database. {@link BuildSettings} holds the options of a single build.
 *
 * @param stepRows the maximum number of rows in a step
 * @param maxLatchedChanges the limit on changed rows applied under the commit latch when a step is installed; at most
 *     {@link RowGate#CHECK_ROWS}, because cancellation is not checked there
 * @param sliceNanos the time budget for each hold of the commit latch
 * @param sortMemoryBytes the approximate heap budget for sorting a step's entries; larger sorts spill to temporary
 *     files
 */
public record BuildOptions(long stepRows, int maxLatchedChanges, long sliceNanos, long sortMemoryBytes) {
    /** The defaults. The step size is unlimited because bulk loading is much cheaper than inserting entries singly. */
    public static final BuildOptions DEFAULT =
            new BuildOptions(Long.MAX_VALUE, 1_000, 400_000, SortSpace.defaultBytes());

    public BuildOptions {
        if (maxLatchedChanges > RowGate.CHECK_ROWS) {
            throw new IllegalArgumentException(
                    "maxLatchedChanges exceeds the cancellation check interval: " + maxLatchedChanges);
        }
    }

    public BuildOptions withStepRows(long rows) {
        return new BuildOptions(rows, maxLatchedChanges, sliceNanos, sortMemoryBytes);
    }

    public BuildOptions withSortMemoryBytes(long bytes) {
        return new BuildOptions(stepRows, maxLatchedChanges, sliceNanos, bytes);
    }
}
