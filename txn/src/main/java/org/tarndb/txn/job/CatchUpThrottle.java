package org.tarndb.txn.job;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleToLongFunction;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.WriteDelay;
import org.tarndb.txn.commit.WriteDelayControl;
import org.tarndb.txn.index.RowGate;

/**
 * A throttle that slows writers just enough for a job to catch up with them. Not thread-safe.
 *
 * <p>Each catch-up round applies the changes committed during the previous round. Its <em>load</em> is the time needed
 * to apply the changes divided by the time that writers had to produce them. With a load of at most 1/2, the rounds
 * halve in length without throttling. Otherwise the job holds the commit latch, in short slices, for a fraction
 * {@code s = 1 - 1 / (2 * load)} of the next round. Writers can commit only in the remaining time, so the rounds halve
 * again. The number of rounds is therefore logarithmic in the initial backlog.
 *
 * <p>Short slices hardly slow a writer that commits rarely but much, and they do not shorten the comparison of runs
 * after a compaction. If the rounds stop shrinking, the job therefore also imposes a growing {@link WriteDelay} on the
 * commits to its table, until the step is installed.
 */
final class CatchUpThrottle implements StepTree.Listener {
    /** The number of rounds after which the step is abandoned and retried with fewer rows. */
    private static final int MAX_ROUNDS = 40;
    /** The number of rows between clock reads, which amounts to a few microseconds of work. */
    private static final int CLOCK_INTERVAL = 4;

    /** The number of changed rows that are negligible beside a batch of unchanged ones. */
    private static final int MAX_ROWS_PER_SKIP = 8;

    private static final int MAX_SHARE_PERCENT = 90;
    /** The increase in latch share after each failed attempt to install the step. */
    private static final int PERCENT_PER_FAILED_INSTALL = 20;

    /** The number of stalled rounds that are tolerated. Each further one increases the write delay. */
    private static final int FREE_STALLS = 3;

    private static final long MAX_DELAY_NANOS = 1_000_000;

    private final CommitPipeline pipeline;
    private final long tableId;
    private final WriteDelayControl delay;
    private final Clock clock;
    private final JobProgress progress;
    private final long sliceNanos;
    /** The job's {@link JobPacer#check(double)} method. */
    private final DoubleToLongFunction check;

    private int rounds;
    private int failedInstalls;
    /** The number of rounds that were not at least a quarter shorter than all earlier ones. */
    private int stalls;

    private long shortestRoundNanos = Long.MAX_VALUE;
    private double load;
    /** The time per changed row in the fastest round. Slower rounds may have been descheduled. */
    private long nanosPerChange = Long.MAX_VALUE;
    /** The number of changed rows applied in the current round. */
    private long changes;

    private int sharePercent;

    /** When the scan or the latest round started. */
    private long roundStartNanos;
    /** The total latch hold time in the current round. */
    private long heldNanos;
    /** The time that writers had to produce the current round's changes. */
    private long writerNanos;
    /** The time spent sleeping or waiting for the latch in the current round. */
    private long idleNanos;

    private boolean holding;
    private long switchAtNanos;
    private long heldSinceNanos;
    private long rowsProcessed;

    private long lastSkipNanos;
    private long rowsAtLastSkip;
    private long idleAtLastSkip;

    CatchUpThrottle(
            CommitPipeline pipeline,
            long tableId,
            Clock clock,
            JobProgress progress,
            long sliceNanos,
            DoubleToLongFunction check) {
        this.pipeline = pipeline;
        this.tableId = tableId;
        this.delay = new WriteDelayControl(pipeline, MAX_DELAY_NANOS);
        this.clock = clock;
        this.progress = progress;
        this.sliceNanos = sliceNanos;
        this.check = check;
    }

    /** Resets the throttle for a step whose scan started at {@code scanStartNanos}. */
    void startStep(long scanStartNanos) {
        rounds = 0;
        failedInstalls = 0;
        stalls = 0;
        shortestRoundNanos = Long.MAX_VALUE;
        load = 0;
        sharePercent = 0;
        roundStartNanos = scanStartNanos;
        heldNanos = 0;
    }

    /** Counts a round and returns false if the step should be abandoned. */
    boolean nextRound() {
        return rounds++ < MAX_ROUNDS;
    }

    /** Lifts the write delay, if any. */
    void endStep() {
        delay.lift();
    }

    /** Returns the percentage of the next round for which the job will hold the latch. */
    int sharePercent() {
        return sharePercent;
    }

