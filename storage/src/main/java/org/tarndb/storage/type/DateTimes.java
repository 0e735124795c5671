package org.tarndb.storage.type;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Conversions and range checks for dates and times. Years range from 1 to 9999 (ISO/IEC 9075-2, subclause 4.6.2). */
public final class DateTimes {
    public static final long MICROS_PER_SECOND = 1_000_000L;
    public static final long MICROS_PER_DAY = 86_400L * MICROS_PER_SECOND;
    public static final long NANOS_PER_DAY = 1000 * MICROS_PER_DAY;

    private static final long MIN_DAY = LocalDate.of(1, 1, 1).toEpochDay();
    private static final long MAX_DAY = LocalDate.of(9999, 12, 31).toEpochDay();
    private static final long MIN_MICROS = MIN_DAY * MICROS_PER_DAY;
    private static final long MAX_MICROS = (MAX_DAY + 1) * MICROS_PER_DAY - 1;

    private DateTimes() {}

    /** Throws DATETIME_OVERFLOW for a day outside the years 1 to 9999. */
    public static long checkDay(long epochDay) {
        if (epochDay < MIN_DAY || epochDay > MAX_DAY) {
            throw outOfRange("date");
        }
        return epochDay;
    }

    /** Throws DATETIME_OVERFLOW for a time outside the years 1 to 9999. */
    public static long checkMicros(long epochMicros) {
        if (epochMicros < MIN_MICROS || epochMicros > MAX_MICROS) {
            throw outOfRange("timestamp");
        }
        return epochMicros;
    }

    /** Truncates a TIME (nanoseconds) or TIMESTAMP (microseconds) to the precision of its type. */
    public static long truncate(long value, SqlType type) {
        int digits = type.kind() == TypeKind.TIME ? SqlType.MAX_TIME_PRECISION : SqlType.MAX_TIMESTAMP_PRECISION;
        if (type.precision() == SqlType.UNSPECIFIED || type.precision() >= digits) {
            return value;
        }
        long unit = 1;
        for (int i = type.precision(); i < digits; i++) {
            unit *= 10;
        }
        return value - Math.floorMod(value, unit);
    }

    static long toDate(Object value, SqlType from, SqlType to, ZoneId zone) {
        return switch (from.kind()) {
            case DATE -> (Long) value;
            case TIMESTAMP -> Math.floorDiv((Long) value, MICROS_PER_DAY);
            case TIMESTAMP_WITH_TIME_ZONE ->
                Casts.toLocal((OffsetDateTime) value, zone).toLocalDate().toEpochDay();
            case CHAR, VARCHAR ->
                checkDay(ParsedDateTime.parse((String) value, to).day());
            default -> throw Casts.cannotCast(from, to);
        };
    }

    static long toTime(Object value, SqlType from, SqlType to, ZoneId zone) {
        return truncate(
                switch (from.kind()) {
                    case TIME -> (Long) value;
                    case TIMESTAMP -> Math.floorMod((Long) value, MICROS_PER_DAY) * 1000;
                    case TIMESTAMP_WITH_TIME_ZONE ->
                        Casts.toLocal((OffsetDateTime) value, zone)
                                .toLocalTime()
                                .toNanoOfDay();
                    case CHAR, VARCHAR ->
                        ParsedDateTime.parse((String) value, to).time().toNanoOfDay();
                    default -> throw Casts.cannotCast(from, to);
                },
                to);
    }

    static long toTimestamp(Object value, SqlType from, SqlType to, ZoneId zone) {
        return truncate(
                switch (from.kind()) {
                    case TIMESTAMP -> (Long) value;
                    case DATE -> (Long) value * MICROS_PER_DAY;
                    case TIMESTAMP_WITH_TIME_ZONE -> micros(Casts.toLocal((OffsetDateTime) value, zone));
                    case CHAR, VARCHAR ->
                        micros(ParsedDateTime.parse((String) value, to).local());
                    default -> throw Casts.cannotCast(from, to);
                },
                to);
    }

    static OffsetDateTime toTimestampWithZone(Object value, SqlType from, SqlType to, ZoneId zone) {
        return switch (from.kind()) {
            case TIMESTAMP_WITH_TIME_ZONE -> truncate((OffsetDateTime) value, to);
            case DATE -> LocalDate.ofEpochDay((Long) value).atStartOfDay(zone).toOffsetDateTime();
            case TIMESTAMP ->
                truncate(Values.toLocalDateTime((Long) value).atZone(zone).toOffsetDateTime(), to);
            case CHAR, VARCHAR -> {
                ParsedDateTime text = ParsedDateTime.parse((String) value, to);
                ZoneId explicitZone = text.zone();
                micros(text.local());
                yield truncate(
                        text.local()
                                .atZone(explicitZone == null ? zone : explicitZone)
                                .toOffsetDateTime(),
                        to);
            }
            default -> throw Casts.cannotCast(from, to);
        };
    }

    /** Truncates a TIMESTAMP WITH TIME ZONE to the precision of its type. */
    public static OffsetDateTime truncate(OffsetDateTime dateTime, SqlType type) {
        long micros = dateTime.getNano() / 1000;
        long nanos = truncate(micros, type) * 1000;
        return nanos == dateTime.getNano() ? dateTime : dateTime.withNano((int) nanos);
    }

    private static long micros(LocalDateTime dateTime) {
        checkDay(dateTime.toLocalDate().toEpochDay());
        return dateTime.toEpochSecond(ZoneOffset.UTC) * MICROS_PER_SECOND + dateTime.getNano() / 1000;
    }

    private static TarnException outOfRange(String type) {
        return new TarnException(ErrorCode.DATETIME_OVERFLOW, type + " out of range")
                .withDetail("The year must be between 1 and 9999.");
    }
}
