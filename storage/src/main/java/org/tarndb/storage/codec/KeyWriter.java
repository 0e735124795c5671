package org.tarndb.storage.codec;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteSearch;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A buffer for order-preserving key encoding. Each part is self-delimiting, so composite keys sort part by part when
 * compared as unsigned bytes.
 *
 * <ul>
 *   <li>Nullable parts start with a marker: 0x01 for a value, 0x00 for NULLS FIRST, 0x02 for NULLS LAST.
 *   <li>{@link SqlType#encodeKey} defines the bytes of a value, except for {@link IntegerKeys}.
 *   <li>Variable-width values escape 0x00 as 0x00 0xFF and end with 0x00 0x01.
 *   <li>Descending parts complement every byte except the NULL marker.
 * </ul>
 *
 * <p>Not thread-safe. Call {@link #reset()} to reuse a writer.
 */
public final class KeyWriter {
    static final byte NULL_FIRST = 0;
    static final byte NOT_NULL = 1;
    static final byte NULL_LAST = 2;
    static final byte ESCAPE = 0;
    static final byte ESCAPED_ZERO = (byte) 0xFF;
    static final byte END = 1;

    private byte[] buffer;
    private int length;

    public KeyWriter() {
        this(32);
    }

    /** Creates a writer. If the key fills the capacity exactly, {@link #takeBytes()} avoids a copy. */
    KeyWriter(int capacity) {
        this.buffer = new byte[capacity];
    }

    public void reset() {
        length = 0;
    }

    public int length() {
        return length;
    }

    /** Returns the backing array, valid up to {@link #length()}. A later write may replace the array. */
    public byte[] buffer() {
        return buffer;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    /** Returns the key, possibly without copying it. The writer must not be used afterward. */
    byte[] takeBytes() {
        return length == buffer.length ? buffer : toBytes();
    }

    /** Appends bytes without encoding them. */
    public void putRaw(byte[] bytes) {
        ensureRemaining(bytes.length);
        System.arraycopy(bytes, 0, buffer, length, bytes.length);
        length += bytes.length;
    }

    /**
     * Appends a value in internal form.
     *
     * @throws TarnException INTERNAL_ERROR for NULL in a part that is not nullable
     */
    public void putValue(KeyPart part, @Nullable Object value) {
        if (putNullMarker(part, value == null) || value == null) {
            return;
        }
        int start = length;
        if (value instanceof Long number) {
            putInteger(part.type(), number);
        } else {
            putEncoded(part.type(), value);
        }
        complementIfDescending(part, start);
    }

    /** Appends a column of an encoded row, avoiding boxing and string decoding where possible. */
    public void putColumn(KeyPart part, RowReader reader, byte[] row, int column) {
        if (putNullMarker(part, reader.isNull(row, column))) {
            return;
        }
        int start = length;
        SqlType type = part.type();
        if (type.representation() == Representation.LONG) {
            putInteger(type, reader.getLong(row, column));
        } else if (reader instanceof RowFormat format
                && !format.isReference(row, column)
                && (type.kind() == TypeKind.TEXT || type.kind() == TypeKind.VARCHAR)
                && Collation.of(type).sortsByCodePoint()) {
            putEscaped(row, format.variableStart(row, column), format.variableEnd(row, column));
        } else {
            putEncoded(type, Objects.requireNonNull(reader.get(row, column)));
        }
        complementIfDescending(part, start);
    }

    /** Writes the NULL marker if the part is nullable. Returns true if no value follows. */
    private boolean putNullMarker(KeyPart part, boolean isNull) {
        if (!part.nullable()) {
            if (isNull) {
                throw TarnException.internal("NULL in a key part that is not nullable");
            }
            return false;
        }
        put(!isNull ? NOT_NULL : part.nullsFirst() ? NULL_FIRST : NULL_LAST);
        return isNull;
    }

    /** Writes a value that is represented as a long, without allocating. */
    private void putInteger(SqlType type, long value) {
        if (type.kind().isInteger()) {
            ensureRemaining(IntegerKeys.MAX_BYTES);
            length = IntegerKeys.put(buffer, length, value);
        } else if (type.width() == Integer.BYTES) {
            putInt((int) value ^ Integer.MIN_VALUE);
        } else {
            putLong(value ^ Long.MIN_VALUE);
        }
    }

    private void putEncoded(SqlType type, Object value) {
        byte[] bytes = type.encodeKey(value);
        if (type.keyWidth() > 0) {
            putRaw(bytes);
        } else {
            putEscaped(bytes, 0, bytes.length);
        }
    }

    private void putEscaped(byte[] bytes, int from, int to) {
        ensureRemaining(2 * (to - from) + 2);
        if (ByteSearch.indexOf(bytes, from, to, ESCAPE) < to) {
            for (int i = from; i < to; i++) {
                buffer[length++] = bytes[i];
                if (bytes[i] == ESCAPE) {
                    buffer[length++] = ESCAPED_ZERO;
                }
            }
        } else {
            System.arraycopy(bytes, from, buffer, length, to - from);
            length += to - from;
        }
        buffer[length++] = ESCAPE;
        buffer[length++] = END;
    }

    private void putInt(int value) {
        ensureRemaining(4);
        for (int shift = 24; shift >= 0; shift -= 8) {
            buffer[length++] = (byte) (value >> shift);
        }
    }

    private void putLong(long value) {
        ensureRemaining(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            buffer[length++] = (byte) (value >> shift);
        }
    }

    /** Appends a byte without encoding it. */
    public void put(byte b) {
        ensureRemaining(1);
        buffer[length++] = b;
    }

    private void complementIfDescending(KeyPart part, int start) {
        if (part.descending()) {
            for (int i = start; i < length; i++) {
                buffer[i] = (byte) ~buffer[i];
            }
        }
    }

    private void ensureRemaining(int byteCount) {
        if (buffer.length - length < byteCount) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, Math.addExact(length, byteCount)));
        }
    }
}
