package org.tarndb.txn.job;

import org.tarndb.txn.index.RowGate;
import org.tarndb.txn.index.SortSpace;

/**
 * Tuning parameters for all online jobs of a database. {@link JobSettings} holds the options of a single job.
 *
 * @param stepRows the maximum number of rows in a step
 * @param maxLatchedChanges the limit on changed rows applied under the commit latch when a step is installed; at most
 *     {@link RowGate#CHECK_ROWS}, because cancellation is not checked there
 * @param sliceNanos the time budget for each hold of the commit latch
 * @param sortMemoryBytes the approximate heap budget for sorting a step's entries; larger sorts spill to temporary
 *     files
 */
public record JobOptions(long stepRows, int maxLatchedChanges, long sliceNanos, long sortMemoryBytes) {
    /** The defaults. The step size is unlimited because bulk loading is much cheaper than inserting entries singly. */
    public static final JobOptions DEFAULT = new JobOptions(Long.MAX_VALUE, 1_000, 400_000, SortSpace.defaultBytes());

    public JobOptions {
        if (maxLatchedChanges > RowGate.CHECK_ROWS) {
            throw new IllegalArgumentException(
                    "maxLatchedChanges exceeds the cancellation check interval: " + maxLatchedChanges);
        }
    }

    public JobOptions withStepRows(long rows) {
        return new JobOptions(rows, maxLatchedChanges, sliceNanos, sortMemoryBytes);
    }

    public JobOptions withSortMemoryBytes(long bytes) {
        return new JobOptions(stepRows, maxLatchedChanges, sliceNanos, bytes);
    }
}
