package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.ManualClock;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests {@link FileJournal} in normal operation. */
@Timeout(60)
class FileJournalTest {
    @TempDir
    Path temporary;

    @Test
    void roundTripsRecordsOfAllSizes() throws InterruptedException {
        Random random = new Random(3);
        int mib = 1 << 20;
        int[] sizes = {0, 1, 7, 8, 9, 1000, mib - 1, mib, mib + 1, 2 * mib, 5 * mib + 3, 0, 12};
        JournalFixture fixture = JournalFixture.open(new JournalOptions(SyncPolicy.SYNC, 2 << 20));
        Map<Long, byte[]> expected = new TreeMap<>();
        long csn = 5;
        for (int size : sizes) {
            expected.put(csn, JournalFixture.bytes(random, size));
            assertTrue(fixture.append(csn, expected.get(csn).clone()));
            csn += 1 + random.nextInt(3);
        }
        fixture.journal.close();
        assertRecords(expected, JournalFixture.read(fixture.files, 0));
        assertRecords(expected, JournalFixture.read(fixture.files, 4));
        assertEquals(0, fixture.files.openHandles());
        assertEquals(0, fixture.journal.queuedBytes());
    }

    @Test
    void startsReadingAfterAnyCsn() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.SMALL_SEGMENTS);
        TreeMap<Long, byte[]> expected = new TreeMap<>();
        for (long csn = 2; csn <= 60; csn += 2) {
            expected.put(csn, new byte[] {(byte) csn});
            fixture.append(csn, expected.get(csn));
        }
        fixture.journal.close();
        assertTrue(fixture.files.list(JournalFixture.DIRECTORY).size() > 3, "several segments");
        for (long after = 0; after <= 61; after++) {
            assertRecords(expected.tailMap(after, false), JournalFixture.read(fixture.files, after));
        }
    }

    @Test
    void resumesAfterReopen() throws InterruptedException {
        SimulatedFileSystem files = JournalFixture.newFiles();
        TreeMap<Long, byte[]> expected = new TreeMap<>();
        for (long csn = 1; csn <= 20; csn++) {
            JournalFixture fixture = JournalFixture.open(files, 0, JournalFixture.SMALL_SEGMENTS, csn);
            assertRecords(expected, fixture.recovered);
            assertEquals(csn - 1, fixture.recovered.end().lastCsn());
            if (csn % 3 != 0) {
                expected.put(csn, new byte[] {(byte) csn, 1});
                fixture.append(csn, expected.get(csn));
            } else {
                expected.put(csn, new byte[0]);
                fixture.append(csn, new byte[0]);
            }
            fixture.journal.close();
            fixture.journal.close();
        }
        assertEquals(0, files.openHandles());
    }

    @Test
    void queuedRecordsShareOneForce() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
        fixture.append(1, new byte[10]);
        long before = fixture.files.changes();
        // Holding the file system's monitor blocks the journal thread while the records queue up.
        synchronized (fixture.files) {
            for (long csn = 2; csn <= 500; csn++) {
                fixture.enqueue(csn, new byte[100]);
            }
        }
        fixture.listener.awaitDurable(500);
        long changes = fixture.files.changes() - before;
        assertTrue(changes <= 6, "at most two writes, forces and watermark updates each, not " + changes);
        fixture.journal.close();
    }

    @Test
    void offPolicyAcknowledgesOnWriteAndForcesOnClose() throws InterruptedException {
        JournalFixture fixture =
                JournalFixture.open(new JournalOptions(SyncPolicy.OFF, JournalOptions.DEFAULT_SEGMENT_BYTES));
        fixture.append(1, new byte[10]);
        fixture.files.fail(Operation.FORCE, "**", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
        assertTrue(fixture.append(2, new byte[10]));
        assertEquals(2, JournalFixture.read(fixture.files.kill(), 0).records().size());
        fixture.files.clearFaults();
        fixture.journal.close();
        assertEquals(2, JournalFixture.read(fixture.files.crash(1), 0).records().size());
    }

    @Test
    void intervalPolicyForcesAtDeadline() throws InterruptedException {
        SimulatedFileSystem files = JournalFixture.newFiles();
        ManualClock clock = new ManualClock();
        Env env = new Env(files, clock, Waits.parking(clock), Threads.daemon(), new Random(1)::nextLong);
        JournalFixture fixture = JournalFixture.open(
                files,
                0,
                new JournalOptions(SyncPolicy.interval(1_000_000), JournalOptions.DEFAULT_SEGMENT_BYTES),
                env);
        files.fail(Operation.FORCE, "**.journal", 0, 1, Fault.IO_ERROR);
        assertTrue(fixture.append(1, new byte[10]));
        clock.advanceNanos(999_999);
        assertTrue(fixture.append(2, new byte[10]));
        assertEquals(List.of(), fixture.listener.failures(), "not forced yet");
        clock.advanceNanos(1);
        RecordingListener.Failure failure = fixture.listener.awaitFailure(0);
        assertEquals(Long.MAX_VALUE, failure.fromCsn(), "no record was waiting");
        assertEquals(ErrorCode.IO_ERROR, failure.cause().code());
        fixture.journal.close();
    }

    @Test
    void deletesReleasedSegments() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.SMALL_SEGMENTS);
        for (long csn = 1; csn <= 50; csn++) {
            fixture.append(csn, new byte[50]);
        }
        int before = fixture.files.list(JournalFixture.DIRECTORY).size();
        long sizeBefore = fixture.journal.sizeBytes();
        fixture.journal.releaseUpTo(25);
        // Once the second record is acknowledged, the journal thread has processed the release.
        fixture.append(51, new byte[50]);
        fixture.append(52, new byte[50]);
        assertTrue(fixture.files.list(JournalFixture.DIRECTORY).size() < before);
        assertTrue(fixture.journal.sizeBytes() < sizeBefore * 2 / 3);
        assertEquals(27, JournalFixture.read(fixture.files, 25).records().size());
        TarnException e = assertThrows(TarnException.class, () -> JournalFixture.read(fixture.files, 3));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        fixture.journal.releaseUpTo(52);
        fixture.journal.close();
        assertEquals(0, fixture.journal.sizeBytes());
        assertEquals(1, fixture.files.list(JournalFixture.DIRECTORY).size());
        assertEquals(0, JournalFixture.read(fixture.files, 52).records().size());
    }

    /** Even if a checkpoint misses the last record, the remaining journal must not trigger another checkpoint. */
    @Test
    void releaseShrinksJournalWellBelowCheckpointThreshold() throws InterruptedException {
        for (long checkpointBytes : new long[] {1 << 20, 3 << 20, 8 << 20}) {
            JournalFixture fixture = JournalFixture.open(JournalOptions.of(SyncPolicy.OFF, checkpointBytes));
            long csn = 0;
            while (fixture.journal.sizeBytes() <= checkpointBytes) {
                fixture.append(++csn, new byte[20_000]);
            }
            fixture.journal.releaseUpTo(csn - 1);
            fixture.append(++csn, new byte[20_000]);
            fixture.append(++csn, new byte[20_000]);
            assertTrue(
                    fixture.journal.sizeBytes() < checkpointBytes / 2,
                    () -> checkpointBytes + " leaves " + fixture.journal.sizeBytes());
            fixture.journal.close();
        }
        assertEquals(
                new JournalOptions(SyncPolicy.SYNC, JournalOptions.DEFAULT_SEGMENT_BYTES),
                JournalOptions.of(SyncPolicy.SYNC, Long.MAX_VALUE));
    }

    @Test
    void toleratesFailedSegmentDeletion() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.SMALL_SEGMENTS);
        for (long csn = 1; csn <= 30; csn++) {
            fixture.append(csn, new byte[50]);
        }
        fixture.files.fail(Operation.DELETE, "**", 1, 3, Fault.IO_ERROR);
        fixture.journal.releaseUpTo(20);
        assertTrue(fixture.append(31, new byte[50]));
        fixture.files.clearFaults();
        fixture.journal.releaseUpTo(30);
        assertTrue(fixture.append(32, new byte[50]));
        fixture.journal.close();
        assertEquals(2, JournalFixture.read(fixture.files, 30).records().size());
        assertTrue(fixture.files.list(JournalFixture.DIRECTORY).size() <= 2);
    }

    @Test
    void closeCompletesDespiteInterrupt() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
        for (long csn = 1; csn <= 100; csn++) {
            fixture.enqueue(csn, new byte[2000]);
        }
        Thread.currentThread().interrupt();
        fixture.journal.close();
        assertTrue(Thread.interrupted());
        assertEquals(100, fixture.listener.durableCsn());
        assertEquals(
                100, JournalFixture.read(fixture.files.crash(1), 0).records().size());
    }

    @Test
    void rejectsAppendAfterClose() {
        JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
        fixture.journal.close();
        TarnException e = assertThrows(TarnException.class, () -> fixture.enqueue(1, new byte[1]));
        assertEquals(ErrorCode.DATABASE_CLOSED, e.code());
    }

    /** Uses real files, because an interrupt would close a real FileChannel. */
    @Test
    void opensReadsAndClosesOnInterruptedThread() throws InterruptedException {
        Env env = Env.system();
        JournalFiles location = new JournalFiles(temporary, temporary.resolve("watermark"), UUID.randomUUID());
        for (int round = 0; round < 3; round++) {
            Thread.currentThread().interrupt();
            List<Long> csns = new ArrayList<>();
            JournalEnd end;
            try (JournalReader reader = JournalReader.open(FileSystem.local(), location, 0)) {
                while (reader.next()) {
                    csns.add(reader.csn());
                    assertArrayEquals(new byte[] {(byte) reader.csn()}, JournalFixture.bytes(reader.record()));
                }
                end = reader.end();
            }
            FileJournal journal = FileJournal.open(env, location, JournalFixture.ONE_SEGMENT, end);
            RecordingListener recorder = new RecordingListener();
            journal.start(recorder);
            for (long csn = 1 + round * 10; csn <= 10 + round * 10; csn++) {
                JournalFixture.enqueue(journal, csn, new byte[] {(byte) csn});
            }
            journal.close();
            assertTrue(Thread.interrupted());
            assertEquals(10 + round * 10, recorder.durableCsn());
            assertEquals(round * 10, csns.size());
            assertFalse(end.tornTail().isPresent());
        }
    }

    private static void assertRecords(Map<Long, byte[]> expected, JournalFixture.ReadResult found) {
        assertEquals(List.copyOf(expected.keySet()), List.copyOf(found.records().keySet()));
        expected.forEach(
                (csn, record) -> assertArrayEquals(record, found.records().get(csn)));
        assertTrue(found.end().tornTail().isEmpty());
    }
}
