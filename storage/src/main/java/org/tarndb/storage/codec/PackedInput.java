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

    /** Decodes up to eight bytes without a loop. The JIT compiler copies this method into each read of a header. */
    long getVarint() {
        long word = position + Long.BYTES <= bytes.length ? (long) PackedInts.WORD.get(bytes, position) : -1;
        long ends = ~word & 0x8080808080808080L;
        if (ends == 0) {
            long value = Varint.getLong(bytes, position);
            position = Varint.end(bytes, position);
            return value;
        }
        position += (Long.numberOfTrailingZeros(ends) >>> 3) + 1;
        word &= ends ^ (ends - 1);
        word = (word & 0x007F007F007F007FL) | ((word & 0x7F007F007F007F00L) >>> 1);
        word = (word & 0x00003FFF00003FFFL) | ((word & 0x3FFF00003FFF0000L) >>> 2);
        return (word & 0x0FFFFFFFL) | ((word >>> 32) << 28);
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
