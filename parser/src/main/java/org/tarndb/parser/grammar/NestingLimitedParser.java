package org.tarndb.parser.grammar;

import java.util.HashMap;
import java.util.Map;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.tree.TerminalNodeImpl;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the generated parsers, which limits rule nesting to prevent stack overflow. It always builds a
 * tree, and omits ANTLR's steps for parse listeners and error recovery, which would run for every rule and token.
 */
public abstract class NestingLimitedParser extends LazyLoadingParser<CompactContext> {

    /** The maximum rule depth. A level of parentheses enters five rules, so this allows about 240 levels. */
    static final int MAX_DEPTH = 1_200;

    private final BoundedTokenStream tokens;
    private @Nullable Token consumed;
    private int depth;
    private final Map<Token, Integer> markers = new HashMap<>();

    protected NestingLimitedParser(TokenStream input) {
        super(input);
        this.tokens = (BoundedTokenStream) input;
    }

    @Override
    public void enterRule(ParserRuleContext context, int state, int ruleIndex) {
        if (depth == 0) {
            markers.clear();
        }
        if (++depth > MAX_DEPTH) {
            throw new NestingException(getCurrentToken());
        }
        if (context instanceof TarnParser.ParameterContext && tokens.LA(1) == TarnLexer.QUESTION) {
            markers.put(getCurrentToken(), markers.size());
        }
        setState(state);
        context.start = tokens.current();
        if (context.parent instanceof ParserRuleContext parent) {
            parent.addAnyChild(context);
        }
        _ctx = context;
    }

    @Override
    public Token match(int type) {
        return type != Token.EOF && tokens.LA(1) == type ? consume() : super.match(type);
    }

    @Override
    public Token consume() {
        Token token = tokens.current();
        if (tokens.LA(1) != Token.EOF) {
            tokens.consume();
        }
        TerminalNodeImpl node = new TerminalNodeImpl(token);
        node.parent = _ctx;
        _ctx.addAnyChild(node);
        consumed = token;
        return token;
    }

    /** Returns the index of each question mark that has been parsed as a parameter. */
    public Map<Token, Integer> markers() {
        return markers;
    }

    @Override
    public void exitRule() {
        depth--;
        _ctx.stop = consumed;
        setState(_ctx.invokingState);
        _ctx = (ParserRuleContext) _ctx.parent;
    }

    @Override
    public void reset() {
        depth = 0;

        consumed = null;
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
