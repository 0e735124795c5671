package org.tarndb.storage.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.Values;

/**
 * A buffer for order-preserving key encoding. Each part is self-delimiting, so composite keys sort part by part when
 * compared as unsigned bytes.
 *
 * <ul>
 *   <li>Nullable parts start with a marker: 0x01 for a value, 0x00 for NULLS FIRST, 0x02 for NULLS LAST.
 *   <li>Integers, dates and times are big-endian with the sign bit flipped.
 *   <li>Floating-point numbers use IEEE 754 bits, with all bits flipped if negative and only the sign bit otherwise.
 *       -0.0 is written as 0.0, and NaN sorts last.
 *   <li>A DECIMAL of up to 18 digits is its unscaled value as a BIGINT. Wider decimals are 0x80 + length and the
 *       magnitude, or 0x7F - length and the complemented magnitude if negative.
 *   <li>UTF-8 text and binary strings escape 0x00 as 0x00 0xFF and end with 0x00 0x01.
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
        this(64);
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
        switch (part.type().representation()) {
            case BOOLEAN -> put((byte) ((Boolean) value ? 1 : 0));
            case LONG -> putInteger(part.type(), (Long) value);
            case DOUBLE -> putDouble((Double) value);
            case OBJECT -> putObject(part.type(), value);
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
        switch (type.representation()) {
            case BOOLEAN -> put((byte) (reader.getBoolean(row, column) ? 1 : 0));
            case LONG -> putInteger(type, reader.getLong(row, column));
            case DOUBLE -> putDouble(reader.getDouble(row, column));
            case OBJECT -> {
                if (reader instanceof RowFormat format
                        && (type.kind().isCharacter() || type.kind().isBinary())) {
                    putEscaped(row, format.variableStart(row, column), format.variableEnd(row, column));
                } else {
                    putObject(type, reader.getObject(row, column));
                }
            }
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

    private void putInteger(SqlType type, long value) {
        switch (KeyCodec.integerWidth(type)) {
            case 1 -> put((byte) (value ^ 0x80));
            case 2 -> {
                put((byte) (value >> 8 ^ 0x80));
                put((byte) value);
            }
            case 4 -> putInt((int) value ^ Integer.MIN_VALUE);
            default -> putLong(value ^ Long.MIN_VALUE);
        }
    }

    private void putDouble(double value) {
        long bits = Double.doubleToLongBits(value == 0 ? 0.0 : value);
        putLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
    }

    private void putObject(SqlType type, Object value) {
        switch (type.kind()) {
            case CHAR, VARCHAR -> {
                byte[] bytes = Utf8.encode((String) value);
                putEscaped(bytes, 0, bytes.length);
            }
            case BINARY, VARBINARY -> putEscaped((byte[]) value, 0, ((byte[]) value).length);
            case DECIMAL -> putDecimal(type, (BigDecimal) value);
            case TIMESTAMP_WITH_TIME_ZONE ->
                putLong(Values.toMicros(((OffsetDateTime) value).toInstant()) ^ Long.MIN_VALUE);
            case UUID -> {
                putLong(((UUID) value).getMostSignificantBits());
                putLong(((UUID) value).getLeastSignificantBits());
            }
            default -> throw new IllegalArgumentException(type + " is not represented as an object");
        }
    }

    private void putDecimal(SqlType type, BigDecimal value) {
        BigInteger unscaled = value.setScale(type.scale()).unscaledValue();
        if (type.precision() <= RowFormat.MAX_LONG_DECIMAL_DIGITS) {
            putLong(unscaled.longValueExact() ^ Long.MIN_VALUE);
            return;
        }
        boolean negative = unscaled.signum() < 0;
        byte[] magnitude = unscaled.abs().toByteArray();
        int skip = magnitude[0] == 0 ? 1 : 0;
        int magnitudeLength = magnitude.length - skip;
        if (magnitudeLength >= 0x7F) {
            throw new TarnException(
                    ErrorCode.NUMERIC_OUT_OF_RANGE, "numeric value " + value + " has too many digits for a key");
        }
        put((byte) (negative ? 0x7F - magnitudeLength : 0x80 + magnitudeLength));
        ensureRemaining(magnitudeLength);
        for (int i = skip; i < magnitude.length; i++) {
            buffer[length++] = negative ? (byte) ~magnitude[i] : magnitude[i];
        }
    }

    private void putEscaped(byte[] bytes, int from, int to) {
        ensureRemaining(2 * (to - from) + 2);
        for (int i = from; i < to; i++) {
            byte b = bytes[i];
            buffer[length++] = b;
            if (b == ESCAPE) {
                buffer[length++] = ESCAPED_ZERO;
            }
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

    private void put(byte b) {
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
