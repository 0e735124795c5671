package org.tarndb.txn.job;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.progress.RateMeter;

/** The monitoring counters of a job. Only the job thread writes them; any thread may read them. */
final class JobProgress {
    /** Row counts from a single table version, so that concurrent writes cannot change their ratio. */
    record Rows(long done, long total) {}

    private final RateMeter meter = new RateMeter();
    private volatile JobPhase phase = JobPhase.REGISTERING;
    private volatile @Nullable JobWait wait;
    private volatile @Nullable Rows rows;
    private final DurationHistogram latchHolds = new DurationHistogram();
    private volatile long rowsPerSecond;
    private volatile int restarts;
    private volatile int rounds;
    private volatile int latchSharePercent;
    private volatile long spilledBytes;
    private volatile long builtIndexId;
    private int task;
    private int taskCount = 1;
    private volatile @Nullable Runnable listener;

    /**
     * Sets a callback for phase, wait and row count updates. It runs on the job thread and must not block or throw.
     */
    void setListener(Runnable callback) {
        listener = callback;
    }

    private void notifyListener() {
        Runnable callback = listener;
        if (callback != null) {
            callback.run();
        }
    }

    /** Returns the last index whose local entries are complete, confirmed and as durable as the engine requires. */
    long builtIndexId() {
        return builtIndexId;
    }

    boolean isBuilt(long indexId) {
        return builtIndexId >= indexId;
    }

    /** Records the state of an index. A job builds its indexes in the order of their IDs. */
    void setBuilt(long indexId, boolean isBuilt) {
        builtIndexId = isBuilt ? Math.max(builtIndexId, indexId) : Math.min(builtIndexId, indexId - 1);
    }

    /** Makes the following scan count as one of several equal parts of the job. */
    void startTask(int number, int count) {
        task = number;
        taskCount = count;
    }

    JobPhase phase() {
        return phase;
    }

    void setPhase(JobPhase newPhase) {
        phase = newPhase;
        notifyListener();
    }

    /** Returns the current wait, or null if the job is not waiting. */
    @Nullable
    JobWait currentWait() {
        return wait;
    }

    void startWait(JobWait.Reason reason, long csn) {
        wait = new JobWait(reason, csn);
        notifyListener();
    }

    void endWait() {
        wait = null;
    }

    /** Returns the scan's row counts, or null before the first scan. */
    @Nullable
    Rows rows() {
        return rows;
    }

    void setRows(long scanned, long total, long nowNanos) {
        long done = (task * total + scanned) / taskCount;
        rowsPerSecond = meter.update(done, nowNanos);
        rows = new Rows(done, total);
        notifyListener();
    }

    /** Discards the rate samples, so that a pause does not lower the reported scan rate. */
    void resetRate() {
        meter.reset();
    }

    /** Returns the recent scan rate, or 0 if it is not known yet. */
    long rowsPerSecond() {
        return rowsPerSecond;
    }

    /** Returns how often a step or the activation had to be retried. */
    int restarts() {
        return restarts;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Single writer.
    void recordRestart() {
        restarts++;
    }

    /** Returns the number of catch-up rounds. */
    int rounds() {
        return rounds;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Single writer.
    void recordRound(int sharePercent) {
        rounds++;
        latchSharePercent = Math.max(latchSharePercent, sharePercent);
    }

    /** Returns the highest percentage of a catch-up round for which the job held the commit latch. */
    int latchSharePercent() {
        return latchSharePercent;
    }

    /** Returns the number of bytes that sorts have written to temporary files. */
    long spilledBytes() {
        return spilledBytes;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Single writer.
    void recordSpill(long bytes) {
        spilledBytes += bytes;
    }

    DurationHistogram latchHolds() {
        return latchHolds;
    }

    void recordLatchHold(long nanos) {
        latchHolds.add(nanos);
    }
}
