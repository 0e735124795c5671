package org.tarndb.parser.script;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.parser.ast.Position;

/** Tests script splitting, detection of incomplete input and syntax highlighting. */
class ScriptTest {

    @Test
    void ignoresSemicolonsInQuotesAndComments() {
        String script =
                "SELECT ';', \";\" /* ; /* ; */ ; */ -- ;\n; ;\n\n  UPDATE t -- first\n SET a = 'it''s;';DROP x";
        assertEquals(
                List.of("SELECT ';', \";\"", "UPDATE t -- first\n SET a = 'it''s;'", "DROP x"),
                ScriptSplitter.split(script).stream().map(ScriptStatement::text).toList());
    }

    @Test
    void mapsPositionsToScript() {
        String script = "-- \uD83D\uDC18\nSELECT '\uD83D\uDC18';\n  SELECT 2";
        ScriptStatement second = ScriptSplitter.split(script).get(1);
        assertEquals(new Position(3, 3, script.indexOf("SELECT 2")), second.start());
        assertEquals(new Position(3, 10, script.indexOf("2")), second.toScriptPosition(1, 8, 7));
        assertEquals(new Position(4, 5, second.start().offset() + 20), second.toScriptPosition(2, 5, 20));
    }

    @Test
    void keepsActionsOfRuleTogether() {
        String rule = "CREATE RULE r AS ON INSERT TO t DO (SELECT 1; SELECT 2; SELECT 3)";
        assertEquals(
                List.of(rule, "SELECT (", "END"),
                ScriptSplitter.split(rule + "; SELECT (; END").stream()
                        .map(ScriptStatement::text)
                        .toList());
    }

    @Test
    void skipsEmptyStatements() {
        assertEquals(List.of(), ScriptSplitter.split(" ;; -- a\n /* b */ ;"));
        assertEquals(List.of(), ScriptSplitter.split(""));
    }

    @Test
    void extendsUnterminatedStringToEndOfScript() {
        assertEquals(
                List.of("SELECT 1", "SELECT 'a; SELECT 2"),
                ScriptSplitter.split("SELECT 1; SELECT 'a; SELECT 2").stream()
                        .map(ScriptStatement::text)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            ignoreLeadingAndTrailingWhitespace = true,
            value = {
                "~~                    | EMPTY",
                "-- a                  | EMPTY",
                "/* a */               | EMPTY",
                "SELECT 1              | NO_SEMICOLON",
                "SELECT 1;             | COMPLETE",
                "SELECT 1; -- done     | COMPLETE",
                "SELECT 1; SELECT      | NO_SEMICOLON",
                "SELECT ';             | OPEN_STRING",
                "SELECT X'00           | OPEN_STRING",
                "SELECT 'it''          | OPEN_STRING",
                "SELECT \"a;           | OPEN_IDENTIFIER",
                "CREATE PROCEDURE p() BEGIN ATOMIC SELECT CASE WHEN a THEN t.end END; | NO_SEMICOLON",
                "CREATE PROCEDURE p() BEGIN ATOMIC SELECT 1 AS case; END; | COMPLETE",
                "SELECT begin atomic;  | COMPLETE",
                "SELECT 1; /* ;        | OPEN_COMMENT",
                "SELECT 1 /* /* */ ;   | OPEN_COMMENT",
            })
    void detectsIncompleteInput(String text, Completeness expected) {
        assertEquals(expected, Completeness.of(text));
    }

    @Test
    void classifiesTokens() {
        String text = "SELECT year, \"a\" + 1.5 /*c*/ FROM t WHERE x = ? AND 'b' <> 12z --d";
        List<Highlighter.Span> spans = Highlighter.highlight(text);
        assertEquals(
                "KEYWORD:SELECT SOFT_KEYWORD:year SYMBOL:, IDENTIFIER:\"a\" SYMBOL:+ NUMBER:1.5 COMMENT:/*c*/ KEYWORD:FROM IDENTIFIER:t"
                        + " KEYWORD:WHERE IDENTIFIER:x SYMBOL:= PARAMETER:? KEYWORD:AND STRING:'b' SYMBOL:<> ERROR:12z"
                        + " COMMENT:--d",
                spans.stream()
                        .filter(span -> span.kind() != TokenClass.WHITESPACE)
                        .map(span -> span.kind() + ":" + text.substring(span.start(), span.end()))
                        .collect(Collectors.joining(" ")));
        int end = 0;
        for (Highlighter.Span span : spans) {
            assertEquals(end, span.start());
            end = span.end();
        }
        assertEquals(text.length(), end);
    }

    @Test
    void highlightsInvalidInput() {
        String text = "\u201C \uD83D\uDC18 \u0000 'open";
        List<Highlighter.Span> spans = Highlighter.highlight(text);
        assertEquals(text.length(), spans.get(spans.size() - 1).end());
        assertEquals(TokenClass.ERROR, spans.get(0).kind());
    }
}
