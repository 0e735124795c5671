package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Crc32c;

/** Tests that corruption is distinguished from a torn tail and is reported without modifying any file. */
@Timeout(60)
class JournalCorruptionTest {
    private static final Pattern OFFSET = Pattern.compile("at offset (\\d+)");

    /**
     * Writes two segments of four records each. The second ends with a clean close, or with a crash that loses the
     * watermark.
     */
    private static SimulatedFileSystem journal(boolean closed) throws InterruptedException {
        SimulatedFileSystem files = JournalFixture.newFiles();
        for (int restart = 0; restart < 2; restart++) {
            JournalFixture fixture = JournalFixture.open(files, 0, JournalFixture.ONE_SEGMENT, restart);
            for (int i = 1; i <= 4; i++) {
                fixture.append(restart * 4L + i, new byte[17 * i]);
            }
            if (restart == 1 && !closed) {
                files = files.kill();
                files.delete(JournalFixture.LOCATION.watermark());
            }
            fixture.journal.close();
        }
        return files;
    }

    @Test
    void detectsCorruptionAtEveryByteOfClosedJournal() throws InterruptedException {
        SimulatedFileSystem files = journal(true);
        for (Path path : files.list(JournalFixture.DIRECTORY)) {
            byte[] original = files.contents(path);
            boolean last = path.equals(files.list(JournalFixture.DIRECTORY).get(1));
            long closingFrame = original.length - JournalLayout.frameBytes(0);
            for (int position = 0; position < original.length; position++) {
                flipBit(files, path, original, position);
                if (last && position >= closingFrame) {
                    assertTornTail(files, path, closingFrame, 8);
                } else {
                    assertCorruptedAt(files, path, position);
                }
            }
            files.setContents(path, original);
        }
        assertEquals(8, JournalFixture.read(files, 0).records().size());
    }

    /** A former owner of the directory was suspended after its check, and writes once its successor has continued. */
    @Test
    void ignoresLateWriteOfFormerOwner() throws InterruptedException {
        JournalFixture former = JournalFixture.open(JournalFixture.ONE_SEGMENT);
        former.append(1, new byte[1]);
        JournalFixture successor = JournalFixture.open(former.files, 0, JournalFixture.ONE_SEGMENT, 2);
        successor.append(2, new byte[2]);
        former.append(2, new byte[99]);
        former.journal.close();
        successor.journal.close();
        assertEquals(
                List.of(1, 2),
                JournalFixture.read(former.files, 0).records().values().stream()
                        .map(record -> record.length)
                        .toList());

        List<Long> salvaged = new ArrayList<>();
        JournalSalvage.read(
                former.files, JournalFixture.LOCATION, 0, (csn, record) -> salvaged.add(record.sizeBytes()));
        assertEquals(List.of(1L, 2L), salvaged);
    }

    /** No later frame proves that the last record was forced, so its corruption looks like a torn write. */
    @Test
    void treatsOnlyLastRecordAsTornWithoutWatermark() throws InterruptedException {
        SimulatedFileSystem files = journal(false);
        Path last = files.list(JournalFixture.DIRECTORY).get(1);
        byte[] original = files.contents(last);
        long lastRecord = original.length - JournalLayout.frameBytes(17 * 4);
        for (int position = 0; position < original.length; position++) {
            flipBit(files, last, original, position);
            if (position >= lastRecord) {
                assertTornTail(files, last, lastRecord, 7);
            } else {
                assertCorruptedAt(files, last, position);
            }
        }
    }

    @Test
    void treatsIncompleteLastWriteAsTorn() throws InterruptedException {
        SimulatedFileSystem files = journal(false);
        Path last = files.list(JournalFixture.DIRECTORY).get(1);
        byte[] original = files.contents(last);
        int lastRecord = original.length - JournalLayout.frameBytes(17 * 4);
        for (int length = lastRecord + 1; length < original.length; length++) {
            files.setContents(last, Arrays.copyOf(original, length));
            assertTornTail(files, last, lastRecord, 7);
        }
        // Keep the file length but zero the tail.
        for (int length = lastRecord + 1; length < original.length; length++) {
            byte[] zeroed = Arrays.copyOf(Arrays.copyOf(original, length), original.length);
            if (!Arrays.equals(zeroed, original)) {
                files.setContents(last, zeroed);
                assertTornTail(files, last, lastRecord, 7);
            }
        }
    }

