package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;

/** The INTERVAL type. Its scale is the position of its name in {@link BuiltinTypes#INTERVAL_NAMES}. */
final class IntervalType extends SqlType {
    IntervalType(int precision, int fields) {
        super(TypeKind.INTERVAL, precision, fields);
        if (fields != 0 && fields >= BuiltinTypes.INTERVAL_NAMES.size()) {
            throw new IllegalArgumentException("invalid interval fields " + fields);
        }
    }

    String name() {
        return BuiltinTypes.INTERVAL_NAMES.get(scale());
    }

    /** Returns the least significant field that the type keeps. */
    String lastField() {
        return scale() == 0 ? "second" : name().substring(name().lastIndexOf(' ') + 1);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return input(text, zone, TextStyle.DEFAULT);
    }

    @Override
    Object input(String text, ZoneId zone, TextStyle style) {
        return new IntervalParser(text, this, style.intervals()).parse();
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        return style.intervals().format((Interval) value);
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind() == TypeKind.TIME;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value instanceof Long time ? Interval.ofMicros(time) : value;
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        Interval interval = (Interval) value;
        int months = interval.months();
        int days = interval.days();
        long micros = interval.micros();
        return switch (lastField()) {
            case "year" -> new Interval(months - months % 12, 0, 0);
            case "month" -> new Interval(months, 0, 0);
            case "day" -> new Interval(months, days, 0);
            case "hour" -> new Interval(months, days, micros - micros % DateTimes.MICROS_PER_HOUR);
            case "minute" -> new Interval(months, days, micros - micros % DateTimes.MICROS_PER_MINUTE);
            default ->
                precision() == UNSPECIFIED
                        ? interval
                        : Interval.exact(() -> new Interval(months, days, DateTimes.round(micros, precision())));
        };
    }

    @Override
    boolean includes(SqlType other) {
        return scale() == 0 && super.includes(other);
    }

    @Override
    public int compare(Object a, Object b) {
        return ((Interval) a).compareTo((Interval) b);
    }

    @Override
    public Object hashKey(Object value) {
        return ByteBuffer.wrap(encodeKey(value));
    }

    @Override
    public int width() {
        return 2 * Long.BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        Interval interval = (Interval) value;
        return ByteBuffer.allocate(width())
                .putInt(interval.months())
                .putInt(interval.days())
                .putLong(interval.micros())
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes, from, to - from);
        return new Interval(buffer.getInt(), buffer.getInt(), buffer.getLong());
    }

    @Override
    public byte[] encodeKey(Object value) {
        Interval interval = (Interval) value;
        return ByteBuffer.allocate(width())
                .putLong(interval.wholeDays() ^ Long.MIN_VALUE)
                .putLong(interval.remainingMicros())
                .array();
    }

    @Override
    public Object decodeKey(byte[] key) {
        ByteBuffer buffer = ByteBuffer.wrap(key);
        return Interval.ofLength(buffer.getLong() ^ Long.MIN_VALUE, buffer.getLong());
    }

    @Override
    public boolean hasLosslessKey() {
        return false;
    }

    @Override
    public String toString() {
        return name() + precisionSuffix();
    }
}
