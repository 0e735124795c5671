package org.tarndb.txn.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.Pipelines;
import org.tarndb.txn.index.RowGate;

/** Tests how {@code JobPacer} limits the scan rate and reacts to pauses and cancellation. */
class JobPacerRateTest {
    private static final long NO_LIMIT = 0;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final Cancellation cancellation = new Cancellation();
    private final JobProgress progress = new JobProgress();

    @AfterEach
    void close() {
        scheduler.close();
    }

    private JobPacer pacer(long limit) {
        Env env = new Env(FileSystem.local(), scheduler, scheduler, scheduler, Entropy.system());
        CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, null);
        JobPacer pacer = new JobPacer(env, pipeline, progress, cancellation);
        pacer.setSettings(JobSettings.DEFAULT.withMaxRowsPerSecond(limit));
        pacer.startScan(0, Long.MAX_VALUE);
        return pacer;
    }

    /** Simulates a scan with a random cost per row and returns the time at which each row was read. */
    private long[] read(JobPacer pacer, int rows, int maxNanosPerRow, Random random) {
        long[] times = new long[rows];
        int read = 0;
        while (read < rows) {
            pacer.startScan(read, rows);
            int before = read;
            long admitted;
            while (read < rows && (admitted = pacer.admit(read - before)) > 0) {
                for (long i = 0; i < admitted && read < rows; i++) {
                    scheduler.advance(maxNanosPerRow == 0 ? 0 : random.nextInt(maxNanosPerRow));
                    times[read++] = scheduler.nanoTime();
                }
            }
        }
        return times;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 19, 20, 30, 999, 54_321})
    void neverExceedsLimitInAnySecond(long limit) {
        Random random = new Random(limit);
        int[] nanosPerRow = {0, (int) (SECOND / limit / 2), (int) (SECOND / limit * 2 - 1)};
        for (int max : nanosPerRow) {
            int rows = (int) Math.min(4 * limit + 3, 250_000);
            long[] times = read(pacer(limit), rows, Math.max(0, max), random);
            for (int i = 0; i + limit < rows; i++) {
                assertTrue(
                        times[i + (int) limit] - times[i] >= SECOND,
                        "row " + i + " and the " + limit + "th after it are a second apart");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 30, 1000, 54_321})
    void reachesLimitAtEvenRate(long limit) {
        long[] times = read(pacer(limit), (int) (3 * limit), 0, new Random(1));
        assertTrue(times[times.length - 1] - times[0] <= 3 * SECOND, "the scan should reach the rate limit");
        long tenth = Math.max(1, limit / 10);
        long max = 0;
        for (int i = 0, j = 0; i < times.length; i++) {
            while (times[i] - times[j] >= SECOND / 10) {
                j++;
            }
            max = Math.max(max, i - j + 1);
        }
        assertTrue(max <= 2 * tenth + 1, "in a tenth of a second: " + max);
    }

    @Test
    void endsUnlimitedScanLateOrAtNewLimit() {
        JobPacer pacer = pacer(NO_LIMIT);
        pacer.limitScan(SECOND);
        long read = pacer.admit(0);
        scheduler.advance(4 * SECOND);
        assertTrue(pacer.admit(read) > 0);
        scheduler.advance(SECOND);
        assertEquals(0, pacer.admit(2 * read));

        pacer.startScan(2 * read, Long.MAX_VALUE);
        assertEquals(read, pacer.admit(0));
        pacer.setSettings(JobSettings.DEFAULT.withMaxRowsPerSecond(10));
        assertEquals(0, pacer.admit(read));
    }

    @Test
    void doesNotWaitWithoutLimit() {
        long[] times = read(pacer(NO_LIMIT), 100_000, 0, new Random(1));
        assertEquals(0, Arrays.stream(times).max().orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(longs = {NO_LIMIT, 10, 1_000_000_000})
    void checksCancellationRegularlyAtAnyLimit(long limit) {
        JobPacer pacer = pacer(limit);
        long read = 0;
        for (int i = 0; i < 100; i++) {
            long next = pacer.admit(read);
            assertTrue(next > 0 && next <= RowGate.CHECK_ROWS, "rows until the next check: " + next);
            read += next;
        }
        cancellation.cancel(new TarnException(ErrorCode.INDEX_BUILD_CANCELED, "test request"));
        long done = read;
        assertEquals(
                ErrorCode.INDEX_BUILD_CANCELED,
                assertThrows(TarnException.class, () -> pacer.admit(done)).code());
    }

    /** Returns a call that is blocked on its second row by a limit of one row per second. */
    private Call<Long> blockedRead(JobPacer pacer) {
        Actor reader = scheduler.actor("reader");
        assertEquals(1L, reader.call(() -> pacer.admit(0)).result());
        Call<Long> second = reader.call(() -> pacer.admit(1));
        assertTrue(second.isBlocked());
        JobWait wait = progress.currentWait();
        assertTrue(wait != null && wait.reason() == JobWait.Reason.RATE_LIMIT);
        return second;
    }

    @Test
    void cancellationEndsWait() {
        Call<Long> blockedRead = blockedRead(pacer(1));
        cancellation.cancel(new TarnException(ErrorCode.INDEX_BUILD_CANCELED, "test request"));
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.INDEX_BUILD_CANCELED,
                blockedRead.failure(TarnException.class).code());
        assertEquals(0, scheduler.nanoTime(), "no time should pass");
    }

    @Test
    void pauseEndsWaitAndScan() {
        JobPacer pacer = pacer(1);
        Call<Long> blockedRead = blockedRead(pacer);
        pacer.setSettings(pacer.settings().withPaused(true));
        scheduler.runUntilIdle();
        assertEquals(0L, blockedRead.result());
        assertEquals(0, scheduler.nanoTime());
    }

    @Test
    void higherLimitShortensWait() {
        JobPacer pacer = pacer(1);
        Call<Long> blockedRead = blockedRead(pacer);
        pacer.setSettings(JobSettings.DEFAULT.withMaxRowsPerSecond(1000));
        scheduler.runUntilIdle();
        assertTrue(blockedRead.isBlocked(), "the next batch is not due yet");
        scheduler.advance(SECOND / 20);
        scheduler.runUntilIdle();
        assertEquals(50L, blockedRead.result());
    }

    @Test
    void lowerLimitDiscardsCurrentBatch() {
        JobPacer pacer = pacer(1_000_000);
        long read = pacer.admit(0);
        pacer.setSettings(JobSettings.DEFAULT.withMaxRowsPerSecond(1));
        long before = read;
        Call<Long> next = scheduler.actor("reader").call(() -> pacer.admit(before));
        assertTrue(next.isBlocked(), "the rest of the old batch must be discarded");
        scheduler.advance(SECOND);
        scheduler.runUntilIdle();
        assertEquals(1L, next.result());
    }

    @Test
    void endsScanAfterOneMinute() {
        JobPacer pacer = pacer(NO_LIMIT);
        assertTrue(pacer.admit(0) > 0);
        scheduler.advance(JobPacer.MAX_SCAN_NANOS);
        assertEquals(0, pacer.admit(1));
    }
}
