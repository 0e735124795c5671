package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.IntStream;
import org.antlr.v4.runtime.Lexer;
import org.antlr.v4.runtime.Token;

/** The base class of the generated lexer. It scans the tokens that regular rules cannot describe. */
public abstract class SqlLexer extends Lexer {

    private static final String STANDARD_OPERATOR_CHARACTERS = "+-*/<>=";
    private static final String OTHER_OPERATOR_CHARACTERS = "~!@#%^&|";
    private static final int MAX_OPERATOR_LENGTH = 63;

    protected SqlLexer(CharStream input) {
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

    /** Consumes the rest of a dollar-quoted string after its opening tag. */
    protected void consumeDollarString() {
        int[] tag = getText().codePoints().toArray();
        while (_input.LA(1) != '$' || !skipIfNext(tag)) {
            if (_input.LA(1) == IntStream.EOF) {
                setType(TarnLexer.UNCLOSED_STRING);
                return;
            }
            advance(1);
        }
        setType(TarnLexer.STRING);
    }

    /** Returns the next token that is not white space or a comment. */
    public Token nextVisibleToken() {
        Token token = nextToken();
        while (token.getChannel() != Token.DEFAULT_CHANNEL) {
            token = nextToken();
        }
        return token;
    }

    /** Returns whether a token type is an operator. The grammar declares the operators consecutively. */
    private static boolean isOperator(int type) {
        return type >= TarnLexer.EQUAL && type <= TarnLexer.OTHER_OPERATOR;
    }

    @Override
    public Token emit() {
        if (isOperator(getType())) {
            extendOperator();
        } else if (getType() == TarnLexer.IDENTIFIER) {
            String word = getText();
            setText(word); // Otherwise the token would decode its text again for each reader.
            setType(Keywords.type(word));
        }
        return super.emit();
    }

    /**
     * Applies PostgreSQL's rule for operator names. A name ends before a comment, and can end with a sign only if it
     * contains a non-standard character, so {@code a<-1} is a comparison. A question mark must be doubled,
     * except in {@code @?}.
     */
    private void extendOperator() {
        boolean standard = STANDARD_OPERATOR_CHARACTERS.indexOf(_input.LA(_tokenStartCharIndex - _input.index())) >= 0;
        int length = 0;
        for (int i = 0; i < MAX_OPERATOR_LENGTH && !matches(i, '-', '-') && !matches(i, '/', '*'); i++) {
            int next = _input.LA(i + 1);
            if (matches(i, '?', '?')) {
                standard = false;
                i++;
            } else if (OTHER_OPERATOR_CHARACTERS.indexOf(next) >= 0) {
                standard = false;
            } else if (STANDARD_OPERATOR_CHARACTERS.indexOf(next) < 0) {
                break;
            }
            if (!standard || (next != '+' && next != '-')) {
                length = i + 1;
            }
        }
        if (length > 0) {
            advance(length);
            setType(TarnLexer.OTHER_OPERATOR);
        }
    }

    private boolean skipIfNext(int... codePoints) {
        boolean found = matches(codePoints);
        advance(found ? codePoints.length : 0);
        return found;
    }

    private boolean matches(int offset, int first, int second) {
        return _input.LA(offset + 1) == first && _input.LA(offset + 2) == second;
    }

    private boolean matches(int[] codePoints) {
        for (int i = 0; i < codePoints.length; i++) {
            if (_input.LA(i + 1) != codePoints[i]) {
                return false;
            }
        }
        return true;
    }

    private void advance(int count) {
        for (int i = 0; i < count; i++) {
            getInterpreter().consume(_input);
        }
    }
}
