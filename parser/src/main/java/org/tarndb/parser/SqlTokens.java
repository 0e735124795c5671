package org.tarndb.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.WritableToken;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.build.SourceText;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/**
 * The tokens of a text without white space and comments. Any keyword after a dot is an identifier.
 * {@link StatementShape} can inspect the tokens before {@link SqlParser} consumes them. Not thread-safe.
 */
public final class SqlTokens {

    /** Bounds the memory of the parse tree, which takes up to 900 bytes per token. */
    private static final int MAX_TOKENS =
            (int) Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 2048);

    private static final int EXPECTED_TOKENS = 100;

    private final String text;
    private final SourceText source;
    private final List<Token> tokens;
    private @Nullable ParseException error;

    // These flags spare most statements further passes over their tokens.

    boolean hasLiterals;
    boolean hasParameters;
    boolean hasParentheses;

    /** Tokenizes a text. The parser reports any errors. */
    public SqlTokens(String text) {
        this.text = text;
        this.source = new SourceText(text);
        this.tokens = new ArrayList<>(Math.min(text.length() / 2, EXPECTED_TOKENS));
        this.error = invalidCharacter(text);
        TarnLexer lexer = Tokenizer.lexer(text);
        for (int i = 0, type = Token.INVALID_TYPE; type != Token.EOF && i <= MAX_TOKENS; i++) {
            type = add(lexer.nextVisibleToken(), type);
        }
        if (tokens.size() > MAX_TOKENS) {
            error = ParseException.tooComplex(source.position(tokens.get(MAX_TOKENS)));
        }
    }

    /** Returns the error for U+0000 or an unpaired surrogate, which no name, value or definition can hold, or null. */
    private static @Nullable ParseException invalidCharacter(String text) {
        int offset = 0;
        while (offset < text.length()) {
            int c = text.codePointAt(offset);
            if (c == 0 || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
                String before = text.substring(0, offset);
                int line = 1 + (int) before.chars().filter(next -> next == '\n').count();
                int column = 1 + before.codePointCount(before.lastIndexOf('\n') + 1, offset);
                return ParseException.of(
                        "22021",
                        new Position(line, column, offset),
                        String.format(Locale.ROOT, "invalid byte sequence for encoding \"UTF8\": U+%04X", c));
            }
            offset += Character.charCount(c);
        }
        return null;
    }

    /** Adds a token and returns its type. */
    private int add(Token token, int previous) {
        int type = token.getType();
        switch (type) {
            case TarnLexer.IDENTIFIER, TarnLexer.DOT, TarnLexer.COMMA -> {}
            case TarnLexer.STRING, TarnLexer.EXACT_NUMBER -> hasLiterals = true;
            case TarnLexer.QUESTION, TarnLexer.NUMBERED_PARAMETER -> hasParameters = true;
            case TarnLexer.LPAREN -> hasParentheses = true;
            default -> {
                if (previous == TarnLexer.DOT && Keywords.isKeyword(type)) {
                    ((WritableToken) token).setType(TarnLexer.IDENTIFIER);
                } else if (error == null) {
                    error = SyntaxErrors.ofToken(source, token);
                }
            }
        }
        ((WritableToken) token).setTokenIndex(tokens.size());
        tokens.add(token);
        return type;
    }

    public String text() {
        return text;
    }

    /** Returns the tokens, which end with EOF. Throws if the text {@linkplain #isValid is not valid}. */
    List<Token> list() {
        if (error != null) {
            throw error;
        }
        return tokens;
    }

    boolean contains(int tokenType) {
        return tokens.stream().anyMatch(token -> token.getType() == tokenType);
    }

    /** Returns false if a token is malformed, or if there are too many. */
    boolean isValid() {
        return error == null;
    }

    SourceText source() {
        return source;
    }
}
