package org.tarndb.storage.type;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Conversions and range checks for dates and times in internal form. Errors have the code DATETIME_OVERFLOW. */
public final class DateTimes {
    public static final long MICROS_PER_SECOND = 1_000_000L;
    public static final long MICROS_PER_MINUTE = 60 * MICROS_PER_SECOND;
    public static final long MICROS_PER_HOUR = 60 * MICROS_PER_MINUTE;
    public static final long MICROS_PER_DAY = 24 * MICROS_PER_HOUR;

    /** The timestamp {@code 'infinity'}. */
    public static final long INFINITY = Long.MAX_VALUE;

    public static final long NEGATIVE_INFINITY = Long.MIN_VALUE;
    public static final long DATE_INFINITY = Integer.MAX_VALUE;
    public static final long DATE_NEGATIVE_INFINITY = Integer.MIN_VALUE;

    /** Julian day 0. */
    static final long MIN_DAY = LocalDate.of(-4713, 11, 24).toEpochDay();

    private static final long MAX_DAY = LocalDate.of(5_874_897, 12, 31).toEpochDay();
    private static final long MAX_TIMESTAMP_DAY = LocalDate.of(294_246, 12, 31).toEpochDay();
    private static final int NANOS_PER_MICRO = 1000;

    private DateTimes() {}

    public static boolean isFinite(long epochMicros) {
        return epochMicros != INFINITY && epochMicros != NEGATIVE_INFINITY;
    }

    public static boolean isFiniteDate(long epochDay) {
        return epochDay != DATE_INFINITY && epochDay != DATE_NEGATIVE_INFINITY;
    }

    /** Returns the argument if it is a valid, finite date. */
    public static long checkDay(long epochDay) {
        if (epochDay < MIN_DAY || epochDay > MAX_DAY) {
            throw outOfRange("date");
        }
        return epochDay;
    }

    /** Returns the argument if it is a valid, finite timestamp. */
    public static long checkMicros(long epochMicros) {
        checkTimestampDay(Math.floorDiv(epochMicros, MICROS_PER_DAY));
        return epochMicros;
    }

    private static long checkTimestampDay(long epochDay) {
        if (epochDay < MIN_DAY || epochDay > MAX_TIMESTAMP_DAY) {
            throw outOfRange("timestamp");
        }
        return epochDay;
    }

    /** Returns the timestamp of a date's midnight, preserving infinities. */
    public static long dateToTimestamp(long epochDay) {
        if (!isFiniteDate(epochDay)) {
            return epochDay < 0 ? NEGATIVE_INFINITY : INFINITY;
        }
        return checkTimestampDay(epochDay) * MICROS_PER_DAY;
    }

    /** Returns the date of a timestamp, preserving infinities. */
    public static long timestampToDate(long epochMicros) {
        if (!isFinite(epochMicros)) {
            return epochMicros < 0 ? DATE_NEGATIVE_INFINITY : DATE_INFINITY;
        }
        return Math.floorDiv(epochMicros, MICROS_PER_DAY);
    }

    /** Converts a finite TIMESTAMP. */
    public static LocalDateTime toLocalDateTime(long epochMicros) {
        Instant instant = toInstant(epochMicros);
        return LocalDateTime.ofEpochSecond(instant.getEpochSecond(), instant.getNano(), ZoneOffset.UTC);
    }

    /** Converts a finite TIMESTAMP WITH TIME ZONE. */
    public static Instant toInstant(long epochMicros) {
        if (!isFinite(epochMicros)) {
            throw outOfRange("timestamp");
        }
        return Instant.EPOCH.plus(epochMicros, ChronoUnit.MICROS);
    }

    /** Converts to a TIMESTAMP, truncating nanoseconds. */
    public static long toMicros(LocalDateTime timestamp) {
        return toMicros(timestamp.toInstant(ZoneOffset.UTC));
    }

    /** Converts to a TIMESTAMP WITH TIME ZONE, truncating nanoseconds. */
    public static long toMicros(Instant timestamp) {
        checkTimestampDay(Math.floorDiv(timestamp.getEpochSecond(), MICROS_PER_DAY / MICROS_PER_SECOND));
        return timestamp.getEpochSecond() * MICROS_PER_SECOND + timestamp.getNano() / NANOS_PER_MICRO;
    }

    /** Converts a TIMESTAMP WITH TIME ZONE to the TIMESTAMP in a time zone, preserving infinities. */
    public static long toLocal(long epochMicros, ZoneId zone) {
        if (!isFinite(epochMicros)) {
            return epochMicros;
        }
        return epochMicros + zone.getRules().getOffset(toInstant(epochMicros)).getTotalSeconds() * MICROS_PER_SECOND;
    }

    /**
     * Converts a TIMESTAMP in a time zone to a TIMESTAMP WITH TIME ZONE, preserving infinities. As in PostgreSQL, a
     * skipped time has the offset before the transition, and a repeated time has the offset after it.
     */
    public static long fromLocal(long localMicros, ZoneId zone) {
        if (!isFinite(localMicros)) {
            return localMicros;
        }
        return toMicros(toLocalDateTime(localMicros)
                .atZone(zone)
                .withLaterOffsetAtOverlap()
                .toInstant());
    }

    /** Rounds microseconds half away from zero to a number of fractional second digits. */
    static long round(long micros, int precision) {
        long unit = 1;
        for (int i = precision; i < SqlType.MAX_TIME_PRECISION; i++) {
            unit *= 10;
        }
        return Math.addExact(micros, Long.signum(micros) * (unit / 2)) / unit * unit;
    }

    /** Formats the magnitude of a duration as {@code hh:mm:ss}, followed by any fraction. */
    static String formatTime(long micros) {
        return new DateTimeText().time(micros).toString();
    }

    static String pad(long number, int width) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    static TarnException outOfRange(String type) {
        return new TarnException(ErrorCode.DATETIME_OVERFLOW, type + " out of range");
    }
}
