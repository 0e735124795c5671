package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.parser.error.ParseException;

/** Tests the position, message, detail and hint of syntax errors. */
class SyntaxErrorTest {

    private static final SqlParser PARSER = new SqlParser();

    /**
     * Reads the cases in {@code errors.txt}. Each block has the SQL, the position and message, and an optional detail
     * and hint.
     */
    static Stream<String> errors() throws IOException {
        try (InputStream in = SyntaxErrorTest.class.getResourceAsStream("errors.txt")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.strip().split("\n\n"));
        }
    }

    @ParameterizedTest
    @MethodSource("errors")
    void reportsExpectedError(String block) {
        String sql = block.lines().findFirst().orElseThrow();
        ParseException error = assertThrows(ParseException.class, () -> PARSER.parse(sql));
        String detail = error.detail() == null ? "" : "\ndetail: " + error.detail();
        String hint = error.hint() == null ? "" : "\nhint: " + error.hint();
        assertEquals(
                block, sql + "\n" + error.line() + ":" + error.column() + " " + error.primaryMessage() + detail + hint);
        assertEquals(error.column() - 1, error.offset());
        assertEquals(block.endsWith("is not supported") ? "0A000" : "42601", error.sqlState());
    }

    @Test
    void reportsPositionInMultilineStatement() {
        ParseException error = assertThrows(ParseException.class, () -> PARSER.parse("SELECT *\nFORM t"));
        assertEquals("syntax error at or near \"FORM\" (line 2, column 1)", error.getMessage());
        assertEquals("Expected \",\", FROM, WHERE, GROUP or ORDER.", error.detail());
        assertEquals("Did you mean FROM?", error.hint());
        assertEquals(9, error.offset());
    }

    @Test
    void rejectsEmptyStatement() {
        for (String sql : new String[] {"", " \n", ";", "/* nothing */"}) {
            ParseException error = assertThrows(ParseException.class, () -> PARSER.parse(sql));
            assertEquals("statement is empty", error.primaryMessage());
        }
    }

    @Test
    void countsSurrogatePairsInOffset() {
        String sql = "SELECT '\uD83D\uDC18', FROM t";
        ParseException error = assertThrows(ParseException.class, () -> PARSER.parse(sql));
        assertEquals(sql.indexOf("FROM"), error.offset());
    }

    @Test
    void truncatesLongToken() {
        ParseException error = assertThrows(
                ParseException.class, () -> PARSER.parse("SELECT a FROM t WHERE 1 '" + "x".repeat(1_000) + "'"));
        assertEquals("syntax error at or near \"'" + "x".repeat(39) + "...\"", error.primaryMessage());
        assertEquals("Expected AND, GROUP, ORDER, EXCEPT or FETCH.", error.detail());
        assertNull(error.hint());
    }

    @Test
    void rejectsIncompleteExpression() {
        ParseException error = assertThrows(ParseException.class, () -> PARSER.parseExpression("a +"));
        assertEquals("syntax error at end of input", error.primaryMessage());
        assertEquals("Expected an expression.", error.detail());
        assertEquals(4, error.column());
    }
}
