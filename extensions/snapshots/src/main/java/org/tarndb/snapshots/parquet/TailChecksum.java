package org.tarndb.snapshots.parquet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.TarnException;

/**
 * A checksum over a data file's tail: its page indexes and footer. Parquet does not protect these, and a flipped bit
 * could hide rows or misalign values.
 *
 * <p>The checksum is a key-value entry in the footer. Its value has 16 hexadecimal digits for the tail's offset and 8
 * for the CRC-32C of all other tail bytes.
 */
final class TailChecksum {
    static final String KEY = "tarn.tail-crc32c";
    /** The value written until the checksum is computed. */
    static final String PLACEHOLDER = "0".repeat(24);

    private static final int START_DIGITS = 16;
    private static final int CRC_DIGITS = 8;
    /** The Thrift compact encoding that precedes the value: the key, a string field header and the value length. */
    private static final byte[] BEFORE_VALUE = (KEY + "\u0018\u0018").getBytes(ISO_8859_1);

    private TailChecksum() {}

    /** Returns the offset of the first page index, or 0 for an empty file, which has none. */
    static long tailOffset(ParquetMetadata footer) {
        return footer.getBlocks().stream()
                .flatMap(group -> group.getColumns().stream())
                .flatMap(chunk -> Stream.of(chunk.getColumnIndexReference(), chunk.getOffsetIndexReference()))
                .filter(Objects::nonNull)
                .mapToLong(index -> index.getOffset())
                .min()
                .orElse(0);
    }

    /** Patches the checksum into a complete file whose tail begins at {@code start}. */
    static void write(FileHandle file, long start) {
        byte[] tail = new byte[Math.toIntExact(file.size() - start)];
        file.read(start, tail, 0, tail.length);
        int valueOffset = findValue(tail);
        if (valueOffset < 0) {
            throw TarnException.internal("data file footer lacks entry " + KEY);
        }
        HexFormat hex = HexFormat.of();
        byte[] digits = hex.toHexDigits(start).getBytes(ISO_8859_1);
        System.arraycopy(digits, 0, tail, valueOffset, START_DIGITS);
        byte[] crc = hex.toHexDigits(crcOf(tail, valueOffset)).getBytes(ISO_8859_1);
        file.write(start + valueOffset, digits, 0, START_DIGITS);
        file.write(start + valueOffset + START_DIGITS, crc, 0, CRC_DIGITS);
    }

    /** Returns the offset of the checksum value, or -1 if it is absent. */
    private static int findValue(byte[] tail) {
        for (int offset = tail.length - BEFORE_VALUE.length - PLACEHOLDER.length(); offset >= 0; offset--) {
            int matched = 0;
            while (matched < BEFORE_VALUE.length && tail[offset + matched] == BEFORE_VALUE[matched]) {
                matched++;
            }
            if (matched == BEFORE_VALUE.length) {
                return offset + matched;
            }
        }
        return -1;
    }

    private static int crcOf(byte[] tail, int valueOffset) {
        int digits = valueOffset + START_DIGITS;
        CRC32C crc = new CRC32C();
        crc.update(tail, 0, digits);
        crc.update(tail, digits + CRC_DIGITS, tail.length - digits - CRC_DIGITS);
        return (int) crc.getValue();
    }

    /**
     * Returns the tail offset recorded in a file's last bytes, or {@code defaultOffset} if there is no checksum.
     *
     * @throws NumberFormatException if the offset is corrupted
     */
    static long recordedTailOffset(byte[] lastBytes, long defaultOffset) {
        int valueOffset = findValue(lastBytes);
        return valueOffset < 0
                ? defaultOffset
                : Long.parseUnsignedLong(digits(lastBytes, valueOffset, START_DIGITS), 16);
    }

    private static String digits(byte[] tail, int from, int length) {
        return new String(tail, from, length, ISO_8859_1);
    }

    /** Returns whether the tail has a checksum that does not match its contents. */
    static boolean isCorrupted(byte[] tail) {
        int valueOffset = findValue(tail);
        return valueOffset >= 0
                && !digits(tail, valueOffset + START_DIGITS, CRC_DIGITS)
                        .equals(HexFormat.of().toHexDigits(crcOf(tail, valueOffset)));
    }
}
