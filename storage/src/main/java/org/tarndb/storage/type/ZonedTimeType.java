package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.ZoneId;
import org.tarndb.storage.env.Clock;

/** The TIME WITH TIME ZONE type. See {@link ZonedTimes} for its values. */
final class ZonedTimeType extends LongType {

    ZonedTimeType(int precision) {
        super(TypeKind.TIME_WITH_TIME_ZONE, precision, Long.BYTES);
    }

    /** Returns the current date, which determines the offset of a time that has none. */
    static long today(ZoneId zone) {
        return LocalDate.ofInstant(Clock.system().now(), zone).toEpochDay();
    }

    @Override
    Object input(String text, ZoneId zone) {
        return new DateTimeParser(text, this, TextStyle.DateOrder.MDY).parse(zone);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        long time = (Long) value;
        return DateTimes.formatTime(ZonedTimes.localMicros(time))
                + DateTimeType.formatOffset(ZonedTimes.offsetSeconds(time) * DateTimes.MICROS_PER_SECOND);
    }

    /** Returns true because input without an offset uses the session time zone. */
    @Override
    public boolean dependsOnZone() {
        return true;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isTimeOfDay() || from.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return switch (from.kind()) {
            case TIME -> ZonedTimes.ofLocal((Long) value, today(zone), zone);
            case TIMESTAMP_WITH_TIME_ZONE -> ZonedTimes.ofInstant((Long) value, zone);
            default -> value;
        };
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        long time = (Long) value;
        return precision() == UNSPECIFIED
                ? time
                : ZonedTimes.of(
                        DateTimes.round(ZonedTimes.localMicros(time), precision()), ZonedTimes.offsetSeconds(time));
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind() && (precision() == MAX_TIME_PRECISION || hasPrecisionOf(other));
    }

    @Override
    public byte[] send(Object value) {
        return ByteBuffer.allocate(kind().length)
                .putLong(ZonedTimes.localMicros((Long) value))
                .putInt(-ZonedTimes.offsetSeconds((Long) value))
                .array();
    }

    @Override
    public Object receive(ByteBuffer data) {
        long micros = data.getLong();
        long secondsWest = data.getInt();
        if (micros < 0 || micros > DateTimes.MICROS_PER_DAY) {
            throw DateTimes.outOfRange("time");
        }
        return ZonedTimes.of(micros, -secondsWest);
    }

    @Override
    public String toString() {
        return "time" + precisionSuffix() + " with time zone";
    }
}
