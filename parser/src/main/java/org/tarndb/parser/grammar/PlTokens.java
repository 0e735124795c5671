package org.tarndb.parser.grammar;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Token;

/** A token pass that converts the tokens of SQL to those of PL/pgSQL, some of which depend on their neighbors. */
public final class PlTokens {
    private static final Map<String, Integer> KEYWORDS = new HashMap<>();

    private static final Map<String, Integer> SYMBOLS = Map.ofEntries(
            Map.entry("(", PlParser.LPAREN),
            Map.entry(")", PlParser.RPAREN),
            Map.entry("[", PlParser.LBRACKET),
            Map.entry("]", PlParser.RBRACKET),
            Map.entry(",", PlParser.COMMA),
            Map.entry(".", PlParser.DOT),
            Map.entry(";", PlParser.SEMICOLON),
            Map.entry(":=", PlParser.ASSIGN),
            Map.entry("=", PlParser.EQUAL),
            Map.entry("=>", PlParser.ARROW),
            Map.entry(":", PlParser.COLON),
            Map.entry("%", PlParser.PERCENT),
            Map.entry("#", PlParser.HASH),
            Map.entry("<<", PlParser.LABEL_START),
            Map.entry(">>", PlParser.LABEL_END));

    private static final Set<Integer> BEFORE_STATEMENT =
            Set.of(PlParser.SEMICOLON, PlParser.BEGIN, PlParser.THEN, PlParser.ELSE, PlParser.LOOP);
    private static final Set<Integer> BEFORE_DYNAMIC_QUERY = Set.of(PlParser.IN, PlParser.FOR, PlParser.QUERY);
    private static final Set<String> AFTER_TARGET = Set.of(":=", "=", "[", ".");

    static {
        for (int type = PlParser.BEGIN; type <= PlParser.VOCABULARY.getMaxTokenType(); type++) {
            KEYWORDS.put(PlParser.VOCABULARY.getSymbolicName(type), type);
        }
    }

    private PlTokens() {}

    /** Converts tokens that have no comments or whitespace and end with EOF. */
    public static List<Token> convert(List<Token> sql) {
        List<Token> tokens = new ArrayList<>();
        int previous = Token.INVALID_TYPE;
        for (int i = 0; i < sql.size() - 1; i++) {
            Token token = sql.get(i);
            Token next = sql.get(i + 1);
            // The SQL lexer gives the dots of 1..10 to the numbers.
            int start = token.getStartIndex() + (i > 0 && startsRange(sql.get(i - 1), token) ? 1 : 0);
            int stop = token.getStopIndex() - (startsRange(token, next) ? 1 : 0);
            if (start <= stop) {
                previous = type(
                        token,
                        previous,
                        i == 0 ? Token.INVALID_TYPE : sql.get(i - 1).getType(),
                        next);
                tokens.add(copy(token, previous, start, stop));
            }
            if (startsRange(token, next)) {
                previous = PlParser.DOT_DOT;
                tokens.add(copy(token, previous, stop + 1, stop + 2));
            }
        }
        tokens.add(sql.get(sql.size() - 1));
        return tokens;
    }

    private static boolean startsRange(Token token, Token next) {
        return token.getStopIndex() + 1 == next.getStartIndex()
                && token.getText().endsWith(".")
                && next.getText().startsWith(".");
    }

    private static Token copy(Token token, int type, int start, int stop) {
        CommonToken copy = new CommonToken(token);
        copy.setType(type);
        copy.setStartIndex(start);
        copy.setStopIndex(stop);
        return copy;
    }

    private static int type(Token token, int previous, int previousInSql, Token next) {
        int sqlType = token.getType();
        if (!isWord(token)) {
            return sqlType == TarnLexer.STRING
                    ? PlParser.STRING
                    : SYMBOLS.getOrDefault(token.getText(), PlParser.OTHER);
        }
        int type = previous == PlParser.DOT
                ? PlParser.WORD
                : KEYWORDS.getOrDefault(token.getText().toUpperCase(Locale.ROOT), PlParser.WORD);
        boolean startsStatement = BEFORE_STATEMENT.contains(previous);
        if (startsStatement
                && AFTER_TARGET.contains(next.getText())
                && (type == PlParser.WORD || type >= PlParser.ALIAS)) {
            return PlParser.TARGET;
        }
        boolean belongsToSql = switch (sqlType) {
            case TarnLexer.INTO -> previousInSql == TarnLexer.INSERT || previousInSql == TarnLexer.MERGE;
            case TarnLexer.EXECUTE -> !startsStatement && !BEFORE_DYNAMIC_QUERY.contains(previous);
            case TarnLexer.SELECT, TarnLexer.VALUES -> next.getType() == TarnLexer.LPAREN;
            default -> false;
        };
        return belongsToSql ? PlParser.OTHER : type;
    }

    /** Returns whether an SQL token is an identifier, a keyword or a parameter such as {@code $1}. */
    public static boolean isWord(Token token) {
        return Keywords.canBeIdentifier(token.getType())
                || Keywords.isKeyword(token.getType())
                || token.getType() == TarnLexer.NUMBERED_PARAMETER;
    }
}
