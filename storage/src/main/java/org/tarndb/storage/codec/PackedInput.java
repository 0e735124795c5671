package org.tarndb.storage.codec;

import org.tarndb.storage.format.Varint;

/** A position in bytes that a {@link PackedOutput} has written. Their checksum must have been verified. Not thread-safe. */
public final class PackedInput {
    final byte[] bytes;
    int position;

    /** The estimated heap size of the objects that have been read, including what they decompress on demand. */
    long heapBytes;

    public PackedInput(byte[] bytes, int position) {
        this.bytes = bytes;
        this.position = position;
    }

    public int getInt() {
        return (int) getVarint();
    }

    long getVarint() {
        byte first = bytes[position];
        if (first >= 0) {
            position++;
            return first;
        }
        long value = Varint.getLong(bytes, position);
        position = Varint.end(bytes, position);
        return value;
    }

    long getSigned() {
        long zigzag = getVarint();
        return zigzag >>> 1 ^ -(zigzag & 1);
    }

    /** Skips bytes, and returns the offset of the first. */
    int skip(int length) {
        position += length;
        return position - length;
    }

    public long heapBytes() {
        return heapBytes;
    }
}