    /** Returns the fraction of this round that the job must spend working for the rounds to keep halving. */
    double minDutyCycle() {
        return sharePercent > 0 || delay.isImposed() ? 1 : Math.min(1, 2 * load);
    }

    /** Excludes time spent sleeping from the round's work time. */
    void recordSleep(long nanos) {
        idleNanos += nanos;
    }

    boolean holdsLatch() {
        return holding;
    }

    /** Starts a round. The caller must have just read the version to catch up with. */
    void startRound() {
        long now = clock.nanoTime();
        writerNanos = Math.max(0, now - roundStartNanos - heldNanos);
        roundStartNanos = now;
        heldNanos = 0;
        idleNanos = 0;
        switchAtNanos = now;
        changes = 0;
        rowsProcessed = 0;
        markSkip(now);
    }

    @Override
    public void onChangeApplied() {
        changes++;
        onRowProcessed();
    }

    @Override
    public void onRowProcessed() {
        if (rowsProcessed++ % RowGate.CHECK_ROWS == 0) {
            recordSleep(check.applyAsLong(minDutyCycle()));
        }
        if (sharePercent > 0 && rowsProcessed % CLOCK_INTERVAL == 0) {
            toggleLatchIfDue();
        }
    }

    /** Treats the time between consecutive batches as idle, because slowing the writers would not shorten it. */
    @Override
    public void onRowsSkipped() {
        checkDuringSlowWork();
        long now = clock.nanoTime();
        if (rowsProcessed - rowsAtLastSkip <= MAX_ROWS_PER_SKIP) {
            idleNanos = idleAtLastSkip + now - lastSkipNanos;
        }
        markSkip(now);
    }

    private void checkDuringSlowWork() {
        if (holding) {
            release();
        }
        recordSleep(check.applyAsLong(minDutyCycle()));
    }

    private void markSkip(long now) {
        lastSkipNanos = now;
        rowsAtLastSkip = rowsProcessed;
        idleAtLastSkip = idleNanos;
    }

    @Override
    public void runSlowWork(Consumer<Runnable> work) {
        checkDuringSlowWork();
        long startNanos = clock.nanoTime();
        long idleBefore = idleNanos;
        work.accept(this::checkDuringSlowWork);
        idleNanos = idleBefore + clock.nanoTime() - startNanos;
    }

    private void toggleLatchIfDue() {
        long now = clock.nanoTime();
        if (now - switchAtNanos < 0) {
            return;
        }
        if (holding) {
            release();
            switchAtNanos = now + sliceNanos * (100 - sharePercent) / sharePercent;
        } else {
            hold();
            idleNanos += heldSinceNanos - now;
        }
    }

    private void hold() {
        pipeline.holdLatch();
        holding = true;
        heldSinceNanos = clock.nanoTime();
        switchAtNanos = heldSinceNanos + sliceNanos;
    }

    /** Releases the latch, and computes the latch share and the write delay of the next round. */
    void endRound() {
        if (holding) {
            release();
        }
        long roundNanos = clock.nanoTime() - roundStartNanos;
        if (roundNanos > shortestRoundNanos - shortestRoundNanos / 4 && ++stalls > FREE_STALLS) {
            delay.increase(List.of(tableId), roundNanos, changes);
        }
        shortestRoundNanos = Math.min(shortestRoundNanos, roundNanos);
        long workNanos = roundNanos - idleNanos;
        if (changes >= StepCommit.MIN_LATCHED_CHANGES) {
            nanosPerChange = Math.min(nanosPerChange, Math.max(1, workNanos / changes));
        }
        load = writerNanos == 0 ? 0 : (double) workNanos / writerNanos;
        int needed = load <= 0.5 ? 0 : (int) Math.ceil(100 - 50 / load);
        sharePercent = Math.min(MAX_SHARE_PERCENT, needed + failedInstalls * PERCENT_PER_FAILED_INSTALL);
    }

    private void release() {
        holding = false;
        long nanos = clock.nanoTime() - heldSinceNanos;
        pipeline.releaseLatch();
        heldNanos += nanos;
        progress.recordLatchHold(nanos);
    }

    /** Estimates how many changed rows can be applied within one latch slice. */
    long changesPerSlice() {
        return nanosPerChange == Long.MAX_VALUE ? StepCommit.MIN_LATCHED_CHANGES : sliceNanos / nanosPerChange;
    }

    /** Raises the latch share after the step was too far behind to be installed. */
    void recordFailedInstall() {
        failedInstalls++;
        sharePercent = Math.min(MAX_SHARE_PERCENT, sharePercent + PERCENT_PER_FAILED_INSTALL);
    }
}
