package org.tarndb.storage.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.error.TarnException;

class CastsTest {
    private static final SqlType CHAR5 = SqlType.of(TypeKind.CHAR, 5, 0);

    private static @Nullable Object fromText(String text, SqlType to) {
        return Casts.cast(text, SqlType.VARCHAR, to);
    }

    private static void assertFails(String sqlState, Object value, SqlType from, SqlType to) {
        TarnException e = assertThrows(TarnException.class, () -> Casts.cast(value, from, to), from + " to " + to);
        assertEquals(sqlState, e.code().sqlState(), e.getMessage());
    }

    @Test
    void nullCastsToNull() {
        for (SqlType type : BuiltinTypes.all()) {
            assertNull(Casts.cast(null, SqlType.VARCHAR, type));
            assertNull(Casts.assign(null, type, SqlType.VARCHAR, "C"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SMALLINT, 32767, 32768", "SMALLINT, -32768, -32769",
        "INTEGER, 2147483647, 2147483648", "INTEGER, -2147483648, -2147483649",
        "BIGINT, 9223372036854775807, 9223372036854775808", "BIGINT, -9223372036854775808, -9223372036854775809",
    })
    void enforcesIntegerRanges(TypeKind kind, String inRange, String outOfRange) {
        SqlType type = SqlType.of(kind, SqlType.UNSPECIFIED, 0);
        assertEquals(Long.parseLong(inRange), fromText(inRange, type));
        assertFails("22003", outOfRange, SqlType.VARCHAR, type);
        assertFails("22003", new BigDecimal(outOfRange), SqlType.decimal(38, 0), type);
    }

    @ParameterizedTest
    @CsvSource({"2.5, 3", "-2.5, -3", "2.4999, 2", "-0.5, -1", "0.49, 0", "1e3, 1000", "'  7 ', 7", "1e-400, 0"})
    void roundsHalfAwayFromZero(String text, long expected) {

        assertEquals(expected, Casts.cast(new BigDecimal(text.strip()), SqlType.decimal(38, 10), SqlType.BIGINT));
    }

    @ParameterizedTest
    @CsvSource({"'', 22P02", "1x, 22P02", "0x, 22P02", "1e, 22P02", "--1, 22P02", "1d, 22P02"})
    void rejectsMalformedNumbers(String text, String sqlState) {
        assertFails(sqlState, text, SqlType.VARCHAR, SqlType.INTEGER);
        assertFails(sqlState, text, SqlType.VARCHAR, SqlType.decimal(5, 2));
    }

    @Test
    void roundsDecimalsAndChecksPrecision() {
        SqlType type = SqlType.decimal(5, 2);
        assertEquals(new BigDecimal("1.01"), fromText("1.005", type));
        assertEquals(new BigDecimal("-1.01"), fromText("-1.005", type));
        assertEquals(new BigDecimal("1.00"), Casts.cast(1L, SqlType.INTEGER, type));
        assertEquals(new BigDecimal("0.10"), Casts.cast(0.1, SqlType.DOUBLE, type));
        assertEquals(new BigDecimal("0.10"), Casts.cast((double) 0.1f, SqlType.REAL, type));
        assertEquals(new BigDecimal("0.00"), fromText("0e999999999", type));
        assertFails("22003", "999.995", SqlType.VARCHAR, type);
        assertEquals(NonFinite.NAN, Casts.cast(Double.NaN, SqlType.DOUBLE, type));
        assertFails("22003", Double.POSITIVE_INFINITY, SqlType.DOUBLE, type);
    }

    @Test
    void handlesHugeExponentsWithoutExpandingThem() {
        assertFails("22003", "1e999999999", SqlType.VARCHAR, SqlType.NUMERIC);
        assertFails("22003", "1e999999999", SqlType.VARCHAR, SqlType.decimal(100, 0));
        assertEquals(0L, Casts.cast(new BigDecimal("1e-999999999"), SqlType.NUMERIC, SqlType.BIGINT));
        assertEquals(BigDecimal.ZERO.setScale(50), fromText("1e-999999999", SqlType.decimal(100, 50)));
    }

    @Test
    void convertsFloatingPointNumbers() {
        assertEquals(Double.NaN, fromText("nan", SqlType.DOUBLE));
        assertEquals(Double.NEGATIVE_INFINITY, fromText("-Infinity", SqlType.DOUBLE));
        assertEquals((double) 0.1f, fromText("0.1", SqlType.REAL));
        assertFails("22003", "1e400", SqlType.VARCHAR, SqlType.DOUBLE);
        assertFails("22003", 1e39, SqlType.DOUBLE, SqlType.REAL);
        assertFails("22003", Double.POSITIVE_INFINITY, SqlType.DOUBLE, SqlType.BIGINT);
        assertFails("22003", 1e19, SqlType.DOUBLE, SqlType.BIGINT);
    }

    @Test
    void castTruncatesTextButAssignmentFails() {
        SqlType varchar3 = SqlType.varchar(3);
        assertEquals("abc", fromText("abcdef", varchar3));
        assertEquals("abc", Casts.assign("abc  ", SqlType.VARCHAR, varchar3, "C"));
        TarnException e =
                assertThrows(TarnException.class, () -> Casts.assign("abcd", SqlType.VARCHAR, varchar3, "T.NAME"));
        assertEquals("22001", e.code().sqlState());
        assertTrue(String.valueOf(e.getMessage()).contains("T.NAME"), e.getMessage());
        assertEquals("123", Casts.cast(12345L, SqlType.INTEGER, varchar3));
    }

    @Test
    void lengthsCountCodePoints() {
        String clefs = "\uD834\uDD1E".repeat(3);
        assertEquals(clefs, Casts.assign(clefs, SqlType.VARCHAR, SqlType.varchar(3), "C"));
        assertEquals("\uD834\uDD1E".repeat(2), fromText(clefs, SqlType.varchar(2)));
        assertEquals(clefs + "  ", fromText(clefs, CHAR5));
    }

    @Test
    void padsFixedLengthText() {
        assertEquals("ab   ", fromText("ab", CHAR5));
        assertEquals("ab   ", Casts.assign("ab", CHAR5, CHAR5, "C"));
        assertEquals("ab", Casts.cast("ab   ", CHAR5, SqlType.VARCHAR));
        assertEquals("true ", Casts.cast(true, SqlType.BOOLEAN, CHAR5));
    }

    @Test
    void returnsSameInstanceWhenNoConversionIsNeeded() {
        BigDecimal value = new BigDecimal("1.50");
        assertSame(value, Casts.assign(value, SqlType.decimal(5, 2), SqlType.decimal(5, 2), "C"));
        String text = "abc";
        assertSame(text, Casts.assign(text, SqlType.VARCHAR, SqlType.varchar(3), "C"));
    }
}
