package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Building blocks of the row and key encodings. */
final class Encodings {
    private static final int NEGATIVE = 1;
    private static final int ZERO = 2;
    private static final int POSITIVE = 3;
    /** Makes every decimal exponent a positive three-byte number. */
    private static final int EXPONENT_BIAS = 0x404040;

    private static final int EXPONENT_BYTES = 3;

    private Encodings() {}

    /** Encodes a number in big-endian two's complement. */
    static byte[] encodeLong(long value, int width) {
        byte[] bytes = new byte[width];
        for (int i = 0; i < width; i++) {
            bytes[i] = (byte) (value >> (Byte.SIZE * (width - 1 - i)));
        }
        return bytes;
    }

    static long decodeLong(byte[] bytes, int from, int to) {
        long value = bytes[from];
        for (int i = from + 1; i < to; i++) {
            value = (value << Byte.SIZE) | (bytes[i] & 0xFF);
        }
        return value;
    }

    /** Flips the sign bit in place, which makes two's complement numbers sort as unsigned bytes. */
    static byte[] flipSign(byte[] bytes) {
        bytes[0] ^= Byte.MIN_VALUE;
        return bytes;
    }

    /** Appends bytes in a self-delimiting form that keeps their order: 0 becomes 0 255, and 0 1 marks the end. */
    static void writeDelimited(ByteArrayOutputStream out, byte[] bytes) {
        for (byte b : bytes) {
            out.write(b);
            if (b == 0) {
                out.write(0xFF);
            }
        }
        out.write(0);
        out.write(1);
    }

    static byte[] readDelimited(ByteBuffer in) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte b = in.get(); b != 0 || in.get() != 1; b = in.get()) {
            out.write(b);
        }
        return out.toByteArray();
    }

    /** Appends the row or key encoding of a nested value, delimited unless its width is fixed. */
    static void writeElement(ByteArrayOutputStream out, SqlType type, Object value, boolean asKey) {
        byte[] bytes = asKey ? type.encodeKey(value) : type.encode(value);
        if (type.width() > 0) {
            out.writeBytes(bytes);
        } else {
            writeDelimited(out, bytes);
        }
    }

    static Object readElement(ByteBuffer in, SqlType type, boolean asKey) {
        byte[] bytes;
        if (type.width() > 0) {
            bytes = new byte[asKey ? type.keyWidth() : type.width()];
            in.get(bytes);
        } else {
            bytes = readDelimited(in);
        }
        return asKey ? type.decodeKey(bytes) : type.decode(bytes, 0, bytes.length);
    }

    /** Extends {@link #encodeDecimalKey} to the values that are not finite, with one byte below or above the signs. */
    static byte[] encodeNumericKey(Object value) {
        if (value instanceof NonFinite special) {
            return new byte[] {(byte) (special == NonFinite.NEGATIVE_INFINITY ? 0 : POSITIVE + special.ordinal())};
        }
        return encodeDecimalKey((BigDecimal) value);
    }

    static Object decodeNumericKey(byte[] key) {
        return key[0] < NEGATIVE || key[0] > POSITIVE
                ? NonFinite.values()[Math.max(0, key[0] - POSITIVE)]
                : decodeDecimalKey(key);
    }

    /** Encodes the sign, the exponent and the significant digits, so that the key does not depend on the scale. */
    static byte[] encodeDecimalKey(BigDecimal value) {
        if (value.signum() == 0) {
            return new byte[] {ZERO};
        }
        byte[] digits = value.unscaledValue().abs().toString().getBytes(StandardCharsets.US_ASCII);
        int length = digits.length;
        while (digits[length - 1] == '0') {
            length--;
        }
        // The final byte is below every digit, so complementing the key reverses the order of prefixes too.
        byte[] key = ByteBuffer.allocate(EXPONENT_BYTES + length + 2)
                .put((byte) (value.signum() < 0 ? NEGATIVE : POSITIVE))
                .put(encodeLong((long) EXPONENT_BIAS + digits.length - value.scale(), EXPONENT_BYTES))
                .put(digits, 0, length)
                .put((byte) 1)
                .array();
        return complementIfNegative(key);
    }

    static BigDecimal decodeDecimalKey(byte[] key) {
        if (key[0] == ZERO) {
            return BigDecimal.ZERO;
        }
        byte[] plain = complementIfNegative(key.clone());
        int start = 1 + EXPONENT_BYTES;
        String digits = Utf8.decode(plain, start, plain.length - start - 1);
        int exponent = (int) decodeLong(plain, 1, start) - EXPONENT_BIAS;
        BigDecimal magnitude = new BigDecimal(digits).movePointRight(exponent - digits.length());
        return key[0] == NEGATIVE ? magnitude.negate() : magnitude;
    }

    private static byte[] complementIfNegative(byte[] key) {
        if (key[0] == NEGATIVE) {
            for (int i = 1; i < key.length; i++) {
                key[i] = (byte) ~key[i];
            }
        }
        return key;
    }
}
