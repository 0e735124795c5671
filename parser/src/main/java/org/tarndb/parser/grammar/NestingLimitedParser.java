package org.tarndb.parser.grammar;

import java.util.HashMap;
import java.util.Map;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.InputMismatchException;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.tree.TerminalNodeImpl;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the generated parsers, which limits rule nesting to prevent stack overflow. It always builds a
 * tree, and throws a {@link RecognitionException} at the first error.
 *
 * <p>ANTLR's steps for parse listeners and error recovery would run for every rule and token, so this class omits them.
 * The build's {@code ParserTrimmer} removes them from the generated code, which then uses the members declared here.
 */
public abstract class NestingLimitedParser extends Parser {

    /** The maximum rule depth. A level of parentheses enters five rules, so this allows about 240 levels. */
    static final int MAX_DEPTH = 1_200;

    private final BoundedTokenStream tokens;
    private final Map<Token, Integer> markers = new HashMap<>();
    private Token next;
    private @Nullable Token consumed;
    private int depth;

    /** The type of the next token. */
    int nextType;

    protected NestingLimitedParser(TokenStream input) {
        super(input);
        this.tokens = (BoundedTokenStream) input;
        this.next = tokens.get(0);
        this.nextType = next.getType();
        setErrorHandler(new BailErrorStrategy() {
            @Override
            public void recover(Parser parser, RecognitionException error) {
                throw error;
            }

            @Override
            public Token recoverInline(Parser parser) {
                throw new InputMismatchException(parser);
            }
        });
        removeErrorListeners();
    }

    /** Returns the digit for a token type in a table whose first character stands for EOF, or 0 beyond its end. */
    static int lookUp(String table, int tokenType) {
        return tokenType + 1 < table.length() ? table.charAt(tokenType + 1) - '0' : 0;
    }

    /** Returns the number of the alternative to take. */
    final int predict(int decision) {
        return _interp.adaptivePredict(tokens, decision, _ctx);
    }

    @Override
    public void enterRule(ParserRuleContext context, int state, int ruleIndex) {
        enter(context, ruleIndex);
    }

    /** Enters a rule. With a more specific parameter type, the bytecode verifier would load the class of every rule. */
    final void enter(Object rule, int ruleIndex) {
        CompactContext context = (CompactContext) rule;
        context.ruleIndex = ruleIndex;
        if (++depth > MAX_DEPTH) {
            throw new NestingException(next);
        }
        if (nextType == TarnLexer.QUESTION && context instanceof TarnParser.ParameterContext) {
            markers.put(next, markers.size());
        }
        context.start = next;
        if (_ctx != null) {
            _ctx.addAnyChild(context);
        }
        _ctx = context;
    }

    /** Replaces the context of the current rule with that of a labeled alternative, and returns the latter. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // As in enter, the caller must cast.
    final <T> T enterAlternative(Object context) {
        enterOuterAlt((ParserRuleContext) context, 0);
        return (T) context;
    }

    @Override
    public Token match(int type) {
        if (nextType != type) {
            throw new InputMismatchException(this);
        }
        return consume();
    }

    @Override
    public Token consume() {
        Token token = next;
        if (nextType != Token.EOF) {
            next = tokens.advance();
            nextType = next.getType();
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
        _ctx = (ParserRuleContext) _ctx.parent;
    }

    @Override
    public void reset() {
        super.reset();
        // The constructor of Parser calls this method before the fields are assigned.
        if (tokens != null) {
            setState(-1);
            markers.clear();
            next = tokens.get(0);
            nextType = next.getType();
            consumed = null;
            depth = 0;
        }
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
