package org.tarndb.snapshots.publication;

import org.tarndb.txn.snapshot.PublishPhase;

/**
 * A progress update for one table.
 *
 * @param rowsDone the rows processed in this phase
 * @param rowsTotal the total rows of this phase, or -1 if unknown
 * @param bytesWritten the bytes written to data files and delete files
 */
public record PublishProgress(long tableId, PublishPhase phase, long rowsDone, long rowsTotal, long bytesWritten) {}
