package org.tarndb.jdbc.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Random;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LegacyDatesTest {
    private static Calendar calendar(String zone) {
        return new GregorianCalendar(TimeZone.getTimeZone(zone));
    }

    @Test
    void matchesJdkConversionsWithoutCalendar() {
        LocalDateTime dateTime = LocalDateTime.of(2024, 7, 31, 23, 59, 58, 123_456_789);
        assertEquals(Date.valueOf(dateTime.toLocalDate()), LegacyDates.toDate(dateTime.toLocalDate(), null));
        assertEquals(Timestamp.valueOf(dateTime), LegacyDates.toTimestamp(dateTime, null));
        assertEquals(
                Time.valueOf("23:59:58").getTime() + 123,
                LegacyDates.toTime(dateTime.toLocalTime(), null).getTime());
        assertEquals(dateTime, LegacyDates.toLocalDateTime(Timestamp.valueOf(dateTime), LegacyDates.zoneOf(null)));
        assertEquals(
                dateTime.toLocalDate(),
                LegacyDates.toLocalDate(Date.valueOf(dateTime.toLocalDate()), LegacyDates.zoneOf(null)));
    }

    @Test
    void usesCalendarTimeZone() {
        LocalDateTime dateTime = LocalDateTime.of(2024, 1, 15, 12, 0);
        assertEquals(
                Instant.parse("2024-01-15T03:00:00Z"),
                LegacyDates.toTimestamp(dateTime, calendar("Asia/Tokyo")).toInstant());
        assertEquals(
                LocalDateTime.of(2024, 1, 15, 21, 0),
                LegacyDates.toLocalDateTime(
                        Timestamp.from(Instant.parse("2024-01-15T12:00:00Z")),
                        LegacyDates.zoneOf(calendar("Asia/Tokyo"))));
    }

    @Test
    void doesNotModifyCalendar() {
        Calendar calendar = calendar("UTC");
        calendar.setTimeInMillis(42);
        LegacyDates.toDate(LocalDate.of(2024, 1, 1), calendar);
        LegacyDates.toLocalDate(new Date(0), LegacyDates.zoneOf(calendar));
        assertEquals(42, calendar.getTimeInMillis());
    }

    @Test
    void preservesJulianAndBcDates() {
        for (LocalDate date : new LocalDate[] {
            LocalDate.of(1582, 10, 4), LocalDate.of(1000, 2, 28), LocalDate.of(1, 1, 1), LocalDate.of(-43, 3, 15)
        }) {
            assertEquals(
                    date,
                    LegacyDates.toLocalDate(
                            LegacyDates.toDate(date, calendar("UTC")), LegacyDates.zoneOf(calendar("UTC"))));
        }
        assertEquals(
                "1500-03-01", LegacyDates.toDate(LocalDate.of(1500, 3, 1), null).toString());
    }

    @Test
    void shiftsTimeInDaylightSavingGap() {
        LocalDateTime skipped = LocalDateTime.of(2024, 3, 31, 2, 30);
        assertEquals(
                Instant.parse("2024-03-31T01:30:00Z"),
                LegacyDates.toTimestamp(skipped, calendar("Europe/Berlin")).toInstant());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "America/New_York", "Asia/Kolkata", "Pacific/Apia"})
    void roundTripsRandomTimestamps(String zone) {
        long seed = zone.hashCode();
        Random random = new Random(seed);
        for (int i = 0; i < 2000; i++) {
            Timestamp dateTime = new Timestamp(random.nextLong(4_102_444_800_000L));
            dateTime.setNanos(random.nextInt(1_000_000_000));
            LocalDateTime fields = LegacyDates.toLocalDateTime(dateTime, LegacyDates.zoneOf(calendar(zone)));
            Timestamp roundTripped = LegacyDates.toTimestamp(fields, calendar(zone));
            // Compare fields, not instants: a local time is ambiguous when daylight saving time ends.
            assertEquals(
                    fields,
                    LegacyDates.toLocalDateTime(roundTripped, LegacyDates.zoneOf(calendar(zone))),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Europe/Berlin", "America/Sao_Paulo", "Pacific/Apia", "Australia/Lord_Howe", "Africa/Monrovia"})
    void agreesWithCalendarAroundTransitions(String zone) {
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try {
            for (ZoneOffsetTransition transition : ZoneId.of(zone).getRules().getTransitions()) {
                for (int minutes = -120; minutes <= 120; minutes += 15) {
                    LocalDateTime local = transition.getDateTimeBefore().plusMinutes(minutes);
                    Timestamp timestamp = LegacyDates.toTimestamp(local, calendar(zone));
                    assertEquals(timestamp, LegacyDates.toTimestamp(local, null), local::toString);
                    assertEquals(
                            timestamp.toLocalDateTime(),
                            LegacyDates.toLocalDateTime(timestamp, LegacyDates.zoneOf(null)));
                }
            }
        } finally {
            TimeZone.setDefault(original);
        }
    }

    @Test
    void timesKeepMilliseconds() {
        LocalTime time = LocalTime.of(1, 2, 3, 456_789_000);
        Time legacy = LegacyDates.toTime(time, calendar("UTC"));
        assertEquals(3_723_456, legacy.getTime());
        assertEquals(
                LocalTime.of(1, 2, 3, 456_000_000),
                LegacyDates.toLocalTime(legacy, LegacyDates.zoneOf(calendar("UTC"))));
        assertEquals(
                LocalTime.of(23, 59, 59, 999_000_000),
                LegacyDates.toLocalTime(new Time(-1), LegacyDates.zoneOf(calendar("UTC"))));
    }
}
