package org.tarndb.planner.api;

/** A listener for the progress of a background job that a statement is waiting for. */
@FunctionalInterface
public interface JobListener {
    /** The listener of a caller that needs no reports. */
    JobListener NONE = progress -> {};

    /**
     * Reports progress on the thread that executes the statement. It is called when the wait starts, when the phase or
     * wait reason changes, after each percent of the rows, and when the job ends. Rapid changes are coalesced, so a
     * slow listener delays only its own statement.
     *
     * <p>The listener may cancel the statement, which cancels the job. It must not execute statements on the same
     * connection. If it throws, the statement fails with SQLSTATE 38000 and the job continues.
     */
    void onProgress(JobProgress progress);
}
