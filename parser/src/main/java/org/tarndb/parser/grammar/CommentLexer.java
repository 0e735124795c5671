package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.IntStream;
import org.antlr.v4.runtime.Lexer;
import org.antlr.v4.runtime.Token;

/**
 * The base class of the generated lexer, which scans nested block comments. A grammar rule cannot detect an
 * unterminated nested comment, because its longest match would also consume terminated ones.
 */
public abstract class CommentLexer extends Lexer {

    protected CommentLexer(CharStream input) {
        super(input);
    }

    /**
     * Consumes the rest of a comment after its opening delimiter. An unterminated comment becomes an UNCLOSED_COMMENT
     * token.
     */
    protected void consumeBlockComment() {
        int depth = 1;
        while (depth > 0) {
            if (_input.LA(1) == IntStream.EOF) {
                setType(TarnLexer.UNCLOSED_COMMENT);
                return;
            }
            if (skipIfNext('*', '/')) {
                depth--;
            } else if (skipIfNext('/', '*')) {
                depth++;
            } else {
                getInterpreter().consume(_input);
            }
        }
        setChannel(Token.HIDDEN_CHANNEL);
    }

    private boolean skipIfNext(char first, char second) {
        if (_input.LA(1) != first || _input.LA(2) != second) {
            return false;
        }
        getInterpreter().consume(_input);
        getInterpreter().consume(_input);
        return true;
    }
}
