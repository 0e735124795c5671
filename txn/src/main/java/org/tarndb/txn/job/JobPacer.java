package org.tarndb.txn.job;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.index.RowGate;

/**
 * The control that stops or slows a job thread: cancellation, pausing, the rate limit and the CPU limit.
 *
 * <p>The rate limit splits each second's rows into n batches. A batch starts at least 1/n seconds after the previous
 * one started, which spreads the rows evenly. It also starts at least a second after the n-th previous batch ended, so
 * no one-second window exceeds the limit.
 *
 * <p>The CPU limit applies while this process saturates the processors and the database is in use. The job then
 * alternates between working and sleeping. Sharing the CPU with other processes is left to the operating system.
 *
 * <p>Any thread may read or change the settings, and call {@link #wake}. Only the job thread may call the other
 * methods.
 */
class JobPacer implements RowGate {
    /** The longest scan of one step, which bounds how long the step retains an old version. */
    static final long MAX_SCAN_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The shortest scan without a rate limit. A shorter one costs more to save than to repeat after a crash. */
    static final long MIN_UNLIMITED_SCAN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The minimum work between sleeps, which amortizes the context switch. */
    static final long MIN_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(3);
    /** The cap on each sleep, needed because the measured work time includes time spent descheduled. */
    static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The fraction of all processors that one job may use when they are saturated. */
    private static final double CPU_SHARE = 0.15;

    /** The minimum ratio of a step's scan time to its other work, which grows with the index. */
    private static final int SCAN_TIME_RATIO = 4;

    private static final double SATURATED_LOAD = 0.9;
    private static final int MAX_BATCHES_PER_SECOND = 20;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final Env env;
    private final CommitPipeline pipeline;
    private final JobProgress progress;
    private final Cancellation cancellation;

    private volatile JobSettings settings = JobSettings.DEFAULT;
    private volatile Signal wakeup = new Signal();

    /** The end of the latest step for which another thread has waited. */
    private volatile @Nullable Signal awaitedStep;

    // Current scan
    private long rowsBefore;
    private long rowsTotal;
    private long scanStartNanos;
    private long scanEndNanos;
    private long initialRows = -1;
    private long rowsScanned;
    private long scannedNanos;
    private long scanLimitNanos = MAX_SCAN_NANOS;

    // Rate limit. The end times of the last n batches form a ring buffer.
    private long activeLimit;
    private long[] batchEndNanos = new long[0];
    private long batchCount;
    private long batchStartNanos;
    private long rowsLeftInBatch;
    private boolean inBatch;

    // CPU limit
    private long workStartNanos;
    private long lastSeenCsn;

    JobPacer(Env env, CommitPipeline pipeline, JobProgress progress, Cancellation cancellation) {
        this.env = env;
        this.pipeline = pipeline;
        this.progress = progress;
        this.cancellation = cancellation;
        this.workStartNanos = env.clock().nanoTime();
        this.batchStartNanos = workStartNanos - NANOS_PER_SECOND; // The first batch is due immediately.
        this.scanEndNanos = workStartNanos;
        this.lastSeenCsn = pipeline.tip().csn();
    }

    Cancellation cancellation() {
        return cancellation;
    }

    JobSettings settings() {
        return settings;
    }

    /** Applies new settings immediately, even to a wait that is in progress. */
    void setSettings(JobSettings newSettings) {
        settings = newSettings;
        wakeup.set();
    }

    boolean isPaused() {
        return settings.paused();
    }

    /** Blocks while the job is paused. */
    void awaitResume() {
        while (isPaused()) {
            await(JobWait.Reason.RESUME, Waits.NO_DEADLINE, () -> !isPaused());
            progress.resetRate();
            scanEndNanos = env.clock().nanoTime();
            cancellation.throwIfCancelled();
        }
    }

    /** Throws if the job is canceled, and sleeps if the CPU limit requires it. The commit latch must not be held. */
    void check() {
        check(0);
    }

