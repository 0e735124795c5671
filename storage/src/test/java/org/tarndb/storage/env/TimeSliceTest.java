package org.tarndb.storage.env;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.StubProcessors;

/** Tests when {@link TimeSlice} sleeps. Virtual time advances only through simulated work and sleeps. */
class TimeSliceTest {
    private static final long STEP_NANOS = 50_000;

    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final StubProcessors processors = new StubProcessors();
    private long foregroundActivity;
    private final TimeSlice slice = new TimeSlice(
            new Env(FileSystem.local(), scheduler, scheduler, scheduler, Entropy.system(), processors),
            () -> foregroundActivity);

    @AfterEach
    void close() {
        scheduler.close();
    }

    /** Simulates one second of background work and returns the fraction of elapsed time spent sleeping. */
    private double measureSleepFraction(long activityIntervalNanos) {
        long start = scheduler.nanoTime();
        long worked = 0;
        long next = 0;
        while (worked < 1_000_000_000) {
            scheduler.advance(STEP_NANOS);
            worked += STEP_NANOS;
            if (worked >= next) {
                foregroundActivity++;
                next += activityIntervalNanos;
            }
            slice.yieldIfDue();
        }
        return 1 - (double) worked / (scheduler.nanoTime() - start);
    }

    @Test
    void sleepsOneThirdOfTimeWhileForegroundIsActive() {
        assertEquals(1.0 / 3, measureSleepFraction(TimeSlice.ACTIVITY_WINDOW_NANOS / 2), 0.001);
    }

    @Test
    void doesNotSleepWhileForegroundIsIdle() {
        measureSleepFraction(1_000_000);
        scheduler.advance(TimeSlice.ACTIVITY_WINDOW_NANOS);
        assertEquals(0, measureSleepFraction(Long.MAX_VALUE / 2), 0.05);
    }

    @Test
    void stopsSleepingSoonAfterForegroundStops() {
        double fraction = measureSleepFraction(TimeSlice.ACTIVITY_WINDOW_NANOS * 5);
        assertTrue(fraction > 0.04 && fraction < 0.1, "two bursts in a second: " + fraction);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, true",
        "2, 0, true",
        "2, 1, true",
        "4, 0.1, false",
        "4, 0.5, true",
        "16, 0.8, false",
        "16, 0.9, true"
    })
    void sleepsOnlyWhenFewProcessorsAreIdle(int count, double load, boolean sleeps) {
        processors.count = count;
        processors.load = load;
        assertEquals(sleeps, measureSleepFraction(1_000_000) > 0);
    }

    @Test
    void doesNotSleepBeforeSliceExpires() {
        foregroundActivity++;
        scheduler.advance(TimeSlice.WORK_NANOS - 1);
        long before = scheduler.nanoTime();
        slice.yieldIfDue();
        assertEquals(before, scheduler.nanoTime());
        scheduler.advance(1);
        slice.yieldIfDue();
        assertEquals(before + 1 + TimeSlice.SLEEP_NANOS, scheduler.nanoTime());
    }

    @Test
    void preservesInterrupt() {
        foregroundActivity++;
        Thread.currentThread().interrupt();
        scheduler.advance(TimeSlice.WORK_NANOS);
        slice.yieldIfDue();
        assertTrue(Thread.interrupted());
    }
}
