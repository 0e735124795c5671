package org.tarndb.parser.grammar;

import java.util.HashMap;
import java.util.Map;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;

/** The base class of the generated parser, which limits rule nesting to prevent stack overflow. */
public abstract class NestingLimitedParser extends LazyLoadingParser<CompactContext> {

    /** The maximum rule depth. A level of parentheses enters five rules, so this allows about 240 levels. */
    static final int MAX_DEPTH = 1_200;

    private int depth;
    private final Map<Token, Integer> markers = new HashMap<>();

    protected NestingLimitedParser(TokenStream input) {
        super(input);
    }

    @Override
    public void enterRule(ParserRuleContext context, int state, int ruleIndex) {
        if (depth == 0) {
            markers.clear();
        }
        if (++depth > MAX_DEPTH) {
            throw new NestingException(getCurrentToken());
        }
        if (context instanceof TarnParser.ParameterContext && getCurrentToken().getType() == TarnLexer.QUESTION) {
            markers.put(getCurrentToken(), markers.size());
        }
        super.enterRule(context, state, ruleIndex);
    }

    /** Returns the index of each question mark that has been parsed as a parameter. */
    public Map<Token, Integer> markers() {
        return markers;
    }

    @Override
    public void exitRule() {
        depth--;
        super.exitRule();
    }

    @Override
    public void reset() {
        depth = 0;

        super.reset();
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
