package org.tarndb.txn.job;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;

/**
 * The job of REFRESH MATERIALIZED VIEW CONCURRENTLY, which can be watched, paced and canceled like any other. It has no
 * catalog entry and no thread: its statement writes the rows, because they belong to the statement's transaction. Not
 * thread-safe.
 */
public final class RefreshJob {
    private final Job job;
    private final JobPacer pacer;
    private final Consumer<JobStatus> listener;
    private final List<Cancellation.Registration> links;

    /** The previous number of rows, or the number written so far if that is greater. */
    private long rowsTotal;

    private long rowsDone;
    private long rowsAdmitted;
    private long reportedPercent = -1;

    RefreshJob(Job job, Cancellation statement, Consumer<JobStatus> listener) {
        this.job = job;
        this.pacer = job.pacer();
        this.listener = listener;
        this.links = List.of(cancellation().follow(statement), cancellation().follow(job.cancellation()));
        this.rowsTotal = job.tableRowCount();
        job.progress().setPhase(JobPhase.SCANNING);
    }

    /** Returns the signal that is set when the job or its statement is canceled. */
    public Cancellation cancellation() {
        return pacer.cancellation();
    }

    /** Starts counting rows, also after a restart of the statement. */
    public void start() {
        rowsDone = 0;
        pacer.startScan(0, rowsTotal);
        admit();
    }

    /** Counts a row, and waits while the job is paused or ahead of its rate limit. Throws if it is canceled. */
    public void afterRow() {
        if (++rowsDone >= rowsAdmitted || pacer.isPaused()) {
            admit();
        }
    }

    private void admit() {
        rowsTotal = Math.max(rowsTotal, rowsDone);
        pacer.setRowsTotal(rowsTotal);
        long rows;
        while ((rows = pacer.admit(rowsDone)) == 0) {
            pacer.awaitResume();
            pacer.startScan(0, rowsTotal);
        }
        rowsAdmitted = rowsDone + rows;
        long percent = rowsDone * 100 / Math.max(1, rowsTotal);
        if (percent != reportedPercent) {
            reportedPercent = percent;
            listener.accept(job.status());
        }
    }

    /** Ends the job with the outcome of its statement. */
    public void end(boolean succeeded, @Nullable TarnException failure) {
        links.forEach(Cancellation.Registration::close);
        pacer.setRowsTotal(succeeded ? rowsDone : Math.max(rowsTotal, rowsDone));
        pacer.endScan(rowsDone);
        job.end(
                succeeded ? JobPhase.DONE : cancellation().isCancelled() ? JobPhase.CANCELED : JobPhase.FAILED,
                failure);
    }
}
