package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HexFormat;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The BYTEA type, and VARBINARY(n), which adds a maximum length. */
final class ByteaType extends SqlType {
    private static final String HEX_PREFIX = "\\x";

    ByteaType(int length) {
        super(TypeKind.BYTEA, length, 0);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return text.startsWith(HEX_PREFIX) ? parseHex(text) : parseEscapes(text);
    }

    private static byte[] parseHex(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            for (String pairs : text.substring(HEX_PREFIX.length()).split("\\s+", -1)) {
                out.writeBytes(HexFormat.of().parseHex(pairs));
            }
        } catch (IllegalArgumentException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "invalid hexadecimal data: " + Casts.quote(text), e);
        }
        return out.toByteArray();
    }

    private byte[] parseEscapes(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int start = 0;
        for (int escape = text.indexOf('\\'); escape >= 0; escape = text.indexOf('\\', start)) {
            out.writeBytes(Utf8.encode(text.substring(start, escape)));
            String octal = text.substring(escape + 1, Math.min(escape + 4, text.length()));
            boolean isBackslash = octal.startsWith("\\");
            if (!isBackslash && !octal.matches("[0-3][0-7]{2}")) {
                throw invalidInput(text);
            }
            out.write(isBackslash ? '\\' : Integer.parseInt(octal, 8));
            start = escape + (isBackslash ? 2 : 4);
        }
        out.writeBytes(Utf8.encode(text.substring(start)));
        return out.toByteArray();
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        if (style.bytea() == TextStyle.ByteaOutput.HEX) {
            return HEX_PREFIX + HexFormat.of().formatHex((byte[]) value);
        }
        StringBuilder text = new StringBuilder();
        for (byte b : (byte[]) value) {
            if (b >= ' ' && b <= '~') {
                ResultSize.append(text, b == '\\' ? "\\\\" : Character.toString(b));
            } else {
                ResultSize.append(text, "\\" + (b >> 6 & 3) + (b >> 3 & 7) + (b & 7));
            }
        }
        return text.toString();
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind()
                || from.kind() == TypeKind.UUID
                || from.kind().isInteger();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return from.encode(value);
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        byte[] bytes = (byte[]) value;
        if (precision() == UNSPECIFIED || bytes.length <= precision()) {
            return bytes;
        }
        if (!truncate) {
            throw new TarnException(ErrorCode.STRING_TOO_LONG, "value too long for type " + this)
                    .withDetail("The value has " + bytes.length + " bytes.");
        }
        return Arrays.copyOf(bytes, precision());
    }

    @Override
    public int compare(Object a, Object b) {
        return Arrays.compareUnsigned((byte[]) a, (byte[]) b);
    }

    @Override
    public Object hashKey(Object value) {
        return ByteBuffer.wrap((byte[]) value);
    }

    @Override
    public long heapBytes(Object value) {
        return OBJECT_BYTES + ((byte[]) value).length;
    }

    @Override
    public byte[] encode(Object value) {
        return (byte[]) value;
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return Arrays.copyOfRange(bytes, from, to);
    }

    @Override
    public String toString() {
        return precision() == UNSPECIFIED ? shortName() : "varbinary" + precisionSuffix();
    }
}
