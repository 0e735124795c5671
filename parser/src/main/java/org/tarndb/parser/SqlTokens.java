package org.tarndb.parser;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/**
 * The tokens of a text without white space and comments, produced on demand. {@link StatementShape} can inspect them before {@link SqlParser} consumes
 * them, so the text is tokenized only once. Each of the two may read an instance once, in that order. Not thread-safe.
 */
public final class SqlTokens {
    private static final int EXPECTED_TOKENS = 100;

    private final String text;
    private final TarnLexer lexer;
    private final List<Token> tokens;

    public SqlTokens(String text) {
        this.text = text;
        this.lexer = Tokenizer.lexer(text);
        this.tokens = new ArrayList<>(Math.min(text.length() / 2, EXPECTED_TOKENS));
    }

    public String text() {
        return text;
    }

    /** Returns the next token that has not been inspected, and adds it to {@link #inspected}. */
    Token inspect() {
        Token token = lexer.nextVisibleToken();
        tokens.add(token);
        return token;
    }

    List<Token> inspected() {
        return tokens;
    }
}
