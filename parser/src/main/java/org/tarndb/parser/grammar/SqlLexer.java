package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.IntStream;
import org.antlr.v4.runtime.Lexer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.ATNSimulator;
import org.antlr.v4.runtime.dfa.DFAState;
import org.jspecify.annotations.Nullable;

/** The base class of the generated lexer. It scans the tokens that regular rules cannot describe. */
public abstract class SqlLexer extends Lexer {

    private static final String STANDARD_OPERATOR_CHARACTERS = "+-*/<>=";
    private static final String OTHER_OPERATOR_CHARACTERS = "~!@#%^&|";
    private static final int MAX_OPERATOR_LENGTH = 63;

    private byte @Nullable [] latin1;

    // The position at which nextVisibleToken continues.
    private int offset;
    private int line = 1;
    private int column;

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

    /** Provides the input as one byte for each character, which makes {@link #nextVisibleToken} faster. */
    public void setLatin1(byte[] input) {
        latin1 = input;
    }

    /** Returns the next token that is not white space or a comment. The lexer must not be read in any other way. */
    public Token nextVisibleToken() {
        while (true) {
            Token token = latin1 == null ? null : nextKnownToken(latin1);
            if (token != null) {
                return token;
            }
            _input.seek(offset);
            setLine(line);
            setCharPositionInLine(column);
            token = nextToken();
            offset = _input.index();
            line = getLine();
            column = getCharPositionInLine();
            if (token.getChannel() == Token.DEFAULT_CHANNEL) {
                return token;
            }
        }
    }

    /**
     * Skips white space and scans a token without ANTLR's loop, which makes ten calls for each character. Returns null
     * if the DFA lacks a transition or the token needs an action.
     */
    private @Nullable Token nextKnownToken(byte[] text) {
        Token token = null;
        while (token == null && offset < text.length) {
            if (text[offset] == ' ') {
                offset++;
                column++;
                continue;
            }
            int end = Keywords.endOfWord(text, offset);
            // The DFA handles a word that prefixes a literal or continues outside ASCII.
            if (end > offset && (end == text.length || (text[end] >= 0 && text[end] != '\'' && text[end] != '&'))) {
                token = new KnownToken(this, Keywords.type(text, offset, end), end);
                column += end - offset;
                offset = end;
                return token;
            }
            int type = Token.INVALID_TYPE;
            DFAState state = _interp.decisionToDFA[DEFAULT_MODE].s0;
            for (int i = offset; i < text.length && state != ATNSimulator.ERROR && !isDelimiter(type); ) {
                state = state == null || state.edges == null || text[i] < 0 ? null : state.edges[text[i++]];
                if (state == null) {
                    return null;
                }
                if (state.isAcceptState) {
                    type = state.lexerActionExecutor == null || state.prediction == TarnLexer.WHITESPACE
                            ? state.prediction
                            : Token.INVALID_TYPE;
                    end = i;
                }
            }
            if (type == Token.INVALID_TYPE
                    || type == TarnLexer.IDENTIFIER
                    || (isOperator(type) && end < text.length && mayExtendOperator(text, end))) {
                return null;
            }
            token = type == TarnLexer.WHITESPACE ? null : new KnownToken(this, type, end);
            for (; offset < end; offset++) {
                line += text[offset] == '\n' ? 1 : 0;
                column = text[offset] == '\n' ? 0 : column + 1;
            }
        }
        return token != null ? token : new KnownToken(this, Token.EOF, offset);
    }

    /** Returns whether a token type is a bracket or a comma, which never starts a longer token. */
    private static boolean isDelimiter(int type) {
        return type >= TarnLexer.LPAREN && type <= TarnLexer.COMMA;
    }

    private static final class KnownToken extends CommonToken {
        private static final long serialVersionUID = 1L;

        KnownToken(SqlLexer lexer, int type, int end) {
            super(type);
            this.source = lexer._tokenFactorySourcePair;
            this.start = lexer.offset;
            this.stop = end - 1;
            this.line = lexer.line;
            this.charPositionInLine = lexer.column;
        }
    }

    /** Returns whether a token type is an operator. The grammar declares the operators consecutively. */
    private static boolean isOperator(int type) {
        return type >= TarnLexer.EQUAL && type <= TarnLexer.OTHER_OPERATOR;
    }

    private static boolean mayExtendOperator(byte[] text, int end) {
        int next = text[end];
        return next != ' '
                && ((next == '?' && end + 1 < text.length && text[end + 1] == '?')
                        || STANDARD_OPERATOR_CHARACTERS.indexOf(next) >= 0
                        || OTHER_OPERATOR_CHARACTERS.indexOf(next) >= 0);
    }

    @Override
    public Token emit() {
        if (isOperator(getType())) {
            extendOperator();
        } else if (getType() == TarnLexer.IDENTIFIER) {
            setType(Keywords.type(getText()));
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
