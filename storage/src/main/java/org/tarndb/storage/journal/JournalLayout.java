package org.tarndb.storage.journal;

import java.util.Arrays;
import java.util.zip.CRC32C;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.Sealer;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/**
 * The format of a journal segment: a header followed by frames. A record consists of one or more frames in the same
 * segment. Numbers are big-endian, and sizes are in bytes.
 *
 * <pre>
 *   header (body of a FileSection):
 *     database ID                                           16
 *     segment sequence number                                8
 *     lowest CSN that the segment may contain                8
 *     random salt                                            8
 *     salt of the previous segment, or 0                     8
 *     end offset of the previous segment, or 0               8
 *     last CSN covered by earlier segments or a checkpoint   8
 *     padding                                                4
 *
 *   frame (padded to a multiple of 8 bytes):
 *     0       4        8        12      16    24         32
 *     +-------+--------+--------+-------+-----+----------+---------+---------+
 *     | magic | CRC32C | length | flags | CSN | syncedTo | payload | padding |
 *     +-------+--------+--------+-------+-----+----------+---------+---------+
 * </pre>
 *
 * <p>The checksum covers the salt, the frame's file offset and the rest of the frame. A frame is therefore valid at
 * only one position in one segment, and stale disk contents cannot be mistaken for a frame.
 *
 * <p>{@code syncedTo} is the offset up to which the segment had been forced when the frame was written.
 * {@link JournalReader} uses it to distinguish a torn tail from corruption.
 *
 * <p>Segments bypass the encrypting file system, whose pages cannot be extended safely once they are forced. Instead,
 * the header's body and each payload are sealed. The checksums cover the sealed bytes, so a frame with a valid checksum
 * that fails authentication is never a torn write.
 */
final class JournalLayout {
    static final SectionType SEGMENT = new SectionType("TARN-JNL", 2, "journal segment");

    static final int HEADER_BODY_BYTES = 16 + 6 * 8 + 4;
    static final int HEADER_BYTES = HEADER_BODY_BYTES + FileSection.OVERHEAD_BYTES;

    /** "TFrm" in ASCII. */
    static final int FRAME_MAGIC = 0x5446726D;

    static final int ALIGNMENT_BYTES = 8;
    static final int FRAME_HEADER_BYTES = 32;
    static final int MAX_PAYLOAD_BYTES = 256 << 10;
    static final int MAX_FRAME_BYTES = FRAME_HEADER_BYTES + MAX_PAYLOAD_BYTES + Sealer.OVERHEAD_BYTES + Integer.BYTES;

    static final int MAGIC_OFFSET = 0;
    static final int CHECKSUM_OFFSET = 4;
    static final int LENGTH_OFFSET = 8;
    static final int FLAGS_OFFSET = 12;
    static final int CSN_OFFSET = 16;
    static final int SYNCED_TO_OFFSET = 24;

    /** The frame begins a record. */
    static final int FLAG_FIRST = 1;
    /** The frame ends a record. */
    static final int FLAG_LAST = 2;
    /** The frame marks a clean shutdown and has no payload. */
    static final int FLAG_CLOSED = 4;

    private JournalLayout() {}

    /** Returns the offset of a segment's first frame. */
    static int headerBytes(FileSystem files) {
        return HEADER_BYTES + (files.encryption() == null ? 0 : Encryption.OVERHEAD_BYTES);
    }

    /** Returns the context that binds a sealed payload to the frame's offset and header fields. */
    static byte[] frameContext(long offset, byte[] buffer, int start) {
        byte[] context = Arrays.copyOfRange(buffer, start, start + FRAME_HEADER_BYTES);
        BigEndian.putLong(context, MAGIC_OFFSET, offset);
        return context;
    }

    static int frameBytes(int payloadBytes) {
        int unpadded = FRAME_HEADER_BYTES + payloadBytes;
        return (unpadded + ALIGNMENT_BYTES - 1) & -ALIGNMENT_BYTES;
    }

    /**
     * Computes a frame's checksum.
     *
     * @param offset the frame's position in the file
     * @param start the frame's position in the buffer
     */
    static int frameChecksum(long salt, long offset, byte[] buffer, int start, int frameBytes) {
        CRC32C crc = new CRC32C();
        byte[] position = new byte[2 * Long.BYTES];
        crc.update(position, 0, BigEndian.putLong(position, BigEndian.putLong(position, 0, salt), offset));
        crc.update(buffer, start + LENGTH_OFFSET, frameBytes - LENGTH_OFFSET);
        return (int) crc.getValue();
    }
}
