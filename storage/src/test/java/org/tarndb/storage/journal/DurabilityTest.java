package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.ManualClock;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.testkit.Sweep;

/** Tests which records survive power loss when they request different durability levels. */
class DurabilityTest {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ManualClock clock = new ManualClock();

    private JournalFixture open(SimulatedFileSystem files, SyncPolicy policy, long seed) {
        Env env = new Env(files, clock, Waits.parking(clock), Threads.daemon(), new Random(seed)::nextLong);
        return JournalFixture.open(files, 0, new JournalOptions(policy, JournalOptions.DEFAULT_SEGMENT_BYTES), env);
    }

    private static void append(JournalFixture fixture, long csn, Durability durability) throws InterruptedException {
        fixture.journal.append(csn, JournalRecord.of(new byte[50]), durability);
        assertTrue(fixture.listener.awaitDurable(csn));
    }

    /**
     * Appends random records under each policy. In the model, a SYNC record makes itself and all earlier records safe.
     * An INTERVAL record does so once the interval has elapsed, and an OFF record guarantees nothing.
     */
    @Test
    void powerLossRespectsRequestedDurability() throws InterruptedException {
        for (long seed = 0; seed < 200L * Sweep.BUDGET; seed++) {
            Random random = new Random(seed);
            SyncPolicy policy = List.of(SyncPolicy.SYNC, SyncPolicy.OFF, SyncPolicy.interval(INTERVAL_NANOS))
                    .get(random.nextInt(3));
            policy = new SyncPolicy(policy.durability(), INTERVAL_NANOS);
            JournalFixture fixture = open(JournalFixture.newFiles(), policy, seed);
            long safeCsn = 0;
            boolean forcePending = false;
            long csn = 0;
            for (int i = random.nextInt(12); i > 0; i--) {
                Durability requested = Durability.values()[random.nextInt(4)];
                Durability effective = requested == Durability.DEFAULT ? policy.durability() : requested;
                append(fixture, ++csn, requested);
                forcePending |= effective == Durability.INTERVAL;
                if (effective == Durability.SYNC) {
                    safeCsn = csn;
                    forcePending = false;
                } else if (random.nextInt(4) == 0) {
                    clock.advanceNanos(INTERVAL_NANOS);
                    // Once the second record is acknowledged, the journal thread has checked the force deadline.
                    append(fixture, ++csn, Durability.OFF);
                    append(fixture, ++csn, Durability.OFF);
                    safeCsn = forcePending ? Math.max(safeCsn, csn - 2) : safeCsn;
                    forcePending = false;
                }
            }
            SimulatedFileSystem disk = fixture.files.crash(random.nextLong());
            SimulatedFileSystem killed = fixture.files.kill();
            fixture.journal.close();
            long recoveredCsn = JournalFixture.read(disk, 0).end().lastCsn();
            assertTrue(
                    recoveredCsn >= safeCsn,
                    "seed " + seed + ": found up to " + recoveredCsn + ", safe up to " + safeCsn);
            assertTrue(recoveredCsn <= csn, "seed " + seed);
            assertEquals(csn, JournalFixture.read(killed, 0).end().lastCsn(), "a killed process loses nothing");
        }
    }

    @Test
    void syncRecordForcesEarlierRecords() throws InterruptedException {
        for (long seed = 0; seed < 20; seed++) {
            JournalFixture fixture = open(JournalFixture.newFiles(), SyncPolicy.OFF, seed);
            for (long csn = 1; csn <= 5; csn++) {
                append(fixture, csn, Durability.DEFAULT);
            }
            assertEquals(0, fixture.journal.statistics().forces());
            append(fixture, 6, Durability.SYNC);
            assertEquals(1, fixture.journal.statistics().forces());
            append(fixture, 7, Durability.DEFAULT);
            SimulatedFileSystem disk = fixture.files.crash(seed);
            fixture.journal.close();
            assertTrue(JournalFixture.read(disk, 0).end().lastCsn() >= 6);
        }
    }

    /** The interval starts at the first unforced INTERVAL record. */
    @Test
    void intervalRecordsShareOneForce() throws InterruptedException {
        JournalFixture fixture = open(JournalFixture.newFiles(), new SyncPolicy(Durability.OFF, INTERVAL_NANOS), 1);
        append(fixture, 1, Durability.OFF);
        clock.advanceNanos(INTERVAL_NANOS);
        append(fixture, 2, Durability.INTERVAL);
        clock.advanceNanos(INTERVAL_NANOS / 2);
        append(fixture, 3, Durability.INTERVAL);
        append(fixture, 4, Durability.OFF);
        assertEquals(0, fixture.journal.statistics().forces(), "the interval of record 2 has not elapsed");
        clock.advanceNanos(INTERVAL_NANOS - INTERVAL_NANOS / 2);
        append(fixture, 5, Durability.OFF);
        append(fixture, 6, Durability.OFF);
        assertEquals(1, fixture.journal.statistics().forces());
        fixture.journal.close();
    }

    @Test
    void statisticsCountWrites() throws InterruptedException {
        JournalFixture fixture = open(JournalFixture.newFiles(), SyncPolicy.SYNC, 1);
        assertEquals(JournalStatistics.NONE, fixture.journal.statistics());
        for (long csn = 1; csn <= 10; csn++) {
            append(fixture, csn, csn % 2 == 0 ? Durability.DEFAULT : Durability.OFF);
        }
        assertEquals(new JournalStatistics(10, 500, 10, 5), fixture.journal.statistics());
        fixture.journal.close();
    }
}
