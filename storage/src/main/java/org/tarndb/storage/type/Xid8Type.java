package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;

/** The XID8 type. A value is the unsigned ID with its highest bit inverted, so that it sorts as a signed integer. */
public final class Xid8Type extends LongType {
    Xid8Type() {
        super(TypeKind.XID8, UNSPECIFIED, Long.BYTES);
    }

    public static long toValue(long id) {
        return id ^ Long.MIN_VALUE;
    }

    public static long toId(long value) {
        return value ^ Long.MIN_VALUE;
    }

    @Override
    Object input(String text, ZoneId zone) {
        if (!IntegerType.UNSIGNED.matcher(text).matches()) {
            throw invalidInput(text);
        }
        String digits = text.strip().replaceFirst("^[-+]", "");
        boolean isHex = digits.regionMatches(true, 0, "0x", 0, 2);
        try {
            long id = isHex
                    ? Long.parseUnsignedLong(digits.substring(2), 16)
                    : Long.parseUnsignedLong(digits, digits.startsWith("0") ? 8 : 10);
            return toValue(text.contains("-") ? -id : id);
        } catch (NumberFormatException e) {
            throw Numbers.inputOutOfRange(text, this);
        }
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return Long.toUnsignedString(toId((Long) value));
    }

    @Override
    public byte[] send(Object value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(toId((Long) value)).array();
    }

    @Override
    public Object receive(ByteBuffer data) {
        return toValue(data.getLong());
    }
}
