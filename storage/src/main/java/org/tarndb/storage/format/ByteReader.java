package org.tarndb.storage.format;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A reader for data written by {@link ByteWriter}. Methods throw FILE_CORRUPTED if the data is truncated or invalid.
 * Not thread-safe.
 */
public final class ByteReader {
    private final List<byte[]> parts;
    private final String source;
    private final long size;
    private final byte[] varintBuffer = new byte[Varint.MAX_LONG_BYTES];

    /** The callback that {@link RecordCodec} applies, or null. */
    @Nullable
    Substitution substitution;

    private int nextPart;
    private byte[] part = new byte[0];
    /** The read position within the current part. */
    private int position;
    /** The offset of the current part within the whole input. */
    private long partOffset;

    /** Creates a reader. {@code source} describes the data in error messages. */
    public ByteReader(byte[] bytes, String source) {
        this(List.of(bytes), bytes.length, source);
    }

    /** Creates a reader over parts of a known total size in bytes. It accesses each part once, in order. */
    public ByteReader(List<byte[]> parts, long size, String source) {
        this.parts = parts;
        this.source = source;
        this.size = size;
    }

    /** Sets the callback for the records that are read next, and returns this reader. */
    public ByteReader substituting(@Nullable Substitution callback) {
        substitution = callback;
        return this;
    }

    public int getByte() {
        if (position == part.length) {
            nextPart();
        }
        return part[position++] & 0xFF;
    }

    private void nextPart() {
        do {
            if (nextPart == parts.size()) {
                throw corruptionError("unexpected end of data at offset " + size);
            }
            partOffset += part.length;
            part = parts.get(nextPart++);
            position = 0;
        } while (part.length == 0);
    }

    private long offset() {
        return partOffset + position;
    }

    public long getLong() {
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = (value << Byte.SIZE) | getByte();
        }
        return value;
    }

    public boolean getBoolean() {
        int value = getByte();
        if (value > 1) {
            throw corruptionError("invalid boolean at offset " + (offset() - 1));
        }
        return value == 1;
    }

    public long getVarint() {
        // Collect the bytes first, because the varint may cross a part boundary or be truncated.
        for (int i = 0; i < varintBuffer.length; i++) {
            varintBuffer[i] = (byte) getByte();
            if (varintBuffer[i] >= 0) {
                return Varint.getLong(varintBuffer, 0);
            }
        }
        throw corruptionError("unterminated varint before offset " + offset());
    }

    /** Reads an element count or a length, and checks that it does not exceed the input size. */
    public int getCount() {
        long value = getVarint();
        if (value < 0 || value > Math.min(size, Integer.MAX_VALUE)) {
            throw corruptionError("count " + value + " before offset " + offset() + " exceeds the data size");
        }
        return (int) value;
    }

    public int getInt() {
        long value = getVarint();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw corruptionError("integer " + value + " before offset " + offset() + " is out of range");
        }
        return (int) value;
    }

    int getSignedInt() {
        long value = getVarint();
        if (value != (int) value) {
            throw corruptionError("integer " + value + " before offset " + offset() + " is out of range");
        }
        return (int) value;
    }

    /** Reads a byte array and returns a reader for its contents. */
    ByteReader getNested() {
        return new ByteReader(getBytes(), source);
    }

    public byte[] getBytes() {
        int count = getCount();
        if (count > size - offset()) {
            throw corruptionError("unexpected end of data at offset " + size);
        }
        byte[] bytes = new byte[count];
        for (int copied = 0; copied < count; ) {
            if (position == part.length) {
                nextPart();
            }
            int chunk = Math.min(count - copied, part.length - position);
            System.arraycopy(part, position, bytes, copied, chunk);
            position += chunk;
            copied += chunk;
        }
        return bytes;
    }

    public String getString() {
        return new String(getBytes(), StandardCharsets.UTF_8);
    }

    /**
     * Reads a one-byte format version.
     *
     * @throws TarnException FILE_FORMAT_UNKNOWN if it is not the supported version
     */
    public void requireVersion(int supportedVersion) {
        int version = getByte();
        if (version != supportedVersion) {
            throw FileErrors.unsupportedVersion(source, version, supportedVersion);
        }
    }

    /** Throws FILE_CORRUPTED unless all bytes have been read. */
    public void requireEnd() {
        if (offset() != size) {
            throw corruptionError("unexpected trailing data at offset " + offset());
        }
    }

    /** Creates the FILE_FORMAT_UNKNOWN error for a required field, kind or flag that this release does not know. */
    public TarnException unsupportedError(String feature) {
        return new TarnException(ErrorCode.FILE_FORMAT_UNKNOWN, source + " requires an unsupported feature: " + feature)
                .withDetail("The data was written by a later release of Tarn.")
                .withHint("Upgrade Tarn.");
    }

    /** Creates a FILE_CORRUPTED error that names this reader's source. */
    public TarnException corruptionError(String problem) {
        return FileErrors.corrupted(source + " is corrupted: " + problem);
    }
}
