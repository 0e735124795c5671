package org.tarndb.jdbc.convert;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Conversions between {@code java.time} and the older date classes of {@code java.sql}.
 *
 * <p>The older classes store an instant, whose fields (year to second) follow the Julian calendar before 1582. Like
 * PostgreSQL's driver, these conversions preserve the fields and the offset rather than the instant, and use only the
 * time zone of a {@link Calendar}. A null calendar means the JVM's zone. A skipped local time moves forward.
 */
@SuppressWarnings("JavaUtilDate") // JDBC requires these classes.
final class LegacyDates {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int MILLIS_PER_SECOND = 1000;

    // The values with which PostgreSQL's driver represents 'infinity' and '-infinity'.
    private static final long INFINITY_MILLIS = 9_223_372_036_825_200_000L;
    private static final long NEGATIVE_INFINITY_MILLIS = -9_223_372_036_832_400_000L;

    private LegacyDates() {}

    static boolean isInfinite(LocalDate date) {
        return date.equals(LocalDate.MAX) || date.equals(LocalDate.MIN);
    }

    private static boolean isInfinite(java.util.Date date) {
        return date.getTime() == INFINITY_MILLIS || date.getTime() == NEGATIVE_INFINITY_MILLIS;
    }

    static Timestamp toTimestamp(OffsetDateTime dateTime) {
        return isGregorian(dateTime.getYear())
                ? Timestamp.from(dateTime.toInstant())
                : toTimestamp(dateTime.toLocalDateTime(), calendarOf(dateTime.getOffset()));
    }

    /** Returns whether a year needs no {@link Calendar}, whose constructor loads and searches the locale data. */
    private static boolean isGregorian(int year) {
        return year > 1582 && year <= 9999;
    }

    /** Returns the time of day on 1970-01-01 at the same offset. */
    static Time toTime(OffsetDateTime dateTime) {
        return toTime(dateTime.toLocalTime(), calendarOf(dateTime.getOffset()));
    }

    private static Calendar calendarOf(ZoneOffset offset) {
        return new GregorianCalendar(new SimpleTimeZone(offset.getTotalSeconds() * MILLIS_PER_SECOND, offset.getId()));
    }

    static OffsetDateTime toOffsetDateTime(java.util.Date dateTime, TimeZone zone) {
        int offsetMillis = zone.getOffset(dateTime.getTime());
        return toLocalDateTime(dateTime, zone).atOffset(ZoneOffset.ofTotalSeconds(offsetMillis / MILLIS_PER_SECOND));
    }

    /** Returns the start of the day. */
    static Date truncate(java.util.Date dateTime, TimeZone zone) {
        if (isInfinite(dateTime)) {
            return new Date(dateTime.getTime());
        }
        Calendar fields = calendarAt(dateTime.getTime(), zone);
        for (int field : new int[] {Calendar.HOUR_OF_DAY, Calendar.MINUTE, Calendar.SECOND, Calendar.MILLISECOND}) {
            fields.set(field, 0);
        }
        return new Date(fields.getTimeInMillis());
    }

    static Date toDate(LocalDate date, @Nullable Calendar calendar) {
        return new Date(epochMillis(date, LocalTime.MIDNIGHT, calendar));
    }

    /** Converts a time, truncating to milliseconds. */
    static Time toTime(LocalTime time, @Nullable Calendar calendar) {
        return new Time(epochMillis(LocalDate.EPOCH, time, calendar) + time.getNano() / NANOS_PER_MILLI);
    }

    static Timestamp toTimestamp(LocalDateTime dateTime, @Nullable Calendar calendar) {
        Timestamp timestamp = new Timestamp(epochMillis(dateTime.toLocalDate(), dateTime.toLocalTime(), calendar));
        timestamp.setNanos(isInfinite(dateTime.toLocalDate()) ? 0 : dateTime.getNano());
        return timestamp;
    }

    static LocalDate toLocalDate(java.util.Date date, TimeZone zone) {
        if (isInfinite(date)) {
            return date.getTime() < 0 ? LocalDate.MIN : LocalDate.MAX;
        }
        LocalDateTime local = isoFields(date, zone);
        return isGregorian(local.getYear()) ? local.toLocalDate() : dateOf(calendarAt(date.getTime(), zone));
    }

    /** Returns the time of day, including fractional seconds. */
    static LocalTime toLocalTime(java.util.Date time, TimeZone zone) {
        return isoFields(time, zone).toLocalTime();
    }

    /** Returns the local date and time in the proleptic Gregorian calendar. */
    private static LocalDateTime isoFields(java.util.Date value, TimeZone zone) {
        long millis = value.getTime();
        return LocalDateTime.ofEpochSecond(
                Math.floorDiv(millis, MILLIS_PER_SECOND) + zone.getOffset(millis) / MILLIS_PER_SECOND,
                value instanceof Timestamp exact
                        ? exact.getNanos()
                        : Math.floorMod(millis, MILLIS_PER_SECOND) * (int) NANOS_PER_MILLI,
                ZoneOffset.UTC);
    }

    static LocalDateTime toLocalDateTime(java.util.Date dateTime, TimeZone zone) {
        return LocalDateTime.of(toLocalDate(dateTime, zone), toLocalTime(dateTime, zone));
    }

    /** Returns the epoch milliseconds of a date and time in the calendar, ignoring fractional seconds. */
    private static long epochMillis(LocalDate date, LocalTime time, @Nullable Calendar calendar) {
        if (isInfinite(date)) {
            return date.getYear() < 0 ? NEGATIVE_INFINITY_MILLIS : INFINITY_MILLIS;
        }
        if (calendar == null && isGregorian(date.getYear())) {
            return Timestamp.valueOf(date.atTime(time.withNano(0))).getTime();
        }
        Calendar fields = new GregorianCalendar(zoneOf(calendar));
        fields.clear();
        boolean beforeChrist = date.getYear() <= 0;
        fields.set(Calendar.ERA, beforeChrist ? GregorianCalendar.BC : GregorianCalendar.AD);
        fields.set(
                beforeChrist ? 1 - date.getYear() : date.getYear(),
                date.getMonthValue() - 1,
                date.getDayOfMonth(),
                time.getHour(),
                time.getMinute(),
                time.getSecond());
        return fields.getTimeInMillis();
    }

    private static LocalDate dateOf(Calendar fields) {
        int year = fields.get(Calendar.YEAR);
        boolean beforeChrist = fields.get(Calendar.ERA) == GregorianCalendar.BC;
        try {
            return LocalDate.of(
                    beforeChrist ? 1 - year : year, fields.get(Calendar.MONTH) + 1, fields.get(Calendar.DAY_OF_MONTH));
        } catch (DateTimeException e) {
            throw new TarnException(
                    ErrorCode.DATETIME_OVERFLOW,
                    "date field value out of range: " + year + " is a leap year only in the Julian calendar",
                    e);
        }
    }

    private static Calendar calendarAt(long epochMillis, TimeZone zone) {
        Calendar fields = new GregorianCalendar(zone);
        fields.setTimeInMillis(epochMillis);
        return fields;
    }

    static TimeZone zoneOf(@Nullable Calendar calendar) {
        return calendar == null ? TimeZone.getDefault() : calendar.getTimeZone();
    }
}
