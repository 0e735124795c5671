package org.tarndb.parser.grammar;

import java.util.HashMap;
import java.util.Map;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.misc.ParseCancellationException;

/**
 * The base class of the generated parsers, which limits rule nesting to prevent stack overflow. It throws a {@link
 * ParseCancellationException} at the first error.
 */
public abstract class NestingLimitedParser extends Parser {

    /** The maximum rule depth. A level of parentheses enters five rules, so this allows about 240 levels. */
    static final int MAX_DEPTH = 1_200;

    private final Map<Token, Integer> markers = new HashMap<>();
    private int depth;

    protected NestingLimitedParser(TokenStream input) {
        super(input);
        setErrorHandler(new BailErrorStrategy());
        removeErrorListeners();
    }

    @Override
    public void enterRule(ParserRuleContext context, int state, int ruleIndex) {
        if (++depth > MAX_DEPTH) {
            throw new NestingException(getCurrentToken());
        }
        super.enterRule(context, state, ruleIndex);
        if (context.start.getType() == TarnLexer.QUESTION && context instanceof TarnParser.ParameterContext) {
            markers.put(context.start, markers.size());
        }
    }

    @Override
    public void exitRule() {
        depth--;
        super.exitRule();
    }

    /** Returns the index of each question mark that has been parsed as a parameter. */
    public Map<Token, Integer> markers() {
        return markers;
    }

    /** Prepares to parse the same tokens again. */
    public void rewind() {
        reset();
        setState(-1);
        markers.clear();
    }

    /** Thrown when the input is nested too deeply to parse with bounded stack and time. */
    public static final class NestingException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Token token;

        NestingException(Token token) {
            super(null, null, false, false);
            this.token = token;
        }

        /** Returns the token at which the limit was exceeded. */
        public Token token() {
            return token;
        }
    }
}
