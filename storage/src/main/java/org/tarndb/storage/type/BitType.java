package org.tarndb.storage.type;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The types BIT and BIT VARYING. Rows store eight bits per byte, and keys store the text form. */
final class BitType extends SqlType {
    BitType(TypeKind kind, int length) {
        super(kind, length, 0);
    }

    @Override
    Object input(String text, ZoneId zone) {
        boolean hex = text.startsWith("x") || text.startsWith("X");
        int radix = hex ? 16 : 2;
        StringBuilder bits = new StringBuilder();
        for (int i = hex || text.startsWith("b") || text.startsWith("B") ? 1 : 0; i < text.length(); i++) {
            int digit = text.charAt(i) > 'f' ? -1 : Character.digit(text.charAt(i), radix);
            if (digit < 0) {
                throw invalidInput(text);
            }
            ResultSize.append(bits, Integer.toBinaryString(radix + digit).substring(1));
        }
        return bits.toString();
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isBitString()
                || (kind() == TypeKind.BIT && (from.kind() == TypeKind.INTEGER || from.kind() == TypeKind.BIGINT));
    }

    /** Takes the lowest bits of an integer, extending its sign. */
    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (!(value instanceof Long number)) {
            return value;
        }
        StringBuilder bits = new StringBuilder();
        for (int i = ResultSize.check(Math.max(1, precision())) - 1; i >= 0; i--) {
            bits.append((number >> Math.min(i, Long.SIZE - 1)) & 1);
        }
        return bits.toString();
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        String bits = (String) value;
        int missing = precision() - bits.length();
        if (precision() == UNSPECIFIED || missing == 0 || (missing > 0 && kind() == TypeKind.VARBIT)) {
            return bits;
        } else if (truncate) {
            return missing < 0 ? bits.substring(0, precision()) : bits + "0".repeat(ResultSize.check(missing));
        }
        throw new TarnException(
                kind() == TypeKind.BIT ? ErrorCode.STRING_LENGTH_MISMATCH : ErrorCode.STRING_TOO_LONG,
                "bit string length " + bits.length() + " does not fit type " + this);
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind().isBitString()
                && (precision() == UNSPECIFIED || (kind() == TypeKind.VARBIT && hasPrecisionOf(other)));
    }

    @Override
    public int compare(Object a, Object b) {
        return ((String) a).compareTo((String) b);
    }

    @Override
    public long heapBytes(Object value) {
        return TEXT.heapBytes(value);
    }

    @Override
    public byte[] encode(Object value) {
        String bits = (String) value;
        byte[] bytes = new byte[Integer.BYTES + (bits.length() + Byte.SIZE - 1) / Byte.SIZE];
        ByteBuffer.wrap(bytes).putInt(bits.length());
        for (int i = 0; i < bits.length(); i++) {
            bytes[Integer.BYTES + i / Byte.SIZE] |= (byte) (bits.charAt(i) == '1' ? 0x80 >> (i % Byte.SIZE) : 0);
        }
        return bytes;
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return receive(ByteBuffer.wrap(bytes, from, to - from));
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        int length = data.getInt();
        if (length < 0 || length / Byte.SIZE > data.remaining()) {
            throw new BufferUnderflowException();
        }
        StringBuilder bits = new StringBuilder(ResultSize.check(length));
        for (int i = 0, current = 0; i < length; i++) {
            current = i % Byte.SIZE == 0 ? data.get() : current << 1;
            bits.append((current & 0x80) == 0 ? '0' : '1');
        }
        return bits.toString();
    }

    @Override
    public byte[] encodeKey(Object value) {
        return TEXT.encode(value);
    }

    @Override
    public Object decodeKey(byte[] key) {
        return TEXT.decode(key, 0, key.length);
    }
}
