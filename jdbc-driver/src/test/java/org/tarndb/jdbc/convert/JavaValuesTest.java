package org.tarndb.jdbc.convert;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

class JavaValuesTest {
    static Stream<Arguments> objects() {
        return Stream.of(
                Arguments.of("x", TypeKind.VARCHAR, "x"),
                Arguments.of('x', TypeKind.VARCHAR, "x"),
                Arguments.of(true, TypeKind.BOOLEAN, true),
                Arguments.of((byte) 1, TypeKind.SMALLINT, 1L),
                Arguments.of((short) 1, TypeKind.SMALLINT, 1L),
                Arguments.of(1, TypeKind.INTEGER, 1L),
                Arguments.of(1L, TypeKind.BIGINT, 1L),
                Arguments.of(0.5f, TypeKind.REAL, 0.5),
                Arguments.of(0.5, TypeKind.DOUBLE_PRECISION, 0.5),
                Arguments.of(BigInteger.TEN.pow(20), TypeKind.DECIMAL, new BigDecimal("100000000000000000000")),
                Arguments.of(new UUID(1, 2), TypeKind.UUID, new UUID(1, 2)),
                Arguments.of(LocalDate.of(1970, 1, 2), TypeKind.DATE, 1L),
                Arguments.of(LocalTime.of(0, 0, 1), TypeKind.TIME, 1_000_000L),
                Arguments.of(LocalDateTime.of(1970, 1, 1, 0, 0, 1, 1_999), TypeKind.TIMESTAMP, 1_000_002L),
                Arguments.of(
                        OffsetDateTime.of(2024, 1, 1, 0, 0, 0, 1_999, ZoneOffset.ofHours(2)),
                        TypeKind.TIMESTAMP_WITH_TIME_ZONE,
                        1_704_060_000_000_002L),
                Arguments.of(
                        ZonedDateTime.of(2024, 1, 1, 0, 0, 0, 0, ZoneId.of("Asia/Tokyo")),
                        TypeKind.TIMESTAMP_WITH_TIME_ZONE,
                        1_704_034_800_000_000L),
                Arguments.of(Instant.EPOCH, TypeKind.TIMESTAMP_WITH_TIME_ZONE, 0L),
                Arguments.of(java.sql.Date.valueOf("1970-01-02"), TypeKind.DATE, 1L),
                Arguments.of(Time.valueOf("00:00:01"), TypeKind.TIME, 1_000_000L),
                Arguments.of(Timestamp.valueOf("1970-01-01 00:00:01"), TypeKind.TIMESTAMP, 1_000_000L),
                Arguments.of(Period.of(1, 2, 0), TypeKind.INTERVAL, new Interval(14, 0, 0)),
                Arguments.of(Duration.ofMillis(-1), TypeKind.INTERVAL, Interval.ofMicros(-1000)),
                Arguments.of(new TextLob("text"), TypeKind.VARCHAR, "text"),
                Arguments.of(new StringReader("text"), TypeKind.VARCHAR, "text"),
                Arguments.of(new char[] {'a', 'b'}, TypeKind.VARCHAR, "ab"));
    }

    @ParameterizedTest
    @MethodSource("objects")
    void infersTypeAndRepresentation(Object object, TypeKind kind, Object internal) throws SQLException {
        SqlValue value = JavaValues.of(object);
        assertEquals(kind, value.type().kind());
        assertEquals(internal, value.value());
    }

