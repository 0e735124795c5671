package org.tarndb.parser.grammar;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.misc.Interval;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StringCharStreamTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "a", "SELECT 'éÿ'\n"})
    void matchesAntlrStream(String text) {
        CharStream expected = CharStreams.fromString(text);
        CharStream actual = new StringCharStream(text);
        assertEquals(expected.toString(), actual.toString());
        for (int start = 0; start <= text.length() + 1; start++) {
            expected.seek(Math.min(start, text.length()));
            actual.seek(expected.index());
            for (int offset : new int[] {-3, -1, 1, 2, 30}) {
                assertEquals(expected.LA(offset), actual.LA(offset));
                Interval interval = Interval.of(start, start + Math.max(-1, offset));
                assertEquals(expected.getText(interval), actual.getText(interval));
            }
        }
    }
}
