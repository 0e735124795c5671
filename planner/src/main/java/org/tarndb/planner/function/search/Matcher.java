package org.tarndb.planner.function.search;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsVector;

/** The evaluation of queries against a document or a part of one. Subclasses look up the lexemes. */
public abstract class Matcher {
    /**
     * The places at which a part of a phrase matches.
     *
     * @param ends the last position of each match, in ascending order
     * @param width the distance from the first position of a match to the last
     * @param negated whether the part matches everywhere except at {@code ends}
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    record Spans(int[] ends, int width, boolean negated) {
        static final Spans NONE = new Spans(new int[0], 0, false);

        boolean isEmpty() {
            return ends.length == 0 && !negated;
        }

        Spans negate() {
            return new Spans(ends, width, !negated);
        }
    }

    /** Implements {@code @@}. */
    public static boolean matches(TsVector vector, TsQuery query, Runnable poll) {
        return new VectorMatcher(vector, poll).matches(query);
    }

    abstract boolean contains(TsQuery lexeme);

    /** Returns the distinct positions of a lexeme in ascending order, or null if they have been stripped. */
    abstract int @Nullable [] positions(TsQuery lexeme);

    final boolean matches(TsQuery query) {
        return switch (query.kind()) {
            case EMPTY -> false;
            case LEXEME -> contains(query);
            case NOT -> !matches(query.right());
            case PHRASE -> {
                Spans spans = spans(query);
                yield spans != null && !spans.isEmpty();
            }
            case AND, OR -> {
                boolean decisive = query.kind() == Kind.OR;
                TsQuery chain = query;
                while (chain.kind() == query.kind() && matches(chain.right()) != decisive) {
                    chain = chain.left();
                }
                yield chain.kind() == query.kind() ? decisive : matches(chain);
            }
        };
    }

    /** Evaluates a part of a phrase. Returns null if the result depends on positions that have been stripped. */
    final @Nullable Spans spans(TsQuery query) {
        if (query.kind() == Kind.LEXEME) {
            int[] positions = positions(query);
            return positions == null ? null : new Spans(positions, 0, false);
        }
        Spans right = spans(query.right());
        if (query.kind() == Kind.NOT) {
            return right == null ? null : right.negate();
        }
        boolean or = query.kind() == Kind.OR;
        if (!or && right != null && right.isEmpty()) {
            return Spans.NONE;
        }
        Spans left = spans(query.left());
        if (!or && left != null && left.isEmpty()) {
            return Spans.NONE;
        }
        if (left == null || right == null) {
            return null;
        }
        if (query.kind() == Kind.PHRASE) {
            int shift = query.distance() + right.width;
            return intersect(left, shift, right, 0, left.width + shift);
        }
        // The operands of AND and OR are aligned at their first positions.
        int width = Math.max(left.isEmpty() ? 0 : left.width, right.isEmpty() ? 0 : right.width);
        return or
                ? intersect(left.negate(), width - left.width, right.negate(), width - right.width, width)
                        .negate()
                : intersect(left, width - left.width, right, width - right.width, width);
    }

    static int[] union(int[] left, int[] right) {
        return intersect(new Spans(left, 0, true), 0, new Spans(right, 0, true), 0, 0).ends;
    }

    private static Spans intersect(Spans left, int leftShift, Spans right, int rightShift, int width) {
        boolean negated = left.negated && right.negated;
        int[] ends = new int[left.ends.length + right.ends.length];
        int count = 0;
        for (int i = 0, j = 0; i < left.ends.length || j < right.ends.length; ) {
            int a = i < left.ends.length ? left.ends[i] + leftShift : Integer.MAX_VALUE;
            int b = j < right.ends.length ? right.ends[j] + rightShift : Integer.MAX_VALUE;
            boolean inBoth = (a <= b) != left.negated && (b <= a) != right.negated;
            if (inBoth != negated) {
                ends[count++] = Math.min(a, b);
            }
            i += a <= b ? 1 : 0;
            j += b <= a ? 1 : 0;
        }
        return new Spans(Arrays.copyOf(ends, count), width, negated);
    }

    private static final class VectorMatcher extends Matcher {
        private final TsVector vector;
        private final Runnable poll;

        VectorMatcher(TsVector vector, Runnable poll) {
            this.vector = vector;
            this.poll = poll;
        }

        /** A lexeme without positions matches every weight. */
        @Override
        boolean contains(TsQuery lexeme) {
            for (int i = vector.ceiling(lexeme.lexeme()); vector.matches(i, lexeme); i++) {
                if (lexeme.weights() == 0 || vector.count(i) == 0) {
                    return true;
                }
                poll.run();
                for (int occurrence : vector.occurrences(i)) {
                    if (lexeme.acceptsWeight(TsVector.weight(occurrence))) {
                        return true;
                    }
                }
            }
            return false;
        }

        @Override
        int @Nullable [] positions(TsQuery lexeme) {
            BitSet found = new BitSet();
            for (int i = vector.ceiling(lexeme.lexeme()); vector.matches(i, lexeme); i++) {
                if (vector.count(i) == 0) {
                    return null;
                }
                poll.run();
                for (int occurrence : vector.occurrences(i)) {
                    if (lexeme.acceptsWeight(TsVector.weight(occurrence))) {
                        found.set(TsVector.position(occurrence));
                    }
                }
            }
            int[] positions = new int[found.cardinality()];
            for (int i = 0, position = 0; i < positions.length; i++) {
                position = found.nextSetBit(position + 1);
                positions[i] = position;
            }
            return positions;
        }
    }
}