    /** An invalid frame in the last record discards the entire record. In an earlier record it is corruption. */
    @Test
    void detectsCorruptionInMultiFrameRecord() throws InterruptedException {
        for (boolean lastRecord : new boolean[] {true, false}) {
            JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
            fixture.append(1, new byte[10]);
            fixture.journal.append(2, JournalFixture.split(new byte[150], 5), Durability.DEFAULT);
            assertTrue(fixture.listener.awaitDurable(2));
            if (!lastRecord) {
                fixture.append(3, new byte[10]);
            }
            SimulatedFileSystem files = fixture.files.kill();
            files.delete(JournalFixture.LOCATION.watermark());
            fixture.journal.close();
            Path segment = files.list(JournalFixture.DIRECTORY).get(0);
            byte[] original = files.contents(segment);
            int record = JournalLayout.HEADER_BYTES + JournalLayout.frameBytes(10);
            int end = record + 5 * JournalLayout.frameBytes(30);
            for (int position = record; position < end; position++) {
                flipBit(files, segment, original, position);
                if (lastRecord) {
                    assertTornTail(files, segment, record, 1);
                } else {
                    assertCorruptedAt(files, segment, position);
                }
            }
        }
    }

    @Test
    void detectsLossOfAnyForcedByteAfterKill() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(JournalFixture.ONE_SEGMENT);
        fixture.append(1, new byte[20]);
        fixture.append(2, new byte[20]);
        SimulatedFileSystem files = fixture.files.kill();
        fixture.journal.close();
        Path last = files.list(JournalFixture.DIRECTORY).get(0);
        byte[] original = files.contents(last);
        for (int position = 0; position < original.length; position++) {
            files.setContents(last, Arrays.copyOf(original, position));
            assertCorruptedAt(files, last, position);
            flipBit(files, last, original, position);
            assertCorruptedAt(files, last, position);
        }
    }

    @Test
    void detectsDeletedUnforcedSegmentAfterPowerLoss() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(
                journal(true), 0, new JournalOptions(SyncPolicy.OFF, JournalOptions.DEFAULT_SEGMENT_BYTES), 5);
        fixture.append(9, new byte[20]);
        for (long seed = 0; seed < 20; seed++) {
            SimulatedFileSystem files = fixture.files.crash(seed);
            files.delete(files.list(JournalFixture.DIRECTORY).get(2));
            assertThrowsCorrupted(() -> JournalFixture.read(files, 0), "0000000003-");
        }
        fixture.journal.close();
    }

    @Test
    void truncatesTornTailOnOpen() throws InterruptedException {
        SimulatedFileSystem files = journal(false);
        Path last = files.list(JournalFixture.DIRECTORY).get(1);
        byte[] original = files.contents(last);
        files.setContents(last, Arrays.copyOf(original, original.length - 9));
        JournalFixture fixture = JournalFixture.open(files, 0, JournalFixture.ONE_SEGMENT, 5);
        TornTail torn = fixture.recovered.end().tornTail().orElseThrow();
        assertEquals(last, torn.file());
        assertEquals(original.length - JournalLayout.frameBytes(17 * 4), torn.offset());
        assertEquals(JournalLayout.frameBytes(17 * 4) - 9, torn.bytes());
        assertTrue(torn.describe().contains(last.toString()), torn.describe());
        assertEquals(torn.offset(), files.contents(last).length);
        assertTrue(fixture.append(8, new byte[] {1}));
        fixture.journal.close();
        JournalFixture.ReadResult found = JournalFixture.read(files.crash(1), 0);
        assertEquals(8, found.records().size());
        assertTrue(found.end().tornTail().isEmpty());
    }

    @Test
    void detectsMissingOrTruncatedSegment() throws InterruptedException {
        SimulatedFileSystem files = JournalFixture.newFiles();
        JournalFixture fixture = JournalFixture.open(files, 0, JournalFixture.SMALL_SEGMENTS, 1);
        for (long csn = 1; csn <= 30; csn++) {
            fixture.append(csn, new byte[60]);
        }
        fixture.journal.close();
        List<Path> segments = files.list(JournalFixture.DIRECTORY);
        for (Path missing : segments) {
            SimulatedFileSystem damaged = files.kill();
            damaged.delete(missing);
            TarnException e = assertThrows(TarnException.class, () -> JournalFixture.read(damaged, 0));
            assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
            String start = missing.toString().replaceAll("-\\d+\\.journal", "");
            assertTrue(e.toString().contains(start), e::toString);
        }
        Path second = segments.get(1);
        byte[] original = files.contents(second);
        for (int length = 0; length < original.length; length++) {
            files.setContents(second, Arrays.copyOf(original, length));
            assertCorruptedAt(files, second, length);
        }
    }

    /** A checkpoint never deletes the last segment, so an empty directory means that records may be lost. */
    @Test
    void rejectsEmptyJournalAfterCheckpoint() throws InterruptedException {
        SimulatedFileSystem files = journal(false);
        files.list(JournalFixture.DIRECTORY).forEach(files::delete);
        assertThrowsCorrupted(() -> JournalFixture.read(files, 2), JournalFixture.DIRECTORY.toString());
        assertEquals(0, JournalFixture.read(files, 0).records().size());
    }

    @Test
    void rejectsSegmentWithWrongDatabaseOrName() throws InterruptedException {
        SimulatedFileSystem files = journal(true);
        Path first = files.list(JournalFixture.DIRECTORY).get(0);
        Path second = files.list(JournalFixture.DIRECTORY).get(1);
        assertThrowsCorrupted(
                () -> JournalReader.open(
                        files,
                        new JournalFiles(JournalFixture.DIRECTORY, JournalFixture.LOCATION.watermark(), new UUID(1, 1)),
                        0),
                second.toString());
        files.setContents(second, files.contents(first));
        assertThrowsCorrupted(() -> JournalFixture.read(files, 0), second.toString());
    }

    @Test
    void rejectsNewerFormatVersion() throws InterruptedException {
        SimulatedFileSystem files = journal(true);
        Path last = files.list(JournalFixture.DIRECTORY).get(1);
        byte[] newer = files.contents(last);
        newer[11] = 9; // The low byte of the format version.
        int crc = Crc32c.of(newer, 0, JournalLayout.HEADER_BYTES - 4);
        java.nio.ByteBuffer.wrap(newer).putInt(JournalLayout.HEADER_BYTES - 4, crc);
        files.setContents(last, newer);
        TarnException e = assertThrows(TarnException.class, () -> JournalFixture.read(files, 0));
        assertEquals(ErrorCode.FILE_FORMAT_UNKNOWN, e.code());
        assertTrue(e.toString().contains("version 9") && e.toString().contains("version 2"), e::toString);
    }

    private static void flipBit(SimulatedFileSystem files, Path path, byte[] original, int position) {
        byte[] corrupted = original.clone();
        corrupted[position] ^= (byte) (1 << (position % 8));
        files.setContents(path, corrupted);
    }

    private static void assertTornTail(SimulatedFileSystem files, Path path, long offset, int records) {
        JournalFixture.ReadResult found = JournalFixture.read(files, 0);
        assertEquals(records, found.records().size());
        TornTail torn = found.end().tornTail().orElseThrow();
        assertEquals(path, torn.file());
        assertEquals(offset, torn.offset());
    }

    /** Asserts that reading fails with the file name and an offset near the corruption, and modifies nothing. */
    private static void assertCorruptedAt(SimulatedFileSystem files, Path path, int position) {
        long changes = files.changes();
        String message = assertThrowsCorrupted(() -> JournalFixture.read(files, 0), path.toString());
        Matcher offset = OFFSET.matcher(message);
        if (!offset.find()) {
            fail(message);
        }
        long reportedOffset = Long.parseLong(offset.group(1));
        assertTrue(reportedOffset <= position + 8L && reportedOffset >= position - 300L, position + ": " + message);
        assertEquals(changes, files.changes());
        assertEquals(0, files.openHandles());
    }

    private static String assertThrowsCorrupted(org.junit.jupiter.api.function.Executable action, String file) {
        TarnException e = assertThrows(TarnException.class, action);
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code(), e::toString);
        assertTrue(e.toString().contains(file), e::toString);
        return e.toString();
    }
}
