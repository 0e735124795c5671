package org.tarndb.planner.api;

import java.util.BitSet;
import org.tarndb.parser.script.Highlighter;

/** The positions at which the tokens of a SQL text end. White space and comments count as tokens. */
public final class TokenBoundaries {
    private final BitSet ends = new BitSet();

    /** Tokenizes a text, which need not be valid. */
    public TokenBoundaries(String sql) {
        Highlighter.scan(sql).forEach(token -> ends.set(token.end()));
    }

    /** Returns the index after the token that contains the character at {@code index}. */
    public int endOfToken(int index) {
        return ends.nextSetBit(index + 1);
    }
}
