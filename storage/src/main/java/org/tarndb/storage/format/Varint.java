package org.tarndb.storage.format;

/**
 * Unsigned variable-length integers (LEB128). Each byte holds seven bits, least significant first, and the high bit is
 * set on every byte except the last.
 *
 * <p>These methods do not validate their input. Use {@link ByteReader} for data that may be malformed.
 */
public final class Varint {
    /** The maximum encoded size of a non-negative int. */
    public static final int MAX_INT_BYTES = 5;

    public static final int MAX_LONG_BYTES = 10;

    private Varint() {}

    /** Returns the encoded size of a value in bytes. */
    public static int size(long value) {
        return (Long.SIZE + 6 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    /** Writes a value and returns the offset just after it. */
    public static int put(byte[] target, int offset, long value) {
        int position = offset;
        long remaining = value;
        while ((remaining & ~0x7FL) != 0) {
            target[position++] = (byte) (remaining | 0x80);
            remaining >>>= 7;
        }
        target[position++] = (byte) remaining;
        return position;
    }

    /** Reads a value that is known to fit in an int. */
    public static int getInt(byte[] bytes, int offset) {
        int first = bytes[offset];
        return first >= 0 ? first : (int) getLong(bytes, offset);
    }

    public static long getLong(byte[] bytes, int offset) {
        long value = 0;
        for (int position = offset, shift = 0; ; position++, shift += 7) {
            value |= (bytes[position] & 0x7FL) << shift;
            if (bytes[position] >= 0) {
                return value;
            }
        }
    }

    /** Returns the offset just after the varint that starts at {@code offset}. */
    public static int end(byte[] bytes, int offset) {
        int position = offset;
        while (bytes[position] < 0) {
            position++;
        }
        return position + 1;
    }
}
