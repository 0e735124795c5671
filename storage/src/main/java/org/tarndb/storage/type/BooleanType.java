package org.tarndb.storage.type;

import java.time.ZoneId;
import java.util.Locale;

/** The BOOLEAN type. */
final class BooleanType extends SqlType {
    BooleanType() {
        super(TypeKind.BOOLEAN);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return switch (text.trim().toLowerCase(Locale.ROOT)) {
            case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1" -> true;
            case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0" -> false;
            default -> throw invalidInput(text);
        };
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return (Boolean) value ? "t" : "f";
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind().isInteger();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value instanceof Long number ? number != 0 : value;
    }

    @Override
    public int compare(Object a, Object b) {
        return Boolean.compare((Boolean) a, (Boolean) b);
    }

    @Override
    public int width() {
        return 1;
    }

    @Override
    public byte[] encode(Object value) {
        return new byte[] {(byte) ((Boolean) value ? 1 : 0)};
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return bytes[from] != 0;
    }
}
