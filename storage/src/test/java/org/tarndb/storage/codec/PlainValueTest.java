package org.tarndb.storage.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;

class PlainValueTest {
    private static final List<String> TEXTS = List.of(
            "",
            "-",
            ".",
            "0",
            "-0",
            "7",
            "12.",
            ".5",
            "-.5",
            "1.25",
            "1.255",
            "999.99",
            "1000",
            "32767",
            "-32768",
            "32768",
            "2147483647",
            "-2147483648",
            "2147483648",
            "999999999999999999",
            "-9223372036854775808",
            "2024-02-29",
            "2023-02-29",
            "0001-01-01",
            "0000-01-01",
            "9999-12-31",
            "1969-12-31 23:59:59",
            "2024-06-30 23:59:60",
            "2024-06-30 24:00:00",
            "abc",
            "abcd",
            "ab  ",
            "\u00e4");

    /** A surrounding space keeps the text of numbers and dates from the plain parsers. */
    @Test
    void encodesWhatTheFullParserReturns() {
        SplittableRandom random = new SplittableRandom(Sweep.seed());
        List<String> texts = new ArrayList<>(TEXTS);
        for (int i = 0; i < 3000; i++) {
            StringBuilder text = new StringBuilder(TEXTS.get(random.nextInt(1, TEXTS.size())));
            text.setCharAt(random.nextInt(text.length()), "0123456789.-+ :/e".charAt(random.nextInt(17)));
            texts.add(text.toString());
        }
        for (SqlType type : List.of(
                SqlType.SMALLINT,
                SqlType.INTEGER,
                SqlType.BIGINT,
                SqlType.decimal(5, 2),
                SqlType.decimal(18, 0),
                SqlType.decimal(4, 4),
                SqlType.DATE,
                SqlType.TIMESTAMP,
                SqlType.TEXT,
                SqlType.varchar(3))) {
            RowLayout layout = new RowLayout(List.of(type));
            PlainValue plain = new PlainValue(type);
            int accepted = 0;
            for (String text : texts) {
                if (plain.parse("1" + text + "1", 1, 1 + text.length())) {
                    accepted++;
                    Object expected = type.parse(type.width() > 0 ? " " + text + " " : text, ZoneId.of("Asia/Tokyo"));
                    assertArrayEquals(
                            layout.encode(new Object[] {expected}),
                            layout.encode(new Object[] {plain}),
                            type + " " + text);
                }
            }
            assertTrue(accepted > 0, type.toString());
        }
    }

    @Test
    void leavesTypesWithOtherRulesToTheFullParser() {
        for (SqlType type : List.of(
                SqlType.OID, SqlType.NUMERIC, SqlType.TIMESTAMP_TZ, SqlType.TIME, SqlType.JSON, SqlType.BYTE_CHAR)) {
            PlainValue plain = new PlainValue(type);
            assertEquals(
                    List.of(),
                    TEXTS.stream()
                            .filter(text -> plain.parse(text, 0, text.length()))
                            .toList(),
                    type.toString());
        }
    }
}
