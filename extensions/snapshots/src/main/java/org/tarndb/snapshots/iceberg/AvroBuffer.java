package org.tarndb.snapshots.iceberg;

import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A buffer for an Avro file that adds a checksum to the header metadata (Avro specification, "Object Container Files").
 * With Iceberg's default codec, Avro blocks have no checksum, so a flipped bit in a column bound could hide rows.
 */
final class AvroBuffer extends ByteArrayOutputStream {
    private static final byte[] MAGIC = {'O', 'b', 'j', 1};
    /** The offset of the metadata entry count, a zigzag varint that takes one byte below 64. */
    private static final int COUNT_OFFSET = 4;

    private static final int MAX_COUNT = 2 * 62;
    /** A metadata entry. The escapes are the zigzag-encoded lengths of the key (11) and the value (8). */
    private static final EmbeddedChecksum CHECKSUM =
            new EmbeddedChecksum(COUNT_OFFSET + 1, "\u0016tarn.crc32c\u0010", "");

    /** Returns the file size including the checksum. */
    long checksummedSize() {
        return count + (canAddEntry() ? CHECKSUM.length() : 0);
    }

    private boolean canAddEntry() {
        return isAvro(buf, count)
                && buf[COUNT_OFFSET] > 0
                && buf[COUNT_OFFSET] <= MAX_COUNT
                && buf[COUNT_OFFSET] % 2 == 0;
    }

    private static boolean isAvro(byte[] bytes, int length) {
        return length > COUNT_OFFSET
                && bytes[0] == MAGIC[0]
                && bytes[1] == MAGIC[1]
                && bytes[2] == MAGIC[2]
                && bytes[3] == MAGIC[3];
    }

    /** Returns the completed file with the checksum inserted. */
    byte[] toChecksummedBytes() {
        byte[] file = toByteArray();
        if (!canAddEntry()) {
            return file;
        }
        file[COUNT_OFFSET] += 2; // adds one to the zigzag-encoded count
        return CHECKSUM.addTo(file);
    }

    /** Describes the corruption in a file, or returns null if none is detected. */
    static @Nullable String findCorruption(byte[] file) {
        if (!isAvro(file, file.length) || file.length < COUNT_OFFSET + CHECKSUM.length()) {
            return "not an Avro file";
        }
        return CHECKSUM.isCorrupted(file) ? "checksum mismatch" : null;
    }
}