    @Test
    void keepsOffsetOfOffsetTime() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                PreparedStatement query = connection.prepareStatement("SELECT ?, ?::time")) {
            query.setObject(1, OffsetTime.parse("08:00:00.000001+05:30"));
            query.setObject(2, OffsetTime.parse("23:00Z"), Types.TIME_WITH_TIMEZONE);
            ResultSet row = query.executeQuery();
            row.next();
            assertEquals(OffsetTime.parse("08:00:00.000001+05:30"), row.getObject(1, OffsetTime.class));
            assertEquals(OffsetTime.parse("23:00Z"), row.getObject(2, OffsetTime.class));
            assertEquals(Types.TIME, row.getMetaData().getColumnType(1));
            assertEquals("08:00:00.000001+05:30", row.getString(1));
            assertEquals(150 * 60_000, row.getTime(1).getTime());
            query.setObject(
                    1, row.getObject(1, OffsetTime.class), row.getMetaData().getColumnType(1));
            ResultSet copy = query.executeQuery();
            copy.next();
            assertEquals("08:00:00.000001+05:30", copy.getString(1));
        }
    }

    @Test
    void bytesAreCopied() throws SQLException {
        byte[] bytes = {1, 2};
        byte[] copy = (byte[]) JavaValues.of(bytes).value();
        bytes[0] = 9;
        assertArrayEquals(new byte[] {1, 2}, copy);
        assertArrayEquals(new byte[] {3}, (byte[])
                JavaValues.of(new BinaryLob(new byte[] {3})).value());
    }

    @Test
    void keepsDecimalScale() throws SQLException {
        assertEquals(
                new BigDecimal("12.30"), JavaValues.of(new BigDecimal("12.30")).value());
        SqlValue big = JavaValues.of(new BigDecimal("1E+3"));
        assertEquals(SqlType.NUMERIC, big.type());
        assertEquals(new BigDecimal("1000"), big.value());
    }

    @Test
    void rejectsUnrepresentableValues() {
        assertState("22018", new Object());
        assertState("2202E", new int[][] {{1}, {2, 3}});
        assertState("2202E", new int[][] {{1}, null});
        assertState("54000", new int[1][1][1][1][1][1][1]);
        assertState("22003", new BigDecimal("1E+999999999"));
        assertState("22008", LocalDateTime.MAX.minusDays(1));
        assertState("22008", Duration.ofSeconds(Long.MAX_VALUE));
    }

    private static void assertState(String state, Object value) {
        assertEquals(
                state,
                assertThrows(SQLException.class, () -> JavaValues.of(value)).getSQLState());
    }

    static Stream<Arguments> targets() {
        return Stream.of(
                Arguments.of("42", Types.INTEGER, TypeKind.INTEGER, 42L),
                Arguments.of(42.9, Types.BIGINT, TypeKind.BIGINT, 42L),
                Arguments.of(1, Types.BOOLEAN, TypeKind.BOOLEAN, true),
                Arguments.of(1, Types.BIT, TypeKind.BOOLEAN, true),
                Arguments.of(42, Types.VARCHAR, TypeKind.VARCHAR, "42"),
                Arguments.of("0.5", Types.DOUBLE, TypeKind.DOUBLE_PRECISION, 0.5),
                Arguments.of(LocalDate.of(1970, 1, 2), Types.DATE, TypeKind.DATE, 1L),
                Arguments.of(LocalDate.of(1970, 1, 2), Types.TIMESTAMP, TypeKind.TIMESTAMP, 86_400_000_000L),
                Arguments.of("1970-01-02", Types.DATE, TypeKind.DATE, 1L),
                Arguments.of(LocalDateTime.of(1970, 1, 2, 3, 4), Types.DATE, TypeKind.DATE, 1L),
                Arguments.of(new UUID(1, 2), Types.OTHER, TypeKind.UUID, new UUID(1, 2)),
                Arguments.of("x", Types.NVARCHAR, TypeKind.VARCHAR, "x"),
                Arguments.of("x", Types.CLOB, TypeKind.VARCHAR, "x"),
                Arguments.of(null, Types.INTEGER, TypeKind.INTEGER, null));
    }

    @ParameterizedTest
    @MethodSource("targets")
    void convertsToTargetType(@Nullable Object object, int jdbcType, TypeKind kind, @Nullable Object internal)
            throws SQLException {
        SqlValue value = JavaValues.convert(object, jdbcType, JavaValues.NO_SCALE);
        assertEquals(kind, value.type().kind());
        assertEquals(internal, value.value());
    }

    @Test
    void roundsToScaleHalfUp() throws SQLException {
        assertEquals(
                new BigDecimal("2.35"),
                JavaValues.convert(new BigDecimal("2.345"), Types.DECIMAL, 2).value());
        assertEquals(
                new BigDecimal("7.000"),
                JavaValues.convert("7", Types.NUMERIC, 3).value());
    }

    @Test
    void rejectsOverflowAndUnsupportedTarget() {
        assertEquals(
                "22003",
                assertThrows(SQLException.class, () -> JavaValues.convert(40_000, Types.SMALLINT, JavaValues.NO_SCALE))
                        .getSQLState());
        assertEquals(
                "0A000",
                assertThrows(SQLException.class, () -> JavaValues.convert(1, Types.STRUCT, JavaValues.NO_SCALE))
                        .getSQLState());
    }

    @Test
    void readsDeclaredStreamLength() throws SQLException {
        assertArrayEquals(new byte[] {1, 2}, JavaValues.readBytes(new ByteArrayInputStream(new byte[] {1, 2, 3}), 2));
        assertEquals("ab", JavaValues.readText(new StringReader("abc"), 2));
        String large = "x".repeat(20_000);
        assertEquals(large, JavaValues.readText(new StringReader(large), JavaValues.UNKNOWN_LENGTH));
        assertEquals(
                "22023",
                assertThrows(SQLException.class, () -> JavaValues.readText(new StringReader("abc"), 4))
                        .getSQLState());
        assertEquals(
                "22023",
                assertThrows(SQLException.class, () -> JavaValues.readBytes(new ByteArrayInputStream(new byte[3]), 4))
                        .getSQLState());
    }

    @Test
    void reportsStreamFailureAsIoError() {
        InputStream broken = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("gone");
            }
        };
        SQLException e =
                assertThrows(SQLException.class, () -> JavaValues.readBytes(broken, JavaValues.UNKNOWN_LENGTH));
        assertEquals("58030", e.getSQLState());
    }
}
