package org.tarndb.planner.exec.statement;

import org.tarndb.txn.job.JobStatus;

/** A listener for the progress of a job that a statement is waiting for. */
@FunctionalInterface
public interface JobStatusListener {
    /**
     * Reports progress on the statement's thread. Calls occur when the wait starts or ends, when the phase or wait
     * reason changes, and after each percent of the rows. Rapid updates may be coalesced. An exception from this method
     * fails the statement and stops the job only if it is provisional.
     */
    void onProgress(JobStatus status);
}
