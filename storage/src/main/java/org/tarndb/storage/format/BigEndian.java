package org.tarndb.storage.format;

/** Big-endian numbers in byte arrays. */
public final class BigEndian {
    private BigEndian() {}

    public static short getShort(byte[] bytes, int offset) {
        return (short) (bytes[offset] << 8 | (bytes[offset + 1] & 0xFF));
    }

    public static void putShort(byte[] bytes, int offset, short value) {
        bytes[offset] = (byte) (value >> 8);
        bytes[offset + 1] = (byte) value;
    }

    public static int getInt(byte[] bytes, int offset) {
        return bytes[offset] << 24
                | (bytes[offset + 1] & 0xFF) << 16
                | (bytes[offset + 2] & 0xFF) << 8
                | (bytes[offset + 3] & 0xFF);
    }

    /** Writes an integer, and returns the offset after it. */
    public static int putInt(byte[] bytes, int offset, int value) {
        bytes[offset] = (byte) (value >> 24);
        bytes[offset + 1] = (byte) (value >> 16);
        bytes[offset + 2] = (byte) (value >> 8);
        bytes[offset + 3] = (byte) value;
        return offset + Integer.BYTES;
    }

    /** Writes a long, and returns the offset after it. */
    public static int putLong(byte[] bytes, int offset, long value) {
        return putInt(bytes, putInt(bytes, offset, (int) (value >> Integer.SIZE)), (int) value);
    }
}
