package org.tarndb.jdbc.convert;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;
import org.jspecify.annotations.Nullable;

/**
 * Conversions between {@code java.time} and the older date classes of {@code java.sql}.
 *
 * <p>The older classes store an instant, whose fields (year to second) depend on a calendar. A null calendar means the
 * JVM's default. These conversions preserve the fields, even for Julian dates. The exception is a local time that the
 * calendar's time zone skips, which moves forward.
 */
public final class LegacyDates {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    // The values with which PostgreSQL's driver represents 'infinity' and '-infinity'.
    private static final long INFINITY_MILLIS = 9_223_372_036_825_200_000L;
    private static final long NEGATIVE_INFINITY_MILLIS = -9_223_372_036_832_400_000L;

    private LegacyDates() {}

    static boolean isInfinite(LocalDate date) {
        return date.equals(LocalDate.MAX) || date.equals(LocalDate.MIN);
    }

    static Timestamp toTimestamp(OffsetDateTime dateTime) {
        return isInfinite(dateTime.toLocalDate())
                ? toTimestamp(dateTime.toLocalDateTime(), null)
                : Timestamp.from(dateTime.toInstant());
    }

    /** Returns the instant of a timestamp, in UTC. */
    public static OffsetDateTime toOffsetDateTime(Timestamp timestamp) {
        LocalDate date = toLocalDate(timestamp, null);
        return isInfinite(date)
                ? date.atStartOfDay().atOffset(ZoneOffset.UTC)
                : timestamp.toInstant().atOffset(ZoneOffset.UTC);
    }

    public static Date toDate(LocalDate date, @Nullable Calendar calendar) {
        return new Date(epochMillis(date, LocalTime.MIDNIGHT, calendar));
    }

    /** Converts a time, truncating to milliseconds. */
    public static Time toTime(LocalTime time, @Nullable Calendar calendar) {
        return new Time(epochMillis(LocalDate.EPOCH, time, calendar) + time.getNano() / NANOS_PER_MILLI);
    }

    public static Timestamp toTimestamp(LocalDateTime dateTime, @Nullable Calendar calendar) {
        Timestamp timestamp = new Timestamp(epochMillis(dateTime.toLocalDate(), dateTime.toLocalTime(), calendar));
        timestamp.setNanos(isInfinite(dateTime.toLocalDate()) ? 0 : dateTime.getNano());
        return timestamp;
    }

    public static LocalDate toLocalDate(java.util.Date date, @Nullable Calendar calendar) {
        if (date.getTime() == INFINITY_MILLIS || date.getTime() == NEGATIVE_INFINITY_MILLIS) {
            return date.getTime() < 0 ? LocalDate.MIN : LocalDate.MAX;
        }
        return dateOf(calendarAt(date.getTime(), calendar));
    }

    /** Returns the time of day, including fractional seconds. */
    public static LocalTime toLocalTime(java.util.Date time, @Nullable Calendar calendar) {
        Calendar fields = calendarAt(time.getTime(), calendar);
        int nanos = time instanceof Timestamp exact
                ? exact.getNanos()
                : fields.get(Calendar.MILLISECOND) * (int) NANOS_PER_MILLI;
        return timeOf(fields, nanos);
    }

    public static LocalDateTime toLocalDateTime(java.util.Date dateTime, @Nullable Calendar calendar) {
        return LocalDateTime.of(toLocalDate(dateTime, calendar), toLocalTime(dateTime, calendar));
    }

    /** Returns the epoch milliseconds of a date and time in the calendar, ignoring fractional seconds. */
    private static long epochMillis(LocalDate date, LocalTime time, @Nullable Calendar calendar) {
        if (isInfinite(date)) {
            return date.getYear() < 0 ? NEGATIVE_INFINITY_MILLIS : INFINITY_MILLIS;
        }
        Calendar fields = copy(calendar);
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
        return LocalDate.of(
                beforeChrist ? 1 - year : year, fields.get(Calendar.MONTH) + 1, fields.get(Calendar.DAY_OF_MONTH));
    }

    private static LocalTime timeOf(Calendar fields, int nanos) {
        return LocalTime.of(
                fields.get(Calendar.HOUR_OF_DAY), fields.get(Calendar.MINUTE), fields.get(Calendar.SECOND), nanos);
    }

    private static Calendar calendarAt(long epochMillis, @Nullable Calendar calendar) {
        Calendar fields = copy(calendar);
        fields.setTimeInMillis(epochMillis);
        return fields;
    }

    /** Copies the calendar, because the caller may share it between threads and does not expect it to change. */
    private static Calendar copy(@Nullable Calendar calendar) {
        return calendar == null ? new GregorianCalendar() : (Calendar) calendar.clone();
    }
}
