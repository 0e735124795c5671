package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.Sealer;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Crc32c;

/** Attacks an encrypted journal of three synced records. The attacker can compute all checksums. */
class JournalTamperingTest {
    private static final int RECORD_BYTES = 20;
    private static final int FRAME_BYTES = JournalLayout.frameBytes(RECORD_BYTES + Sealer.OVERHEAD_BYTES);

    private SimulatedFileSystem files = JournalFixture.newFiles().encrypted(true);
    private Path path = JournalFixture.DIRECTORY;
    private byte[] intact = {};
    private int first;
    private long salt;

    @BeforeEach
    void writeJournal() throws InterruptedException {
        JournalFixture fixture = JournalFixture.open(files, 0, JournalFixture.ONE_SEGMENT, 1);
        for (int csn = 1; csn <= 3; csn++) {
            fixture.append(csn, new byte[RECORD_BYTES]);
        }
        files = files.kill();
        fixture.journal.close();
        FileSystem keyed = files.keyedEnv(2).files();
        SegmentName name = SegmentName.list(files, JournalFixture.DIRECTORY).get(0);
        try (SegmentReader reader = SegmentReader.open(keyed, name, null)) {
            salt = reader.header().salt();
        }
        path = name.path();
        intact = files.contents(path);
        first = JournalLayout.headerBytes(keyed);
        assertEquals(first + 3 * FRAME_BYTES, intact.length);
    }

    private byte[] withChecksums(byte[] bytes) {
        ByteBuffer fields = ByteBuffer.wrap(bytes).putInt(first - 4, Crc32c.of(bytes, 0, first - 4));
        for (int start = first; start < bytes.length; start += FRAME_BYTES) {
            int checksum = JournalLayout.frameChecksum(salt, start, bytes, start, FRAME_BYTES);
            fields.putInt(start + JournalLayout.CHECKSUM_OFFSET, checksum);
        }
        return bytes;
    }

    private void assertCorrupted(byte[] bytes, String description) {
        files.setContents(path, bytes);
        TarnException error = assertThrows(TarnException.class, () -> JournalFixture.read(files, 0), description);
        assertEquals(ErrorCode.FILE_CORRUPTED, error.code(), description);
    }

    private byte[] flipped(int offset) {
        byte[] bytes = intact.clone();
        bytes[offset] ^= 1;
        return bytes;
    }

    @Test
    void detectsAnyChangeOrTruncation() {
        for (int offset = 0; offset < intact.length; offset++) {
            assertCorrupted(flipped(offset), "changed at " + offset);
            assertCorrupted(Arrays.copyOf(intact, offset), "truncated at " + offset);
        }
    }

    @Test
    void detectsForgeriesWithoutWatermark() {
        files.delete(JournalFixture.LOCATION.watermark());
        files.setContents(path, withChecksums(intact.clone()));
        assertEquals(3, JournalFixture.read(files, 0).records().size());

        int second = first + FRAME_BYTES;
        int last = second + FRAME_BYTES;
        for (int offset = 16; offset < first - 4; offset++) {
            assertCorrupted(withChecksums(flipped(offset)), "forged header at " + offset);
        }
        for (int offset = last + JournalLayout.FLAGS_OFFSET; offset < intact.length; offset++) {
            assertCorrupted(withChecksums(flipped(offset)), "forged last frame at " + offset);
        }
        for (int offset = first; offset < last; offset++) {
            assertCorrupted(flipped(offset), "changed before a later commit at " + offset);
        }
        byte[] shortened = ByteBuffer.wrap(Arrays.copyOf(intact, last))
                .put(second, intact, last, FRAME_BYTES)
                .array();
        assertCorrupted(withChecksums(shortened), "removed a frame");

        // The last frame denies that the second was synced, so that damage to the second would look like a torn write.
        byte[] denied = withChecksums(ByteBuffer.wrap(intact.clone())
                .putLong(last + JournalLayout.SYNCED_TO_OFFSET, second)
                .array());
        denied[second] ^= 1;
        assertCorrupted(denied, "imitated a torn write");
    }
}
