package org.tarndb.storage.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A growable output buffer for numbers, strings and byte arrays. The output is split into bounded parts, so large
 * records need no contiguous array. Not thread-safe.
 */
public final class ByteWriter {
    public static final int DEFAULT_PART_BYTES = 256 << 10;

    /** The largest array length that all JVMs support. */
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

    public static final int INITIAL_CAPACITY = 256;

    private final int partBytes;
    private final List<byte[]> fullParts = new ArrayList<>();
    private byte[] part;
    private int length;

    public ByteWriter() {
        this(DEFAULT_PART_BYTES);
    }

    /** Creates a writer whose parts hold at most {@code partBytes} bytes, which must be positive. */
    public ByteWriter(int partBytes) {
        this(partBytes, INITIAL_CAPACITY);
    }

    /** Creates a writer that need not grow for output of an expected size. */
    public ByteWriter(int partBytes, long expectedBytes) {
        this.partBytes = partBytes;
        this.part = new byte[(int) Math.min(Math.max(1, expectedBytes), partBytes)];
    }

    public ByteWriter putByte(int value) {
        if (length == part.length) {
            grow(1);
        }
        part[length++] = (byte) value;
        return this;
    }

    public ByteWriter putBoolean(boolean value) {
        return putByte(value ? 1 : 0);
    }

    /** Appends a signed value as eight big-endian bytes. */
    public ByteWriter putLong(long value) {
        if (part.length - length >= Long.BYTES) {
            length = BigEndian.putLong(part, length, value);
            return this;
        }
        byte[] encoded = new byte[Long.BYTES];
        BigEndian.putLong(encoded, 0, value);
        return putRaw(encoded);
    }

    /** Writes a {@link Varint}. */
    public ByteWriter putVarint(long value) {
        if (part.length - length >= Varint.MAX_LONG_BYTES) {
            length = Varint.put(part, length, value);
            return this;
        }
        return putVarintAcrossParts(value);
    }

    private ByteWriter putVarintAcrossParts(long value) {
        byte[] encoded = new byte[Varint.MAX_LONG_BYTES];
        int end = Varint.put(encoded, 0, value);
        for (int i = 0; i < end; i++) {
            putByte(encoded[i]);
        }
        return this;
    }

    /** Writes the length as a varint, followed by the bytes. */
    public ByteWriter putBytes(byte[] bytes) {
        if (part.length - length - Varint.MAX_INT_BYTES < bytes.length) {
            return putVarint(bytes.length).putRaw(bytes);
        }
        int start = Varint.put(part, length, bytes.length);
        System.arraycopy(bytes, 0, part, start, bytes.length);
        length = start + bytes.length;
        return this;
    }

    /** Writes bytes without their length. */
    public ByteWriter putRaw(byte[] bytes) {
        for (int from = 0; from < bytes.length; ) {
            if (length == part.length) {
                grow(bytes.length - from);
            }
            int count = Math.min(bytes.length - from, part.length - length);
            System.arraycopy(bytes, from, part, length, count);
            length += count;
            from += count;
        }
        return this;
    }

    /** Writes a length-prefixed UTF-8 string. */
    public ByteWriter putString(String text) {
        return putBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Grows the current part, or starts a new part if it has reached the maximum size. */
    private void grow(int extraBytes) {
        if (part.length < partBytes) {
            long capacity = Math.max(2L * part.length, (long) part.length + extraBytes);
            part = Arrays.copyOf(part, (int) Math.min(partBytes, capacity));
        } else {
            fullParts.add(part);
            part = new byte[partBytes];
            length = 0;
        }
    }

    /** Returns the output as parts of equal size, except that the last part may be shorter or empty. */
    public List<byte[]> toParts() {
        byte[] last = Arrays.copyOf(part, length);
        if (fullParts.isEmpty()) {
            return List.of(last);
        }
        List<byte[]> parts = new ArrayList<>(fullParts);
        parts.add(last);
        return parts;
    }

    /**
     * Returns the output as one array.
     *
     * @throws TarnException LIMIT_EXCEEDED if the output exceeds the maximum array size
     */
    public byte[] toBytes() {
        long size = (long) fullParts.size() * partBytes + length;
        if (size > MAX_ARRAY_BYTES) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "serialized catalog is too large (" + size + " bytes)");
        }
        byte[] bytes = new byte[(int) size];
        int offset = 0;
        for (byte[] full : fullParts) {
            System.arraycopy(full, 0, bytes, offset, full.length);
            offset += full.length;
        }
        System.arraycopy(part, 0, bytes, offset, length);
        return bytes;
    }

    /** Removes the parts that are full from the output, and passes them to the sink in order. */
    public void drainTo(Consumer<byte[]> sink) {
        fullParts.forEach(sink);
        fullParts.clear();
    }
}
