package org.tarndb.parser.grammar;

import java.util.List;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ListTokenSource;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.grammar.NestingLimitedParser.NestingException;

/** A token stream that keeps parsing time linear, by limiting how often prediction can reread the input. */
public final class BoundedTokenStream extends CommonTokenStream {
    private static final int READS_PER_TOKEN = 32;

    private final Runnable poll;
    private long remainingReads;

    /** Creates a stream that calls {@code poll} before each read. */
    public BoundedTokenStream(List<Token> tokens, Runnable poll) {
        super(new ListTokenSource(tokens));
        this.poll = poll;
        this.remainingReads = (long) READS_PER_TOKEN * tokens.size();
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
