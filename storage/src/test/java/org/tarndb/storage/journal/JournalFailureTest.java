package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests that the journal stops writing after an I/O error and that recovery never finds rejected records. */
@Timeout(60)
class JournalFailureTest {
    private static final String SEGMENTS = "**/journal/*";

    @ParameterizedTest
    @EnumSource(
            value = Operation.class,
            names = {"WRITE", "FORCE"})
    void rejectsFromFirstUnacknowledgedRecord(Operation operation) throws InterruptedException {
        for (Fault fault :
                operation == Operation.FORCE ? List.of(Fault.IO_ERROR, Fault.DISK_FULL) : List.of(Fault.IO_ERROR)) {
            JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
            fixture.append(1, new byte[1000]);
            fixture.append(3, new byte[1000]);
            fixture.files.fail(operation, SEGMENTS, 0, 1, fault);
            assertFalse(fixture.append(7, new byte[1000]));
            RecordingListener.Failure failure = fixture.listener.awaitFailure(0);
            assertEquals(7, failure.fromCsn());
            assertTrue(failure.permanent());
            assertEquals(
                    fault == Fault.DISK_FULL ? ErrorCode.DISK_FULL : ErrorCode.IO_ERROR,
                    failure.cause().code());

            long changes = fixture.files.changes();
            fixture.enqueue(8, new byte[10]);
            assertEquals(8, fixture.listener.awaitFailure(1).fromCsn());
            fixture.journal.close();
            assertEquals(changes, fixture.files.changes(), "nothing is written after a failure");
            for (SimulatedFileSystem after :
                    List.of(fixture.files.kill(), fixture.files.crash(1), fixture.files.crash(2))) {
                assertEquals(
                        List.of(1L, 3L),
                        List.copyOf(JournalFixture.read(after, 0).records().keySet()));
                JournalFixture reopened = JournalFixture.open(after, 0, JournalFixture.ONE_SEGMENT, 9);
                assertTrue(reopened.append(4, new byte[3]));
                reopened.journal.close();
                assertEquals(
                        List.of(1L, 3L, 4L),
                        List.copyOf(JournalFixture.read(after, 0).records().keySet()));
            }
            assertEquals(0, fixture.files.openHandles());
        }
    }

    @Test
    void reportsUnknownOutcomeWhenTruncationFails() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
        fixture.append(1, new byte[1000]);
        fixture.files.fail(Operation.FORCE, SEGMENTS, 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
        assertFalse(fixture.append(2, new byte[1000]));
        assertEquals(
                ErrorCode.OUTCOME_UNKNOWN,
                fixture.listener.awaitFailure(0).cause().code());
        fixture.journal.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE", "WRITE", "FORCE", "RENAME", "SYNC_DIRECTORY"})
    void failsWhenSegmentCreationFails(String operation) throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.SMALL_SEGMENTS);
        fixture.append(1, new byte[500]);
        Operation failing = Operation.valueOf(operation);
        fixture.files.fail(
                failing, failing == Operation.SYNC_DIRECTORY ? "**/journal" : "**.tmp", 0, 1, Fault.IO_ERROR);
        assertFalse(fixture.append(2, new byte[500]));
        assertEquals(2, fixture.listener.awaitFailure(0).fromCsn());
        assertEquals(
                ErrorCode.IO_ERROR, fixture.listener.awaitFailure(0).cause().code());
        fixture.journal.close();
        for (long seed = 0; seed < 20; seed++) {
            SimulatedFileSystem after = fixture.files.crash(seed);
            JournalFixture reopened = JournalFixture.open(after, 0, JournalFixture.SMALL_SEGMENTS, 9);
            assertEquals(List.of(1L), List.copyOf(reopened.recovered.records().keySet()));
            assertTrue(reopened.append(2, new byte[3]));
            reopened.journal.close();
            assertEquals(2, JournalFixture.read(after, 0).records().size());
        }
    }

    /** A segment is forced before it is closed, so a failed close loses nothing. */
    @Test
    void toleratesFailedSegmentClose() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.SMALL_SEGMENTS);
        fixture.files.fail(Operation.CLOSE, "**.journal", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
        for (long csn = 1; csn <= 20; csn++) {
            assertTrue(fixture.append(csn, new byte[150]));
            fixture.journal.releaseUpTo(csn - 5);
        }
        fixture.journal.releaseUpTo(20);
        assertTrue(fixture.append(21, new byte[150]));
        fixture.journal.close();
        assertEquals(List.of(), fixture.listener.failures());
        assertEquals(
                1, JournalFixture.read(fixture.files.crash(1), 20).records().size());
    }

    @Test
    void closeFailsWhenFinalForceFails() throws InterruptedException {
        JournalFixture fixture =
                JournalFixture.open(new JournalOptions(SyncPolicy.OFF, JournalOptions.DEFAULT_SEGMENT_BYTES));
        fixture.append(1, new byte[100]);
        fixture.files.fail(Operation.FORCE, SEGMENTS, 0, 1, Fault.IO_ERROR);
        TarnException e = assertThrows(TarnException.class, fixture.journal::close);
        assertEquals(ErrorCode.IO_ERROR, e.code());
        assertEquals(Long.MAX_VALUE, fixture.listener.awaitFailure(0).fromCsn(), "no record was waiting");
        assertEquals(0, fixture.files.openHandles());
    }

    /**
     * After a failed fsync the records exist only in the page cache, and another fsync alone would not persist them.
     */
    @Test
    void reopenRewritesRecordsAfterFailedForce() throws InterruptedException {
        JournalFixture fixture =
                JournalFixture.open(new JournalOptions(SyncPolicy.OFF, JournalOptions.DEFAULT_SEGMENT_BYTES));
        for (long csn = 1; csn <= 50; csn++) {
            assertTrue(fixture.append(csn, new byte[100]));
        }
        fixture.files.fail(Operation.FORCE, SEGMENTS, 0, 1, Fault.IO_ERROR);
        assertThrows(TarnException.class, fixture.journal::close);
        SimulatedFileSystem killed = fixture.files.kill();
        JournalFixture reopened = JournalFixture.open(
                killed, 0, new JournalOptions(SyncPolicy.OFF, JournalOptions.DEFAULT_SEGMENT_BYTES), 9);
        assertEquals(50, reopened.recovered.records().size());
        for (long seed = 0; seed < 20; seed++) {
            assertEquals(
                    50, JournalFixture.read(killed.crash(seed), 0).records().size());
        }
        reopened.journal.close();
    }

    /** CSNs have gaps for commits that need no record. Those commits may be confirmed and must not be rejected. */
    @Test
    void reportsFirstRejectedCsnWhenBatchFailsMidway() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.SMALL_SEGMENTS);
        fixture.append(10, new byte[300]);
        fixture.files.fail(Operation.CREATE, "**.tmp", 1, 1, Fault.IO_ERROR);
        // Holding the file system's monitor blocks the journal thread, so the records form a batch.
        synchronized (fixture.files) {
            for (long csn = 20; csn <= 80; csn += 10) {
                fixture.enqueue(csn, new byte[150]);
            }
        }
        RecordingListener.Failure failure = fixture.listener.awaitFailure(0);
        assertTrue(failure.fromCsn() > 20 && failure.fromCsn() % 10 == 0, () -> "from " + failure.fromCsn());
        assertEquals(failure.fromCsn() - 10, fixture.listener.durableCsn());
        fixture.journal.close();
        long last = JournalFixture.read(fixture.files.crash(1), 0).end().lastCsn();
        assertEquals(failure.fromCsn() - 10, last);
    }
}
