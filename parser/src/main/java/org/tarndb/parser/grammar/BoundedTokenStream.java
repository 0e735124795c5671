package org.tarndb.parser.grammar;

import java.util.List;
import org.antlr.v4.runtime.BufferedTokenStream;
import org.antlr.v4.runtime.ListTokenSource;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.WritableToken;
import org.tarndb.parser.grammar.NestingLimitedParser.NestingException;

/** A token stream that keeps parsing time linear, by limiting how often prediction can reread the input. */
public final class BoundedTokenStream extends BufferedTokenStream {
    private static final int READS_PER_TOKEN = 32;

    private final Runnable poll;
    private long remainingReads;

    /** Creates a stream of visible tokens, the last of which is EOF. It calls {@code poll} before each read. */
    public BoundedTokenStream(List<Token> tokens, Runnable poll) {
        super(new ListTokenSource(tokens));
        for (int i = 0; i < tokens.size(); i++) {
            ((WritableToken) tokens.get(i)).setTokenIndex(i);
        }
        this.tokens = tokens;
        this.fetchedEOF = true;
        this.p = 0;
        this.poll = poll;
        this.remainingReads = (long) READS_PER_TOKEN * tokens.size();
    }

    @Override
    public Token LT(int offset) {
        return offset == 1 ? tokens.get(p) : super.LT(offset);
    }

    @Override
    public void consume() {
        poll.run();
        if (--remainingReads < 0) {
            throw new NestingException(LT(1));
        }
        super.consume();
    }
}
