package org.tarndb.snapshots.iceberg;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * A CRC-32C embedded in an extension field of a file format that has no checksum of its own.
 *
 * <p>The checksum covers all bytes except its own digits. Other readers ignore the field. Files without the field, such
 * as those written by other programs, are not verified.
 */
final class EmbeddedChecksum {
    private static final int DIGITS = 8;

    private final int start;
    private final byte[] prefix;
    private final byte[] suffix;

    /**
     * Defines the position and framing of the field.
     *
     * @param start the byte offset at which the field is inserted
     * @param prefix the text preceding the digits
     * @param suffix the text following the digits
     */
    EmbeddedChecksum(int start, String prefix, String suffix) {
        this.start = start;
        this.prefix = prefix.getBytes(ISO_8859_1);
        this.suffix = suffix.getBytes(ISO_8859_1);
    }

    /** Returns the length of the field in bytes. */
    int length() {
        return prefix.length + DIGITS + suffix.length;
    }

    /** Returns a copy of the file with the checksum inserted. */
    byte[] addTo(byte[] file) {
        ByteArrayOutputStream output = new ByteArrayOutputStream(file.length + length());
        output.write(file, 0, start);
        output.writeBytes(prefix);
        output.writeBytes(new byte[DIGITS]);
        output.writeBytes(suffix);
        output.write(file, start, file.length - start);
        byte[] bytes = output.toByteArray();
        System.arraycopy(digitsOf(bytes), 0, bytes, start + prefix.length, DIGITS);
        return bytes;
    }

    private byte[] digitsOf(byte[] file) {
        int digits = start + prefix.length;
        CRC32C crc = new CRC32C();
        crc.update(file, 0, digits);
        crc.update(file, digits + DIGITS, file.length - digits - DIGITS);
        return String.format(Locale.ROOT, "%08x", crc.getValue()).getBytes(ISO_8859_1);
    }

    /** Returns whether the file has a checksum that does not match its contents. */
    boolean isCorrupted(byte[] file) {
        int digits = start + prefix.length;
        if (file.length < digits + DIGITS) {
            return false;
        }
        int differences = 0;
        for (int i = 0; i < prefix.length; i++) {
            differences += file[start + i] == prefix[i] ? 0 : 1;
        }
        boolean present = differences <= 1; // a corrupted byte in the prefix must not disable verification
        return present
                && (differences > 0
                        || !Arrays.equals(digitsOf(file), Arrays.copyOfRange(file, digits, digits + DIGITS)));
    }
}
