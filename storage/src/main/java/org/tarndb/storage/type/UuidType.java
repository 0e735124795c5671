package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.UUID;
import org.tarndb.storage.pattern.LazyPattern;

/** The UUID type. Values compare as unsigned bytes. */
final class UuidType extends SqlType {
    private static final int BYTES = 16;
    private static final LazyPattern DIGITS = new LazyPattern("(\\p{XDigit}{4}-?){7}\\p{XDigit}{4}");

    UuidType() {
        super(TypeKind.UUID);
    }

    @Override
    Object input(String text, ZoneId zone) {
        String digits = text.startsWith("{") && text.endsWith("}") ? text.substring(1, text.length() - 1) : text;
        if (!DIGITS.matcher(digits).matches()) {
            throw invalidInput(text);
        }
        return decode(HexFormat.of().parseHex(digits.replace("-", "")), 0, BYTES);
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind() == TypeKind.BYTEA;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        byte[] bytes = from.encode(value);
        if (bytes.length != BYTES) {
            throw invalidInput(from.format(value, zone));
        }
        return decode(bytes, 0, BYTES);
    }

    @Override
    public int compare(Object left, Object right) {
        UUID a = (UUID) left;
        UUID b = (UUID) right;
        int high = Long.compareUnsigned(a.getMostSignificantBits(), b.getMostSignificantBits());
        return high != 0 ? high : Long.compareUnsigned(a.getLeastSignificantBits(), b.getLeastSignificantBits());
    }

    @Override
    public int width() {
        return BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        UUID uuid = (UUID) value;
        return ByteBuffer.allocate(BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return receive(ByteBuffer.wrap(bytes, from, BYTES));
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        return new UUID(data.getLong(), data.getLong());
    }
}
