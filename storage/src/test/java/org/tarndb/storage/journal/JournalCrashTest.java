package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/**
 * Tests crash recovery against a reference model. The recovered records must be a prefix of the appended records that
 * includes every acknowledged record and no rejected record. The journal must then accept new records.
 */
class JournalCrashTest {

    SimulatedFileSystem newFiles() {
        return JournalFixture.newFiles();
    }

    /** The appended records and their reported outcomes, across restarts. */
    private static final class Model {
        final TreeMap<Long, byte[]> appended = new TreeMap<>();
        long durableCsn;
        long releasedCsn;
        long rejectedFrom = Long.MAX_VALUE;

        void recordOutcomes(RecordingListener recorder) {
            durableCsn = Math.max(durableCsn, recorder.durableCsn());
            rejectedFrom = recorder.rejectedFrom();
        }

        /** Verifies the recovered records, then removes the lost records from the model. */
        void check(JournalFixture.ReadResult found, String context) {
            List<Long> csns = List.copyOf(found.records().keySet());
            List<Long> expected =
                    List.copyOf(appended.tailMap(releasedCsn, false).keySet());
            assertTrue(csns.size() <= expected.size(), context);
            assertEquals(expected.subList(0, csns.size()), csns, context);
            found.records().forEach((csn, record) -> assertArrayEquals(appended.get(csn), record, context));
            long last = found.end().lastCsn();
            assertTrue(last >= durableCsn, () -> context + ": durable up to " + durableCsn + ", found up to " + last);
            assertTrue(
                    last < rejectedFrom, () -> context + ": rejected from " + rejectedFrom + ", found up to " + last);
            appended.tailMap(last, false).clear();
            durableCsn = last;
        }
    }

    /** Cuts the power at each file operation of a fixed workload and tries several crash outcomes for each. */
    @Test
    @Tag("both-tiers")
    void recoversFromCrashAtEveryOperation() throws InterruptedException {
        long changes = runWorkload(newFiles(), new Model());
        assertTrue(changes > 60, "the schedule makes " + changes + " changes");
        for (long crashPoint = 0; crashPoint < changes; crashPoint++) {
            for (long seed = 0; seed < Sweep.count(1, 8); seed += Sweep.nightlyStride(2)) {
                SimulatedFileSystem files = newFiles();
                files.cutPowerAt(crashPoint + files.changes());
                Model model = new Model();
                runWorkload(files, model);
                recoverTwice(files, model, seed, "crash point " + crashPoint + ", seed " + seed);
            }
        }
    }

    /** Appends, switches segments, releases and reopens until the power fails. Returns the number of file changes. */
    private static long runWorkload(SimulatedFileSystem files, Model model) throws InterruptedException {
        long before = files.changes();
        long csn = 1;
        try {
            for (int restart = 0; restart < 3; restart++) {
                JournalFixture fixture =
                        JournalFixture.open(files, model.releasedCsn, JournalFixture.SMALL_SEGMENTS, restart);
                model.check(fixture.recovered, "opening " + restart);
                try {
                    for (int i = 0; i < 4; i++, csn += 2) {
                        byte[] record = JournalFixture.bytes(new Random(csn), 20 + 60 * i);
                        model.appended.put(csn, record);
                        fixture.journal.appendDeferred(
                                csn, JournalFixture.split(record, 1 + i % 3), Durability.DEFAULT);
                        fixture.journal.flush();
                        fixture.listener.awaitDurable(csn);
                        model.recordOutcomes(fixture.listener);
                    }
                    if (restart == 1) {
                        model.releasedCsn = Math.min(model.durableCsn, csn - 5);
                        fixture.journal.releaseUpTo(model.releasedCsn);
                    }
                } finally {
                    fixture.journal.close();
                    model.recordOutcomes(fixture.listener);
                }
            }
        } catch (TarnException e) {
            // The power is off.
        }
        return files.changes() - before;
    }

    private static void recoverTwice(SimulatedFileSystem files, Model model, long seed, String context)
            throws InterruptedException {
        SimulatedFileSystem disk = files.crash(seed);
        for (int round = 0; round < 2; round++) {
            String roundContext = context + ", recovery " + round;
            model.rejectedFrom = round == 0 ? model.rejectedFrom : Long.MAX_VALUE;
            JournalFixture fixture = open(disk, model, JournalFixture.SMALL_SEGMENTS, seed + round, roundContext);
            long csn = fixture.recovered.end().lastCsn() + 1;
            model.appended.put(csn, new byte[] {(byte) seed, (byte) round});
            assertTrue(fixture.append(csn, model.appended.get(csn)), roundContext);
            model.recordOutcomes(fixture.listener);
            SimulatedFileSystem next = disk.crash(seed + 1);
            fixture.journal.close();
            assertEquals(0, disk.openHandles(), roundContext);
            disk = next;
        }
        model.check(JournalFixture.read(disk, model.releasedCsn), context + ", final check");
    }

