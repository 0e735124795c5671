package org.tarndb.parser;

import java.util.List;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.build.SourceText;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser;

/** Factory for the lexical and syntax errors of one statement. */
final class SyntaxErrors {

    /** The maximum number of characters of a token to quote in a message. */
    private static final int MAX_QUOTED_LENGTH = 40;

    private final SourceText source;
    private final List<Token> tokens;

    /**
     * Creates an error factory for one statement.
     *
     * @param tokens the tokens without comments and whitespace, ending with EOF
     */
    SyntaxErrors(SourceText source, List<Token> tokens) {
        this.source = source;
        this.tokens = tokens;
    }

    /** Returns the error for a token that the lexer has rejected, or null for any other. */
    static @Nullable ParseException ofToken(SourceText source, Token token) {
        return switch (token.getType()) {
            case TarnLexer.UNCLOSED_STRING ->
                source.error(
                        token,
                        "unterminated quoted string",
                        "To include a quote in a string, double it, as in 'it''s'.");
            case TarnLexer.UNCLOSED_IDENTIFIER -> source.error(token, "unterminated quoted identifier", null);
            case TarnLexer.UNCLOSED_COMMENT ->
                source.error(token, "unterminated /* comment", "Comments nest, so each /* needs its own */.");
            case TarnLexer.MALFORMED_NUMBER ->
                source.error(
                        token,
                        "trailing junk after numeric literal " + describeLocation(token),
                        "An identifier that starts with a digit must be double-quoted.");
            case TarnLexer.UNKNOWN_CHARACTER ->
                source.error(
                        token, "syntax error " + describeLocation(token), SyntaxHints.forCharacter(token.getText()));
            default -> null;
        };
    }

    /** Locates and describes the error after the grammar has rejected the tokens. */
    ParseException explain(int startRule, Token rejected) {
        if (tokens.stream().allMatch(SyntaxErrors::isTerminator)) {
            return source.error(tokens.get(0), "statement is empty", null);
        }
        List<Integer> types = tokens.stream().map(Token::getType).toList();
        ViablePrefix prefix = new ViablePrefix(TarnParser._ATN, startRule, types);
        int index = prefix.isComplete() ? Math.min(prefix.index(), tokens.size() - 1) : rejected.getTokenIndex();
        Token errorToken = tokens.get(index);
        String feature = UnsupportedFeatures.find(tokens, index);
        if (feature != null) {
            return ParseException.unsupported(source.position(errorToken), feature);
        }
        if (!prefix.isComplete()) {
            return source.error(errorToken, "syntax error " + describeLocation(errorToken), null);
        }
        SyntaxHints hints = new SyntaxHints(source, tokens, prefix);
        if (hints.isSecondStatement()) {
            return source.error(
                    errorToken, "cannot execute multiple statements at once", "Execute each statement separately.");
        }
        String expected = ExpectedTokens.describe(prefix.expected());
        return new ParseException(
                source.position(errorToken),
                "syntax error " + describeLocation(errorToken),
                "Expected " + expected + ".",
                hints.suggest());
    }

    private static boolean isTerminator(Token token) {
        return token.getType() == Token.EOF || token.getType() == TarnLexer.SEMICOLON;
    }

    static String describeLocation(Token token) {
        if (token.getType() == Token.EOF) {
            return "at end of input";
        }
        String text = token.getText();
        String excerpt = text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text;
        return "at or near \"" + excerpt + "\"";
    }
}