    /**
     * Acts like {@link #check()} and returns the time slept in nanoseconds.
     *
     * @param minDutyCycle the fraction of time that the job must work; pass 1 when the commit latch may be held
     */
    long check(double minDutyCycle) {
        cancellation.throwIfCancelled();
        long now = env.clock().nanoTime();
        long workNanos = now - workStartNanos;
        if (workNanos < MIN_WORK_NANOS) {
            return 0;
        }
        workStartNanos = now;
        double dutyCycle = Math.max(minDutyCycle, CPU_SHARE * env.processors().count());
        if (isDatabaseInUse() && dutyCycle < 1 && env.processors().load() >= SATURATED_LOAD) {
            sleep(new Signal(), now + Math.min(MAX_SLEEP_NANOS, (long) (workNanos * (1 - dutyCycle) / dutyCycle)));
            workStartNanos = env.clock().nanoTime();
        }
        return workStartNanos - now;
    }

    /** Returns whether a transaction is in progress or has committed since the previous call. */
    private boolean isDatabaseInUse() {
        long previousCsn = lastSeenCsn;
        lastSeenCsn = pipeline.tip().csn();
        return lastSeenCsn != previousCsn || pipeline.activeTransactionCount() > 0;
    }

    /** Starts the zero-based part of a job that scans the table several times. */
    void startTask(int number, int count) {
        initialRows = -1;
        rowsScanned = 0;
        scannedNanos = 0;
        scanLimitNanos = MAX_SCAN_NANOS;
        progress.startTask(number, count);
    }

    /**
     * Returns an action with which another thread waits for the end of a step. The step's scan then stops where the
     * rate limit would delay it.
     */
    Runnable waiterFor(Signal ended) {
        return () -> {
            awaitedStep = ended;
            wake();
            env.waits().awaitUninterruptibly(ended);
        };
    }

    /** Starts pacing the scan of a version with {@code rowsTotal} rows, of which {@code rowsBefore} are done. */
    void startScan(long rowsBefore, long rowsTotal) {
        this.rowsBefore = rowsBefore;
        this.rowsTotal = rowsTotal;
        initialRows = initialRows < 0 ? rowsTotal - rowsBefore : initialRows;
        scanStartNanos = env.clock().nanoTime();
        workStartNanos = scanStartNanos;
        rowsLeftInBatch = 0;
    }

    /** Corrects the size of a scan whose rows are not known in advance. */
    void setRowsTotal(long rows) {
        rowsTotal = rows;
    }

    @Override
    public long admit(long rowsRead) {
        check();
        long now = env.clock().nanoTime();
        setRows(rowsRead, now);
        boolean expired = rowsRead > 0 && !isOverdue() && now - scanStartNanos >= scanNanos(rowsRead);
        if (!expired && (rowsLeftInBatch == 0 || isLimitChanged())) {
            endBatch();
            rowsLeftInBatch = awaitBatch();
        }
        if (expired || isPaused()) {
            endBatch();
            return 0;
        }
        long rows = Math.min(rowsLeftInBatch, CHECK_ROWS);
        rowsLeftInBatch -= rows;
        return rows;
    }

    @Override
    public boolean allowsReadAhead() {
        return settings.maxRowsPerSecond() == 0;
    }

    /** Returns the time after which the current scan ends. */
    private long scanNanos(long rowsRead) {
        if (rowsRead < CHECK_ROWS) {
            return MAX_SCAN_NANOS;
        }
        if (settings.maxRowsPerSecond() == 0) {
            return Math.max(MIN_UNLIMITED_SCAN_NANOS, scanLimitNanos);
        }
        return activeLimit == 0 ? 0 : scanLimitNanos; // A new limit must not delay the hints that this scan collects.
    }

    /** Reports the scan's final row count, including the rows read since the last call to {@link #admit}. */
    void endScan(long rowsRead) {
        scanEndNanos = env.clock().nanoTime();
        setRows(rowsRead, scanEndNanos);
        rowsScanned += rowsRead;
        scannedNanos += scanEndNanos - scanStartNanos;
    }

