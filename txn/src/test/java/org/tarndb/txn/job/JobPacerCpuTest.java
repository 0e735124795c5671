package org.tarndb.txn.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.StubProcessors;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.Pipelines;

/** Tests how {@code JobPacer} limits a build's CPU use when the processors are saturated. */
class JobPacerCpuTest {
    private static final long MICRO = TimeUnit.MICROSECONDS.toNanos(1);

    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final Cancellation cancellation = new Cancellation();
    private final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, null);
    private final StubProcessors processors = new StubProcessors();
    private final JobPacer pacer = new JobPacer(
            new Env(FileSystem.local(), scheduler, scheduler, scheduler, Entropy.system(), processors),
            pipeline,
            new JobProgress(),
            cancellation);

    @AfterEach
    void close() {
        scheduler.close();
    }

    private void commit() {
        pipeline.prepare(tip -> tip.withCsn(tip.csn() + 1), null);
    }

    /** Simulates work in 0.5 ms units and returns the fraction of the elapsed time spent working. */
    private double measureDutyCycle(boolean withCommits, double minDutyCycle) {
        long start = scheduler.nanoTime();
        long workedNanos = 0;
        pacer.startScan(0, 0);
        for (int i = 0; i < 2_000; i++) {
            scheduler.advance(500 * MICRO);
            workedNanos += 500 * MICRO;
            if (withCommits) {
                commit();
            }
            long before = scheduler.nanoTime();
            assertEquals(pacer.check(minDutyCycle), scheduler.nanoTime() - before, "returns the sleep time");
        }
        return (double) workedNanos / (scheduler.nanoTime() - start);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.15", "2, 0.3", "4, 0.6", "7, 1", "64, 1"})
    void limitsCpuShareWhenSaturated(int count, double expected) {
        processors.count = count;
        assertEquals(expected, measureDutyCycle(true, 0), 0.01);
    }

    @Test
    void doesNotSleepWithSpareCpu() {
        processors.load = 0.8;
        assertEquals(1, measureDutyCycle(true, 0));
    }

    @Test
    void doesNotSleepWhenDatabaseIsIdle() {
        assertEquals(1, measureDutyCycle(false, 0));
    }

    @Test
    void respectsMinimumDutyCycle() {
        assertEquals(0.7, measureDutyCycle(true, 0.7), 0.01);
        assertEquals(0.3, measureDutyCycle(true, 0.1), 0.01);
        assertEquals(1, measureDutyCycle(true, 1));
    }

    @Test
    void boundsWorkAndSleepIntervals() {
        commit();
        scheduler.advance(JobPacer.MIN_WORK_NANOS - 1);
        assertEquals(0, pacer.check(0));
        scheduler.advance(1);
        long sleepNanos = pacer.check(0);
        assertTrue(
                Math.abs(sleepNanos - JobPacer.MIN_WORK_NANOS * 7 / 3) <= 1,
                "expected a 30% duty cycle, but slept for " + sleepNanos);
        commit();
        scheduler.advance(TimeUnit.SECONDS.toNanos(10));
        assertEquals(JobPacer.MAX_SLEEP_NANOS, pacer.check(0), "sleep time is capped");
    }

    @Test
    void ignoresTimeBeforeScanStarts() {
        commit();
        scheduler.advance(TimeUnit.SECONDS.toNanos(1));
        pacer.startScan(0, 0);
        assertEquals(0, pacer.check(0));
    }

    @Test
    void cancellationEndsSleep() {
        commit();
        scheduler.advance(JobPacer.MIN_WORK_NANOS);
        Call<Long> sleeping = scheduler.actor("build").call(() -> pacer.check(0));
        assertTrue(sleeping.isBlocked());
        cancellation.cancel(new TarnException(ErrorCode.INDEX_BUILD_CANCELED, "test request"));
        scheduler.runUntilIdle();
        assertEquals(0L, sleeping.result(), "no time should pass");
    }
}
