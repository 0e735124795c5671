package org.tarndb.storage.format;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.tarndb.storage.env.FileHandle;

/**
 * A versioned, checksummed section of a file. Numbers are big-endian, and the length includes all fields.
 *
 * <pre>
 *   0       8         12       16            length - 4
 *   +-------+---------+--------+-------------+--------+
 *   | magic | version | length | body        | CRC32C |
 *   +-------+---------+--------+-------------+--------+
 * </pre>
 *
 * <p>The checksum covers all preceding bytes. It is verified before the version, so corruption is never reported as an
 * unsupported version. This framing must therefore stay the same in all versions.
 */
public final class FileSection {
    private static final int VERSION_OFFSET = 8;
    private static final int LENGTH_OFFSET = 12;
    private static final int BODY_OFFSET = 16;
    private static final int CRC_BYTES = 4;

    /** The size of a section excluding its body. */
    public static final int OVERHEAD_BYTES = BODY_OFFSET + CRC_BYTES;

    private FileSection() {}

    public static byte[] encode(SectionType type, byte[] body) {
        int length = Math.addExact(body.length, OVERHEAD_BYTES);
        ByteBuffer section = ByteBuffer.allocate(length);
        section.put(type.magicBytes()).putInt(type.version()).putInt(length).put(body);
        section.putInt(Crc32c.of(section.array(), 0, length - CRC_BYTES));
        return section.array();
    }

    /**
     * Reads and verifies a section of known length.
     *
     * @return the entire section; use {@link #body} to extract the body
     * @throws org.tarndb.storage.error.TarnException FILE_CORRUPTED or FILE_FORMAT_UNKNOWN if verification fails
     */
    public static byte[] read(SectionType type, Path path, FileHandle file, long offset, int length) {
        byte[] section = new byte[Math.max(length, 0)];
        int read = length < OVERHEAD_BYTES ? 0 : file.read(offset, section, 0, length);
        if (read < length || length < OVERHEAD_BYTES) {
            throw FileErrors.corruptedAt(path, offset + read, type.description() + " is truncated");
        }
        check(type, path, offset, section);
        return section;
    }

    /** Behaves like {@link #read}, but returns only the body. */
    public static byte[] readBody(SectionType type, Path path, FileHandle file, long offset, int length) {
        return Arrays.copyOfRange(read(type, path, file, offset, length), BODY_OFFSET, length - CRC_BYTES);
    }

    /** Verifies an encoded section and returns its body. The path is used only in errors. */
    public static byte[] decode(SectionType type, Path path, byte[] section) {
        if (section.length < OVERHEAD_BYTES) {
            throw FileErrors.corruptedAt(path, section.length, type.description() + " is truncated");
        }
        check(type, path, 0, section);
        return Arrays.copyOfRange(section, BODY_OFFSET, section.length - CRC_BYTES);
    }

    /** Behaves like {@link #decode} for a section that other bytes may follow. */
    public static byte[] decodeAt(SectionType type, Path path, byte[] bytes, int offset) {
        int available = bytes.length - offset;
        int length = available < OVERHEAD_BYTES ? 0 : BigEndian.getInt(bytes, offset + LENGTH_OFFSET);
        byte[] section = new byte[Math.max(0, Math.min(length, available))];
        System.arraycopy(bytes, Math.min(offset, bytes.length), section, 0, section.length);
        return decode(type, path, section);
    }

    /** Returns the unverified length of the section at an offset, limited to the file's size. */
    public static int storedLength(FileHandle file, long offset) {
        byte[] length = new byte[Integer.BYTES];
        file.read(offset + LENGTH_OFFSET, length, 0, length.length);
        return (int) Math.min(ByteBuffer.wrap(length).getInt(), file.size());
    }

    /** Returns a view of an encoded section's body. */
    public static ByteBuffer body(byte[] section) {
        return ByteBuffer.wrap(section, BODY_OFFSET, section.length - OVERHEAD_BYTES)
                .slice();
    }

    private static void check(SectionType type, Path path, long offset, byte[] section) {
        byte[] magic = type.magicBytes();
        if (!Arrays.equals(section, 0, magic.length, magic, 0, magic.length)) {
            throw FileErrors.corruptedAt(path, offset, "invalid magic number in " + type.description());
        }
        ByteBuffer fields = ByteBuffer.wrap(section);
        // Another version may have a different length, so locate the checksum by the stored length.
        int length = fields.getInt(LENGTH_OFFSET);
        if (length < OVERHEAD_BYTES || length > section.length) {
            throw FileErrors.corruptedAt(path, offset + LENGTH_OFFSET, "invalid length of " + type.description());
        }
        if (Crc32c.of(section, 0, length - CRC_BYTES) != fields.getInt(length - CRC_BYTES)) {
            throw FileErrors.corruptedAt(path, offset, "checksum mismatch in " + type.description());
        }
        int version = fields.getInt(VERSION_OFFSET);
        if (version < type.oldestVersion() || version > type.version()) {
            throw FileErrors.unsupportedVersion(
                    type.description() + " in file \"" + path + "\"", version, type.version());
        }
        if (length != section.length) {
            throw FileErrors.corruptedAt(path, offset + LENGTH_OFFSET, "invalid length of " + type.description());
        }
    }
}
