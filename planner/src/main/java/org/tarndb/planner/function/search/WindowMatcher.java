package org.tarndb.planner.function.search;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.TsQuery;

/**
 * A matcher for any range of a document's hits, which are the words that match a lexeme of one query. The caller
 * numbers the hits in the order of their positions. Not thread-safe.
 */
final class WindowMatcher extends Matcher {
    private static final class Hits {
        int[] numbers = new int[4];
        int[] positions = new int[4];
        int count;

        int ceiling(int number) {
            int index = Arrays.binarySearch(numbers, 0, count, number);
            return index < 0 ? -index - 1 : index;
        }
    }

    private static final Hits NO_HITS = new Hits();

    private final Map<TsQuery, Hits> byLexeme = new IdentityHashMap<>();
    private final Runnable poll;
    private long total;
    private int first;
    private int last = Integer.MAX_VALUE - 1;

    WindowMatcher(Runnable poll) {
        this.poll = poll;
    }

    /** Records a hit of a node of the query. The numbers for one node must not decrease. */
    void add(TsQuery lexeme, int number, int position) {
        Hits hits = byLexeme.computeIfAbsent(lexeme, key -> new Hits());
        if (hits.count > 0 && hits.numbers[hits.count - 1] == number) {
            return;
        }
        ResultSize.checkHeapBytes(++total * 4 * Integer.BYTES);
        if (hits.count == hits.numbers.length) {
            hits.numbers = Arrays.copyOf(hits.numbers, 2 * hits.count);
            hits.positions = Arrays.copyOf(hits.positions, 2 * hits.count);
        }
        hits.numbers[hits.count] = number;
        hits.positions[hits.count++] = position;
    }

    /** Restricts the matcher to the hits from {@code from} to {@code to}, inclusive, and evaluates the query. */
    boolean matches(TsQuery query, int from, int to) {
        first = from;
        last = to;
        return matches(query);
    }

    @Override
    boolean contains(TsQuery lexeme) {
        poll.run();
        Hits hits = byLexeme.getOrDefault(lexeme, NO_HITS);
        int index = hits.ceiling(first);
        return index < hits.count && hits.numbers[index] <= last;
    }

    @Override
    int[] positions(TsQuery lexeme) {
        poll.run();
        Hits hits = byLexeme.getOrDefault(lexeme, NO_HITS);
        int[] positions = Arrays.copyOfRange(hits.positions, hits.ceiling(first), hits.ceiling(last + 1));
        int count = 0;
        for (int position : positions) {
            if (count == 0 || positions[count - 1] < position) {
                positions[count++] = position;
            }
        }
        return count == positions.length ? positions : Arrays.copyOf(positions, count);
    }
}
