package org.tarndb.parser;

import java.util.ArrayDeque;
import java.util.Queue;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/**
 * The tokens of a text without white space and comments, produced on demand. {@link StatementShape} can inspect them before {@link SqlParser} consumes
 * them, so the text is tokenized only once. Each of the two may read an instance once, in that order. Not thread-safe.
 */
public final class SqlTokens {
    private final String text;
    private final TarnLexer lexer;
    private final Queue<Token> inspected = new ArrayDeque<>();

    public SqlTokens(String text) {
        this.text = text;
        this.lexer = Tokenizer.lexer(text);
    }

    public String text() {
        return text;
    }

    /** Returns the next token that has not been inspected, and keeps it for {@link #consume}. */
    Token inspect() {
        Token token = lexer.nextVisibleToken();
        inspected.add(token);
        return token;
    }

    Token consume() {
        return inspected.isEmpty() ? lexer.nextVisibleToken() : inspected.remove();
    }
}
