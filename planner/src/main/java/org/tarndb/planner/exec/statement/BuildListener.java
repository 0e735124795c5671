package org.tarndb.planner.exec.statement;

import org.tarndb.txn.job.JobStatus;

/** A listener for the progress of an online index build that a statement is waiting for. */
@FunctionalInterface
public interface BuildListener {
    /**
     * Reports progress on the statement's thread. Calls occur when the wait starts or ends, when the phase or wait
     * reason changes, and after each percent of the rows. Rapid updates may be coalesced. An exception from this method
     * fails the statement but does not stop the build.
     */
    void onProgress(JobStatus status);
}