    private static JournalFixture open(
            SimulatedFileSystem files, Model model, JournalOptions options, long seed, String context) {
        try {
            JournalFixture fixture = JournalFixture.open(files, model.releasedCsn, options, seed);
            model.check(fixture.recovered, context);
            return fixture;
        } catch (TarnException e) {
            throw new AssertionError(context + ": " + e.getMessage() + files.allFiles(), e);
        }
    }

    /** Runs random workloads that end in a close, a process kill or a system crash while writes are in flight. */
    @Test
    @Tag("both-tiers")
    void recoversFromRandomCrashes() throws InterruptedException {
        for (long seed = 0; seed < Sweep.count(30, 150); seed += Sweep.nightlyStride(2)) {
            Random random = new Random(seed);
            SimulatedFileSystem files = newFiles();
            Model model = new Model();
            for (int round = 0; round < 6; round++) {
                String context = "seed " + seed + ", round " + round;
                SyncPolicy policy = random.nextInt(4) == 0 ? SyncPolicy.OFF : SyncPolicy.SYNC;
                JournalOptions options = new JournalOptions(policy, 200 + random.nextInt(5000));
                JournalFixture fixture = open(files, model, options, random.nextLong(), context);
                model.rejectedFrom = Long.MAX_VALUE;
                long durableBeforeRound = model.durableCsn;
                appendAtRandom(fixture, model, random);
                model.recordOutcomes(fixture.listener);
                int shutdownMode = random.nextInt(3);
                SimulatedFileSystem after = files;
                if (shutdownMode == 0) {
                    fixture.journal.close();
                    model.recordOutcomes(fixture.listener);
                } else if (shutdownMode == 1) {
                    after = files.kill();
                } else {
                    after = files.crash(random.nextLong());
                    // Without syncing, this round's records may be lost, but records from earlier rounds may not.
                    model.durableCsn = policy.durability() == Durability.SYNC ? model.durableCsn : durableBeforeRound;
                }
                fixture.journal.close();
                files = after;
            }
        }
    }

    /** Small commits overwrite preallocated zeros, which recovery must not report as an incomplete write. */
    @Test
    @Tag("slow")
    void recoversFromCrashInPreallocatedSpace() throws InterruptedException {
        int preallocated = 0;
        for (int crashPoint = 180; crashPoint < 420; crashPoint++) {
            SimulatedFileSystem files = newFiles();
            JournalFixture fixture = JournalFixture.open(files, 0, new JournalOptions(SyncPolicy.SYNC, 9000), 1);
            files.cutPowerAt(crashPoint + files.changes());
            Model model = new Model();
            for (long csn = 1; model.durableCsn == csn - 1; csn++) {
                byte[] record = JournalFixture.bytes(new Random(csn), 40);
                model.appended.put(csn, record);
                fixture.journal.appendDeferred(csn, JournalRecord.of(record), Durability.DEFAULT);
                fixture.journal.flush();
                fixture.listener.awaitDurable(csn);
                model.recordOutcomes(fixture.listener);
            }
            fixture.journal.close();
            SimulatedFileSystem disk = files.crash(crashPoint);
            JournalEnd end = JournalFixture.read(disk, 0).end();
            JournalEnd.SegmentInfo last = end.segments().get(end.segments().size() - 1);
            if (end.tornTail().isEmpty()
                    && disk.status(last.name().path()).orElseThrow().sizeBytes() > last.sizeBytes() + 1000) {
                preallocated++;
            }
            recoverTwice(files, model, crashPoint, "crash point " + crashPoint);
        }
        assertTrue(preallocated > 50, preallocated + " crashes left preallocated space");
    }

    private static void appendAtRandom(JournalFixture fixture, Model model, Random random) throws InterruptedException {
        long csn = fixture.recovered.end().lastCsn() + 1;
        int batches = random.nextInt(5);
        for (int batch = 0; batch < batches; batch++) {
            int records = 1 + random.nextInt(8);
            for (int i = 0; i < records; i++) {
                byte[] record = JournalFixture.bytes(random, random.nextInt(random.nextInt(10) == 0 ? 9000 : 300));
                model.appended.put(csn, record);
                fixture.journal.append(csn, JournalFixture.split(record, 1 + random.nextInt(3)), Durability.DEFAULT);
                csn += 1 + random.nextInt(2);
            }
            if (random.nextBoolean()) {
                fixture.listener.awaitDurable(model.appended.lastKey());
                if (random.nextInt(3) == 0) {
                    long released = model.appended.lastKey() - random.nextInt(3);
                    model.releasedCsn = Math.max(model.releasedCsn, released);
                    fixture.journal.releaseUpTo(model.releasedCsn);
                }
            }
        }
    }
}
