package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.StoredText.MarkedCollation;

class StoredTextTest {
    @Test
    void findsMarksOnlyOutsideQuotes() {
        String quoted =
                "'\uD83D\uDE00/* tarn:id 1 */ ', \"it's /* tarn:id 2 */ \", $$'/* tarn:id 3 */ $$, /* other */ ";
        String sql = quoted + "s./* tarn:id 7 */ f(ROW(/* tarn:added */ NULL))";
        assertEquals(quoted + "s.f(ROW(NULL))", StoredText.withoutMarks(sql));
        assertEquals(List.of(7L), StoredText.calledIds(sql));
    }

    @Test
    void findsEachCollationOnce() {
        String use = "a COLLATE /* tarn:collation 5:icu:false:64: */ public.\"x\"\" y\"";
        assertEquals(
                Set.of(new MarkedCollation("5:icu:false:64:", "public.\"x\"\" y\"")),
                StoredText.collations(use + " < " + use));
    }

    @Test
    void findsStringsAfterAnApostropheInAName() {
        assertEquals(List.of("'a''b'"), StoredText.strings("\"it's\" > 'a''b'"));
    }
}