    /**
     * Returns whether the job has scanned as many rows as it started with. The next step must then reach the end of
     * the table, or writers that append faster than the job scans would keep it from finishing.
     */
    boolean isOverdue() {
        return initialRows >= 0 && rowsScanned >= initialRows;
    }

    private void setRows(long rowsRead, long nowNanos) {
        progress.setRows(Math.min(rowsBefore + rowsRead, rowsTotal), rowsTotal, nowNanos);
    }

    /**
     * Ends the next scan after the specified time, or later if finishing the previous step was expensive. Without a rate
     * limit the scans also double in length, because each step adds layers that compaction must merge.
     */
    void limitScan(long nanos) {
        long overheadNanos = env.clock().nanoTime() - scanEndNanos;
        long minNanos = settings.maxRowsPerSecond() == 0 ? Math.max(nanos, scannedNanos) : nanos;
        scanLimitNanos = Math.min(MAX_SCAN_NANOS, Math.max(minNanos, SCAN_TIME_RATIO * overheadNanos));
    }

    /** Sleeps until the time has passed or {@link #wake} is called. Throws if the job is canceled. */
    void idle(JobWait.Reason reason, long nanos) {
        await(reason, env.clock().deadlineAfter(nanos), () -> false);
        cancellation.throwIfCancelled();
    }

    void wake() {
        wakeup.set();
    }

    @Override
    public void onSpill(long bytes) {
        progress.recordSpill(bytes);
    }

    private boolean isStepAwaited() {
        Signal step = awaitedStep;
        return step != null && !step.isSet();
    }

    private boolean isLimitChanged() {
        return activeLimit != settings.maxRowsPerSecond();
    }

    /** Waits until the next batch is due and returns its row count, or 0 if the scan must stop. */
    private long awaitBatch() {
        while (!isPaused()) {
            if (isLimitChanged()) {
                activeLimit = settings.maxRowsPerSecond();
                batchEndNanos = new long[(int) Math.min(activeLimit, MAX_BATCHES_PER_SECOND)];
                batchCount = 0;
            }
            if (activeLimit == 0) {
                return CHECK_ROWS;
            }
            int batches = batchEndNanos.length;
            int slot = (int) (batchCount % batches);
            long now = env.clock().nanoTime();
            long delayNanos = batchStartNanos + NANOS_PER_SECOND / batches - now;
            if (batchCount >= batches) {
                delayNanos = Math.max(delayNanos, batchEndNanos[slot] + NANOS_PER_SECOND - now);
            }
            if (delayNanos <= 0) {
                batchStartNanos = now;
                inBatch = true;
                // This rounding makes any n consecutive batches add up to exactly the limit.
                return (slot + 1L) * activeLimit / batches - slot * activeLimit / batches;
            }
            if (isStepAwaited()) {
                return 0;
            }
            await(JobWait.Reason.RATE_LIMIT, now + delayNanos, () -> isPaused() || isLimitChanged() || isStepAwaited());
            workStartNanos = env.clock().nanoTime();
            check();
        }
        return 0;
    }

    private void endBatch() {
        if (inBatch) {
            inBatch = false;
            batchEndNanos[(int) (batchCount++ % batchEndNanos.length)] =
                    env.clock().nanoTime();
        }
    }

    /** Waits for the deadline, a cancellation or a settings change, unless {@code ready} is already true. */
    private void await(JobWait.Reason reason, long deadlineNanos, BooleanSupplier ready) {
        // Install the signal before testing the condition, so that a concurrent change is not missed.
        Signal signal = new Signal();
        wakeup = signal;
        progress.startWait(reason, JobWait.NO_CSN);
        try {
            if (!ready.getAsBoolean()) {
                sleep(signal, deadlineNanos);
            }
        } finally {
            progress.endWait();
        }
    }

    private void sleep(Signal signal, long deadlineNanos) {
        try (Cancellation.Registration registration = cancellation.onCancel(signal::set)) {
            env.waits().await(signal, deadlineNanos);
        } catch (InterruptedException e) {
            throw new TarnException(ErrorCode.INTERRUPTED, "job thread was interrupted", e);
        }
    }
}
