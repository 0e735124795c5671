package org.tarndb.storage.codec;

import java.util.Arrays;
import org.tarndb.storage.format.Varint;

/** A reusable output buffer for the parts of a columnar block. Not thread-safe. */
public final class PackedOutput {
    byte[] bytes = new byte[256];
    int length;

    /** Returns the array that starts with the output. */
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return length;
    }

    public void clear() {
        length = 0;
    }

    /** Makes room for more bytes, and for a word after them. */
    void reserve(int count) {
        if (length + count + Long.BYTES > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (length + count + Long.BYTES));
        }
    }

    public void putVarint(long value) {
        reserve(Varint.MAX_LONG_BYTES);
        length = Varint.put(bytes, length, value);
    }

    void putSigned(long value) {
        putVarint(value << 1 ^ value >> (Long.SIZE - 1));
    }

    public void putRaw(byte[] source, int start, int count) {
        reserve(count);
        System.arraycopy(source, start, bytes, length, count);
        length += count;
    }

    /** Ends a block with zeros, so that readers can load a word at any offset. The array has room for another word. */
    public void pad() {
        reserve(Long.BYTES);
        Arrays.fill(bytes, length, length + Long.BYTES, (byte) 0);
        length += Long.BYTES;
    }
}
