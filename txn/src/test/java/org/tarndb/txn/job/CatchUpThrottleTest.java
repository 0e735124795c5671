package org.tarndb.txn.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.Pipelines;
import org.tarndb.txn.commit.WriteDelay;
import org.tarndb.txn.view.WriteSet;

/** Tests latch throttling against simulated writers, using virtual time. */
class CatchUpThrottleTest {
    private static final long TABLE_ID = 7;
    private static final long SLICE_NANOS = 500_000;
    private static final long CHANGE_NANOS = 2_000;
    private static final long SCAN_NANOS = 100_000_000;

    private static final class WorkClock implements Clock {
        private long nanos;

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public Instant now() {
            return Instant.ofEpochSecond(0, nanos);
        }
    }

    private final WorkClock clock = new WorkClock();
    private final JobProgress progress = new JobProgress();
    private final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, null);
    private final CatchUpThrottle throttle =
            new CatchUpThrottle(pipeline, TABLE_ID, clock, progress, SLICE_NANOS, minDutyCycle -> 0);

    private int rounds(double load) {
        return rounds(load, 1);
    }

    /**
     * Runs catch-up rounds until the backlog fits in one latch slice, and returns their number.
     *
     * @param load the seconds of catch-up work that unthrottled writers produce per second
     * @param dutyCycle the fraction of time that the build works, unless the throttle requires more
     */
    private int rounds(double load, double dutyCycle) {
        throttle.startStep(clock.nanos);
        clock.nanos += SCAN_NANOS;
        double work = load * SCAN_NANOS;
        for (int round = 1; throttle.nextRound(); round++) {
            throttle.startRound();
            double next = 0;
            for (double done = 0; done < work; done += CHANGE_NANOS) {
                if (!throttle.holdsLatch()) {
                    next += load * CHANGE_NANOS;
                }
                clock.nanos += CHANGE_NANOS;
                throttle.onChangeApplied();
                double share = Math.max(dutyCycle, throttle.minDutyCycle());
                long sleepNanos = (long) (CHANGE_NANOS * (1 - share) / share);
                assertTrue(sleepNanos == 0 || !throttle.holdsLatch(), "must not sleep while holding the latch");
                clock.nanos += sleepNanos;
                throttle.recordSleep(sleepNanos);
                next += load * sleepNanos;
            }
            throttle.endRound();
            work = next;
            if (work / CHANGE_NANOS < throttle.changesPerSlice()) {
                return round;
            }
        }
        return Integer.MAX_VALUE;
    }

    @Test
    void doesNotThrottleSlowWriters() {
        assertTrue(rounds(0.4) <= 8);
        assertEquals(0, throttle.sharePercent());
        assertEquals(0, progress.latchHolds().count());
    }

    /** Before the load is known, a round can grow to 1.6 s. Halving that 12 times makes it shorter than a slice. */
    @ParameterizedTest
    @ValueSource(doubles = {0.6, 0.9, 1, 1.5, 2, 4})
    void convergesWithFastWriters(double load) {
        int rounds = rounds(load);
        assertTrue(rounds <= 15, "rounds: " + rounds);
        assertTrue(progress.latchHolds().count() > 0);
    }

    /** Writers continue while the build sleeps, so the first round produces five times the usual backlog. */
    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.2, 0.4, 0.6, 1, 2, 4})
    void convergesWhenBuildYieldsCpu(double load) {
        int rounds = rounds(load, 0.2);
        assertTrue(rounds <= 17, "rounds: " + rounds);
        assertEquals(load > 0.5, progress.latchHolds().count() > 0, "sleeping must not cause throttling");
        assertEquals(SLICE_NANOS / CHANGE_NANOS, throttle.changesPerSlice(), "sleep time must not count as work");
    }

    /** Each round takes a second, as after a compaction, and a bulk writer causes another one unless it is delayed. */
    @ParameterizedTest
    @ValueSource(strings = {"changes", "comparison", "spill"})
    void delaysCommitsByTheirSizeOnceRoundsStopShrinking(String work) {
        throttle.startStep(clock.nanos);
        int rounds = 0;
        for (; delayNanos(TABLE_ID, 2000, 10) < 1_500_000_000; rounds++) {
            assertTrue(throttle.nextRound());
            throttle.startRound();
            for (int i = 0; i < 10_000; i++) {
                clock.nanos += 100_000;
                switch (work) {
                    case "changes" -> throttle.onChangeApplied();
                    case "comparison" -> throttle.onRowsSkipped();
                    default -> throttle.runSlowWork(Runnable::run);
                }
            }
            throttle.endRound();
        }
        assertTrue(rounds > 4 && rounds <= 12, "rounds: " + rounds);
        assertTrue(progress.latchHolds().longestNanos() <= 2 * SLICE_NANOS, "the slices must stay short");
        assertTrue(delayNanos(TABLE_ID, 1, 10) <= 1_000_000);
        assertTrue(delayNanos(TABLE_ID, 1, 100_000) >= 70_000_000, "a large row counts as several");
        assertEquals(0, delayNanos(TABLE_ID + 1, 2000, 10), "other tables are not affected");
        WriteDelay delay = pipeline.writeDelays().get(0);
        throttle.endStep();
        assertTrue(delay.lifted().isSet());
        assertEquals(List.of(), pipeline.writeDelays());
    }

    private long delayNanos(long tableId, int rows, int rowBytes) {
        WriteSet.Editor written = WriteSet.EMPTY.edit(tableId);
        for (int i = 0; i < rows; i++) {
            written.put(new byte[] {(byte) (i >> 8), (byte) i}, null, new byte[rowBytes]);
        }
        WriteSet writeSet = written.build();
        return pipeline.writeDelays().stream()
                .mapToLong(delay -> delay.nanosFor(writeSet))
                .sum();
    }

    @Test
    void usesSmallestSufficientLatchShare() {
        rounds(1);
        assertEquals(50, throttle.sharePercent(), 5);
        throttle.startStep(clock.nanos);
        assertEquals(0, throttle.sharePercent(), "the share is reset for each step");
    }

    @Test
    void estimatesChangesPerSlice() {
        throttle.startStep(clock.nanos);
        assertEquals(StepCommit.MIN_LATCHED_CHANGES, throttle.changesPerSlice(), "default before the first round");
        rounds(0.4);
        assertEquals(SLICE_NANOS / CHANGE_NANOS, throttle.changesPerSlice());
    }

    @Test
    void holdsTheLatchInShortSlices() {
        rounds(2);
        assertTrue(progress.latchHolds().quantileNanos(0.5) >= SLICE_NANOS, "the latch is held for whole slices");
        assertTrue(
                progress.latchHolds().longestNanos() <= SLICE_NANOS + 4 * CHANGE_NANOS,
                "a hold may exceed a slice by at most one clock interval");
        pipeline.prepare(tip -> tip, null); // Requires that the latch was released.
    }

    @Test
    void raisesLatchShareAfterFailedInstall() {
        throttle.startStep(clock.nanos);
        throttle.recordFailedInstall();
        int first = throttle.sharePercent();
        assertTrue(first > 0);
        throttle.recordFailedInstall();
        assertTrue(throttle.sharePercent() > first);
        for (int i = 0; i < 10; i++) {
            throttle.recordFailedInstall();
        }
        assertTrue(throttle.sharePercent() < 100, "writers never starve");
    }

    @Test
    void releasesLatchAtEndOfRound() {
        throttle.startStep(clock.nanos);
        throttle.recordFailedInstall();
        throttle.startRound();
        while (!throttle.holdsLatch()) {
            clock.nanos += CHANGE_NANOS;
            throttle.onChangeApplied();
        }
        throttle.endRound();
        assertFalse(throttle.holdsLatch());
        assertEquals(1, progress.latchHolds().count());
    }

    @Test
    void limitsRoundsPerStep() {
        throttle.startStep(clock.nanos);
        int rounds = 0;
        while (throttle.nextRound()) {
            rounds++;
        }
        assertTrue(rounds >= 10 && rounds <= 100, "rounds: " + rounds);
        throttle.startStep(clock.nanos);
        assertTrue(throttle.nextRound());
    }
}
