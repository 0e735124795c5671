package org.tarndb.parser.grammar;

import java.util.List;
import org.antlr.v4.runtime.RuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenSource;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.grammar.NestingLimitedParser.NestingException;

/** A stream over a list of tokens that keeps parsing time linear, by limiting how often prediction can reread them. */
public final class BoundedTokenStream implements TokenStream {
    private static final int READS_PER_TOKEN = 32;

    private final Token[] tokens;
    private final Runnable poll;
    private long remainingReads;
    private int index;

    /** Creates a stream of visible tokens, the last of which is EOF. It calls {@code poll} every few reads. */
    public BoundedTokenStream(List<Token> tokens, Runnable poll) {
        this.tokens = tokens.toArray(new Token[0]);
        this.poll = poll;
        this.remainingReads = (long) READS_PER_TOKEN * tokens.size();
    }

    @Override
    public void consume() {
        if (remainingReads % READS_PER_TOKEN == 0) {
            poll.run();
        }
        if (--remainingReads < 0) {
            throw new NestingException(get(index));
        }
        index++;
    }

    @Override
    public Token get(int position) {
        return tokens[position < tokens.length ? position : tokens.length - 1];
    }

    @Override
    public @Nullable Token LT(int offset) {
        return offset > 0 ? get(index + offset - 1) : index + offset >= 0 ? get(index + offset) : null;
    }

    @Override
    public int LA(int offset) {
        return offset > 0
                ? get(index + offset - 1).getType()
                : index + offset >= 0 ? get(index + offset).getType() : Token.INVALID_TYPE;
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public void seek(int position) {
        index = position;
    }

    @Override
    public int mark() {
        return 0;
    }

    @Override
    public void release(int marker) {}

    @Override
    public int size() {
        return tokens.length;
    }

    @Override
    public TokenSource getTokenSource() {
        return get(0).getTokenSource();
    }

    @Override
    public String getSourceName() {
        return UNKNOWN_SOURCE_NAME;
    }

    @Override
    public String getText() {
        return getText(Interval.of(0, size() - 1));
    }

    @Override
    public String getText(RuleContext context) {
        return getText(context.getSourceInterval());
    }

    @Override
    public String getText(Token start, Token stop) {
        return getText(Interval.of(start.getTokenIndex(), stop.getTokenIndex()));
    }

    @Override
    public String getText(Interval interval) {
        StringBuilder text = new StringBuilder();
        for (int i = Math.max(0, interval.a); i <= interval.b && i < size() - 1; i++) {
            text.append(get(i).getText());
        }
        return text.toString();
    }
}
