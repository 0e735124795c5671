package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Calendar;
import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Conversions of dates and times. The extended tier runs the same cases on PostgreSQL's driver. */
@Tag("both-tiers")
class DateConversionTest {
    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection(ExternalPrograms.ENABLED ? PostgresServer.url() : "jdbc:tarn:mem:");
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE 'Europe/Berlin'");
        }
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    /** Returns a Buddhist calendar, of which only the zone must matter. */
    private static Calendar calendar(String zone) {
        return Calendar.getInstance(TimeZone.getTimeZone(zone), Locale.forLanguageTag("th-TH"));
    }

    private interface Setter {
        void set(PreparedStatement statement) throws SQLException;
    }

    private String text(String expression, Setter setter) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT (" + expression + ")::text")) {
            setter.set(statement);
            ResultSet rows = statement.executeQuery();
            rows.next();
            return rows.getString(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1500-01-10T00:00:00Z           | UTC        | ?::timestamptz        | 1500-01-01 00:53:28+00:53:28
            1500-01-10T00:00:00Z           | Asia/Tokyo | ?::timestamp          | 1500-01-01 09:00:00
            -0043-03-13T12:00:00Z          | UTC        | ?::timestamptz        | 0044-03-15 12:53:28+00:53:28 BC
            1880-06-01T00:00:00Z           | Asia/Tokyo | ?::timestamptz        | 1880-06-01 00:53:28+00:53:28
            2024-10-27T00:30:00Z           | CET        | ?::timestamptz        | 2024-10-27 02:30:00+02
            2024-12-31T23:59:59.999999500Z | UTC        | ?::timestamp          | 2025-01-01 00:00:00
            2024-07-01T12:00:00Z           | UTC        | DATE '2024-07-01' = ? | true
            """)
    void setsTimestamp(Instant instant, String zone, String expression, String expected) throws SQLException {
        assertEquals(expected, text(expression, s -> s.setTimestamp(1, Timestamp.from(instant), calendar(zone))));
    }

    @Test
    void setsDateAtMidnightOfItsCalendar() throws SQLException {
        Date date = new Date(Instant.parse("2024-06-30T15:00:00Z").toEpochMilli());
        assertEquals("2024-07-01", text("?::date", s -> s.setDate(1, date, calendar("Asia/Tokyo"))));
        assertEquals("2024-06-30 17:00:00+02", text("?::timestamptz", s -> s.setDate(1, date, calendar("Asia/Tokyo"))));
    }

    @Test
    void readsOffsetFromText() throws SQLException {
        Timestamp noon = Timestamp.from(Instant.parse("2024-06-01T12:00:00Z"));
        try (Statement statement = connection.createStatement()) {
            ResultSet rows = statement.executeQuery("SELECT text '2024-06-01 09:00:00-03'");
            rows.next();
            assertEquals(noon, rows.getTimestamp(1, calendar("Asia/Tokyo")));
        }
    }

    @Test
    void convertsExplicitlyTypedValuesThroughTheirText() throws SQLException {
        assertEquals(
                "{12345.67}",
                text("?", s -> s.setArray(1, connection.createArrayOf("numeric", new Float[] {12345.67f}))));
        assertEquals(
                "{\"1970-01-01 00:00:00\"}",
                text("?", s -> s.setArray(1, connection.createArrayOf("timestamp", new Object[] {Instant.EPOCH}))));
        assertEquals("1970-01-01 00:00:00", text("?::timestamp", s -> s.setObject(1, Instant.EPOCH, Types.OTHER)));
        assertEquals("1970-01-01T00:00:00Z", text("?", s -> s.setObject(1, Instant.EPOCH, Types.VARCHAR)));
    }

    @Test
    void rejectsJulianLeapDay() {
        Timestamp leapDay = Timestamp.valueOf("1500-02-29 12:00:00");
        SQLException error =
                assertThrows(SQLException.class, () -> text("?::timestamp", s -> s.setTimestamp(1, leapDay)));
        assertEquals("22008", error.getSQLState());
    }

    @Test
    void roundsToMicroseconds() throws SQLException {
        assertEquals("24:00:00", text("?::time", s -> s.setObject(1, LocalTime.MAX)));
        assertEquals(
                "2024-01-01 00:00:00.123457",
                text("?::timestamp", s -> s.setObject(1, LocalDateTime.parse("2024-01-01T00:00:00.1234565"))));
    }

    @Test
    void getsFieldsAndOffsetOfSessionZone() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            ResultSet rows = statement.executeQuery(
                    "SELECT TIMESTAMPTZ '1500-01-01 12:00Z', TIMESTAMPTZ '2024-07-01 12:00', TIMESTAMP '2024-07-01'");
            rows.next();
            assertEquals(
                    Instant.parse("1500-01-10T12:00:00Z"), rows.getTimestamp(1).toInstant());
            assertEquals(
                    Instant.parse("1500-01-10T00:00:00Z").toEpochMilli(),
                    rows.getDate(1, calendar("UTC")).getTime());
            assertEquals(OffsetDateTime.parse("1500-01-01T12:00Z"), rows.getObject(1, OffsetDateTime.class));
            assertEquals(10 * 3_600_000, rows.getTime(2, calendar("Asia/Tokyo")).getTime());
            assertEquals(OffsetDateTime.parse("2024-07-01T00:00Z"), rows.getObject(3, OffsetDateTime.class));
        }
    }
}
