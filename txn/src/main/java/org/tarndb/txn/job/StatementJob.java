package org.tarndb.txn.job;

import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.commit.WriteDelayControl;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * One attempt of the job of an UPDATE, a DELETE or DDL on a partitioned table. The SQL layer runs the statement as a
 * migration on the job thread, and reports its work to this object, which paces it until the cut-over has its locks.
 * Not thread-safe.
 */
public final class StatementJob {
    private final Job job;
    private final StatementJobDef definition;
    private final JobPacer pacer;
    private final JobProgress progress;
    private final long rowsTotal;
    private final Clock clock;
    private final WriteDelayControl delay;
    private long idleNanos;
    private Cancellation abortSignal = Cancellation.never();
    private long rowsRead;
    private long rowsAdmitted;
    private boolean locked;

    /** Whether the job has been paused since it last asked for its locks, so that it may be far behind the writers. */
    private boolean wasPaused;

    StatementJob(Job job, StatementJobDef definition) {
        this.job = job;
        this.definition = definition;
        this.pacer = job.pacer();
        this.progress = job.progress();
        this.clock = job.clock;
        this.delay = WriteDelayControl.forBackfill(job.pipeline);
        progress.setPhase(JobPhase.SCANNING);
        pacer.awaitResume();
        this.rowsTotal = job.tableRowCount();
        pacer.startScan(0, rowsTotal);
    }

    public StatementJobDef.Request request() {
        return definition.request();
    }

    public long tableId() {
        return job.tableId();
    }

    /** Returns the signal that is set when the job is canceled or the database closes. */
    public Cancellation cancellation() {
        return pacer.cancellation();
    }

    /** Sets the signal of the transaction that runs the statement. */
    public void setAbortSignal(Cancellation signal) {
        abortSignal = signal;
    }

    /** Counts rows that the statement has read, and waits while the job is paused or ahead of its rate limit. */
    public void afterRead(int rows) {
        if (progress.phase() != JobPhase.SCANNING) {
            poll(); // Catching up must outpace the writers.
            return;
        }
        rowsRead += rows;
        while (rowsRead > rowsAdmitted || pacer.isPaused()) {
            abortSignal.throwIfCancelled(); // A slow scan would notice the abort much later.
            long admitted = pacer.admit(Math.min(rowsRead, rowsAdmitted));
            if (admitted == 0) {
                pacer.awaitResume();
                pacer.startScan(0, rowsTotal);
            }
            rowsAdmitted += admitted;
        }
    }

    /** Runs a provisional job of the statement with the settings of this one, and counts its rows. */
    public void run(Job part, Runnable await) {
        job.control(part);
        await.run();
        rowsRead += part.tableRowCount();
        rowsAdmitted = rowsRead;
        progress.setRows(Math.min(rowsRead, rowsTotal), rowsTotal, clock.nanoTime());
    }

    /** Reports that the statement has computed its first result. */
    public void afterScan(long affectedRows) {
        job.setAffectedRows(affectedRows);
        pacer.endScan(rowsTotal);
        progress.setPhase(JobPhase.CATCHING_UP);
    }

    /** Applies a pause and the CPU limit, unless writers are waiting or delayed. Throws if the job is canceled. */
    public void poll() {
        if (locked || (delay.isImposed() && !pacer.isPaused())) {
            return;
        }
        delay.lift();
        long start = clock.nanoTime();
        if (pacer.isPaused()) {
            wasPaused = true;
            pacer.awaitResume();
        }
        pacer.check();
        idleNanos += clock.nanoTime() - start;
    }

    /** Returns the control with which the statement slows down writers. A pause lifts its delay. */
    public WriteDelayControl writeDelay() {
        return delay;
    }

    /** Returns the total time that {@link #poll} has waited. */
    public long idleNanos() {
        return idleNanos;
    }

    /**
     * Takes the locks of the cut-over, unless the job has been paused. In that case, returns false without holding
     * them, and the caller must catch up again.
     */
    public boolean lock(Runnable acquire, Runnable release) {
        poll();
        if (wasPaused) {
            wasPaused = false;
            return false;
        }
        progress.setPhase(JobPhase.ACTIVATING);
        progress.startWait(JobWait.Reason.LOCK, JobWait.NO_CSN);
        try {
            acquire.run();
        } finally {
            progress.endWait();
        }
        locked = !pacer.isPaused();
        if (!locked) {
            release.run();
            progress.setPhase(JobPhase.CATCHING_UP);
        }
        return locked;
    }

    /** Returns the change that the commit of the statement's rows must include. */
    public CatalogChange completion() {
        return new CatalogChange.CompleteStatementJob(job.tableId(), job.id());
    }
}
