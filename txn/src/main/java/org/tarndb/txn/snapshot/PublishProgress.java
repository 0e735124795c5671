package org.tarndb.txn.snapshot;

/**
 * A progress update for one table.
 *
 * @param rowsDone the rows processed in this phase
 * @param rowsTotal the total rows of this phase, or {@link #UNKNOWN}
 * @param bytesWritten the bytes written to data files and delete files
 */
public record PublishProgress(long tableId, PublishPhase phase, long rowsDone, long rowsTotal, long bytesWritten) {
    public static final long UNKNOWN = -1;
}
