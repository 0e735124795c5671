package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Tests statements that are planned again for their parameter values. The extended tier runs this on PostgreSQL. */
@Tag("both-tiers")
class ParameterRetypingTest {
    /** An instant whose local time occurs twice in Berlin. */
    private static final Timestamp REPEATED_HOUR = Timestamp.from(Instant.parse("2026-10-25T00:30:00Z"));

    private enum Timing {
        BEFORE_EXECUTION,
        BEFORE_BATCH,
        DURING_LOCK_WAIT
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        date        | timestamp   | UPDATE retyped SET c = ?                 | 2020-01-02 12:04:05
        timestamp   | timestamptz | UPDATE retyped SET c = ?                 | 2020-01-02 03:04:05+00
        timestamptz | timestamp   | INSERT INTO retyped VALUES (?)           | 2020-01-02 12:04:05
        date        | timestamptz | INSERT INTO retyped VALUES (?)           | 2020-01-02 03:04:05+00
        date        | timestamp   | UPDATE retyped SET c = ? ONLINE          | 2020-01-02 12:04:05
        numeric     | int         | UPDATE retyped SET c = 7 WHERE c = ?     | 6
        int         | numeric     | UPDATE retyped SET c = ?                 | 5.5
        numeric     | int         | UPDATE retyped SET c = (c - c + 2) * ?   | 11
        """)
    void usesTypesOfCurrentSchema(String before, String after, String sql, String expected) throws Exception {
        String url = ExternalPrograms.ENABLED ? PostgresServer.url() : "jdbc:tarn:mem:retyped";
        boolean isNumber = expected.length() < 4;
        for (Timing timing : Timing.values()) {
            try (Connection writer = DriverManager.getConnection(url);
                    Connection admin = DriverManager.getConnection(url)) {
                run(writer, "SET TIME ZONE 'UTC'");
                run(admin, "DROP TABLE IF EXISTS retyped");
                run(admin, "CREATE TABLE retyped AS SELECT " + (isNumber ? "6::" : "NULL::") + before + " AS c");
                PreparedStatement statement =
                        writer.prepareStatement(ExternalPrograms.ENABLED ? sql.replace("ONLINE", "") : sql);
                if (isNumber) {
                    statement.setBigDecimal(1, new BigDecimal("5.5"));
                } else {
                    Timestamp value = Timestamp.from(Instant.parse("2020-01-02T03:04:05Z"));
                    statement.setTimestamp(1, value, Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")));
                    value.setTime(0);
                }
                for (int i = 0; i < 3 && timing == Timing.BEFORE_BATCH; i++) {
                    statement.addBatch();
                }
                FutureTask<?> write =
                        new FutureTask<>(timing == Timing.BEFORE_BATCH ? statement::executeBatch : statement::execute);
                admin.setAutoCommit(false);
                run(admin, "ALTER TABLE retyped ALTER c TYPE " + after);
                if (timing == Timing.DURING_LOCK_WAIT) {
                    new Thread(write).start();
                    Sql.await(() -> !column(admin, "SELECT 1 FROM pg_locks WHERE NOT granted")
                            .isEmpty());
                }
                admin.setAutoCommit(true);
                write.run();
                write.get();
                assertValues(expected, writer, timing);
                statement.execute();
                assertValues(expected, writer, timing);
                run(admin, "DROP TABLE retyped");
            }
        }
    }

    @Test
    void timestampAdaptsToTheTypeOfAnotherParameter() throws SQLException {
        String url = ExternalPrograms.ENABLED ? PostgresServer.url() : "jdbc:tarn:mem:retyped";
        try (Connection connection = DriverManager.getConnection(url)) {
            PreparedStatement query = connection.prepareStatement("SELECT date '2020-01-02' IN (?, ?)");
            query.setTimestamp(2, Timestamp.valueOf("2020-01-02 10:00:00"));
            for (Object first : List.of(LocalDateTime.parse("2020-01-01T00:00"), LocalDate.parse("2020-01-01"))) {
                query.setObject(1, first);
                ResultSet rows = query.executeQuery();
                rows.next();
                assertEquals(first instanceof LocalDate, rows.getBoolean(1));
            }
        }
    }

    /** The other parameters have no type until they have values, which must not change the meaning of the first. */
    @ParameterizedTest
    @ValueSource(
            strings = {"? * ?", "greatest(?, ?)", "CASE id WHEN ? THEN ? END", "(SELECT ?) - -?", "(ARRAY[?, ?])[1]"})
    void timestampAdaptsBesideParametersWithoutTypes(String number) throws SQLException {
        String url = ExternalPrograms.ENABLED ? PostgresServer.url() : "jdbc:tarn:mem:retyped";
        try (Connection connection = DriverManager.getConnection(url)) {
            run(connection, """
                    SET TIME ZONE 'UTC';
                    CREATE TEMP TABLE event AS SELECT 1 AS id, now() AS at, 0 AS n, date '2020-01-02' AS day""");
            PreparedStatement update =
                    connection.prepareStatement("UPDATE event SET at = ?, n = " + number + " WHERE day = ?");
            for (int hour = 1; hour < 3; hour++) {
                Timestamp value = Timestamp.from(Instant.parse("2020-01-02T0" + hour + ":00:00Z"));
                Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
                update.setTimestamp(1, value, tokyo);
                update.setInt(2, 1);
                update.setInt(3, 2);
                update.setTimestamp(4, value, tokyo);
                assertEquals(1, update.executeUpdate());
                assertEquals(
                        List.of("2020-01-02 0" + hour + ":00:00+00"), column(connection, "SELECT at::text FROM event"));
            }
            update.setObject(1, LocalDateTime.parse("2020-01-02T05:00"));
            assertEquals(1, update.executeUpdate());
            assertEquals(List.of("2020-01-02 05:00:00+00"), column(connection, "SELECT at::text FROM event"));
        }
    }

    /** PostgreSQL rejects this statement, because it takes a list of untyped values for text. */
    @Test
    void timestampKeepsItsTimeBesideDate() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            run(connection, "CREATE TABLE event AS SELECT localtimestamp AS at");
            PreparedStatement update = connection.prepareStatement("UPDATE event SET at = coalesce(?, ?)");
            update.setTimestamp(1, Timestamp.valueOf("2020-01-02 10:00:00"));
            update.setDate(2, java.sql.Date.valueOf("2020-01-02"));
            update.executeUpdate();
            assertEquals(List.of("2020-01-02 10:00:00"), column(connection, "SELECT at::text FROM event"));
        }
    }

    /** The columns {@code z} and {@code l} must receive the instant and the calendar's local time. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE e SET # = v.x FROM (VALUES (1, ?), (2, ?)) v(id, x) WHERE v.id = e.id",
                "UPDATE e SET # = CASE id WHEN 1 THEN ? ELSE ? END",
                "UPDATE e SET # = CASE id WHEN 1 THEN ? ELSE ? END WHERE localtimestamp <> now() OR true",
                "UPDATE e SET # = coalesce(?, ?)",
                "UPDATE e SET # = (SELECT max(x) FROM (SELECT ? UNION SELECT ?) s(x))",
                "UPDATE e SET # = (ARRAY[?, ?])[1]",
                "WITH w(x, y) AS (SELECT ?, ?) INSERT INTO e (#) SELECT x FROM w",
                "INSERT INTO e (#) SELECT x::@ FROM (VALUES (?), (?)) v(x)",
                "INSERT INTO e (#) SELECT $ FROM (VALUES (?), (?)) v(x) WHERE x = $",
                "INSERT INTO e (#) SELECT $ FROM (VALUES (?), (?)) v(x) WHERE x IN ($, $)",
                "INSERT INTO e (#) SELECT $ WHERE $ IN (VALUES (?), (?))",
                "INSERT INTO e (#) SELECT $ FROM (VALUES (?), (?)) v(x) JOIN (SELECT $ AS x) u USING (x)",
                "MERGE INTO e USING (VALUES (?, ?)) v(x) ON true WHEN MATCHED THEN UPDATE SET # = x"
            })
    void timestampKeepsItsMeaningWithoutExpectedType(String template) throws SQLException {
        for (boolean zoned : List.of(true, false)) {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
                run(connection, """
                        SET TIME ZONE 'Europe/Berlin';
                        CREATE TABLE e AS SELECT 1 AS id, NULL::timestamptz AS z, NULL::timestamp AS l""");
                String column = zoned ? "z" : "l";
                String expected = zoned ? "2026-10-25 02:30:00+02" : "2026-10-25 09:30:00";
                String type = zoned ? "timestamptz" : "timestamp";
                PreparedStatement write = connection.prepareStatement(
                        template.replace("#", column).replace("@", type).replace("$", type + " '" + expected + "'"));
                write.setTimestamp(1, REPEATED_HOUR, Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")));
                write.setNull(2, Types.TIMESTAMP);
                write.executeUpdate();
                assertEquals(List.of(expected), column(connection, "SELECT max(" + column + ")::text FROM e"));
            }
        }
    }

    @Test
    void rejectsTimestampsThatNeedBothMeanings() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            run(connection, "CREATE TABLE e (z timestamptz, l timestamp)");
            PreparedStatement insert = connection.prepareStatement("INSERT INTO e SELECT * FROM (VALUES (?, ?)) v");
            insert.setTimestamp(1, REPEATED_HOUR);
            insert.setTimestamp(2, REPEATED_HOUR);
            Sql.assertState("42804", insert::execute);
            insert.setObject(2, REPEATED_HOUR.toLocalDateTime());
            assertEquals(1, insert.executeUpdate());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT ?", "SELECT unnest(?)", "SELECT (?::timestamptz[])[1]"})
    void timestampKeepsItsInstantInResults(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            run(connection, "SET TIME ZONE 'Pacific/Chatham'");
            PreparedStatement query = connection.prepareStatement(sql);
            query.setObject(1, sql.contains("(") ? new Timestamp[] {REPEATED_HOUR} : REPEATED_HOUR);
            ResultSet rows = query.executeQuery();
            rows.next();
            assertEquals(
                    REPEATED_HOUR.toInstant(),
                    rows.getObject(1, OffsetDateTime.class).toInstant());
        }
    }

    private static void assertValues(String expected, Connection connection, Timing timing) throws SQLException {
        assertEquals(
                List.of(expected),
                column(connection, "SELECT DISTINCT c::text FROM retyped WHERE c IS NOT NULL"),
                timing.name());
    }
}
