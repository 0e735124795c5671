package org.tarndb.parser.script;

import java.util.List;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/**
 * The lexical state at the end of interactive input. A shell uses it to decide whether to execute or to read another
 * line.
 */
public enum Completeness {
    /** The input contains only whitespace and comments. */
    EMPTY,
    /** The last statement ends with a semicolon. */
    COMPLETE,
    /** The last statement does not end with a semicolon. */
    NO_SEMICOLON,
    /** The input ends inside a string literal. */
    OPEN_STRING,
    /** The input ends inside a quoted identifier. */
    OPEN_IDENTIFIER,
    /** The input ends inside a block comment. */
    OPEN_COMMENT;

    /** Returns the state at the end of the input. */
    public static Completeness of(String text) {
        List<Token> visible = Tokenizer.tokens(text).getTokens().stream()
                .filter(token -> token.getChannel() == Token.DEFAULT_CHANNEL && token.getType() != Token.EOF)
                .toList();
        if (visible.isEmpty()) {
            return EMPTY;
        }
        ScriptSplitter.Terminators terminators = new ScriptSplitter.Terminators();
        boolean terminated = false;
        for (Token token : visible) {
            terminated = terminators.test(token);
        }
        return switch (visible.get(visible.size() - 1).getType()) {
            case TarnLexer.SEMICOLON -> terminated ? COMPLETE : NO_SEMICOLON;
            case TarnLexer.UNCLOSED_STRING -> OPEN_STRING;
            case TarnLexer.UNCLOSED_IDENTIFIER -> OPEN_IDENTIFIER;
            case TarnLexer.UNCLOSED_COMMENT -> OPEN_COMMENT;
            default -> NO_SEMICOLON;
        };
    }
}
