package org.tarndb.planner.function.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsVector;

/**
 * The ranking of documents for one query. Each step has the precision that it has in PostgreSQL, so that ranks are
 * equal to the last digit. Immutable.
 */
public final class Ranking {
    // The bits of the normalization argument.
    private static final int BY_LOG_LENGTH = 1;
    private static final int BY_LENGTH = 2;
    private static final int BY_COVER_DISTANCE = 4;
    private static final int BY_LEXEMES = 8;
    private static final int BY_LOG_LEXEMES = 16;
    private static final int BY_ITSELF = 32;

    /** The limit of the sum of 1/n², by which repeated occurrences are weighted. */
    private static final double SERIES_LIMIT = 1.64493406685;

    private static final int HIT_BYTES = 32;

    /** The factor for two lexemes by their distance, up to the largest that counts. */
    private static final float[] PROXIMITY = new float[101];

    static {
        for (int distance = 0; distance < PROXIMITY.length; distance++) {
            PROXIMITY[distance] = (float) (1 / (1.005 + 0.05 * StrictMath.exp(distance / 1.5 - 2)));
        }
    }

    private final TsQuery query;
    private final List<TsQuery> lexemes;
    private final List<TsQuery> distinct;

    public Ranking(TsQuery query, Runnable poll) {
        this.query = query;
        this.lexemes = query.lexemes();
        // Of a word that occurs both with and without a prefix mark, only the first in this order counts.
        Comparator<TsQuery> order = Comparator.comparing(TsQuery::lexeme, Arrays::compareUnsigned);
        List<TsQuery> all = new ArrayList<>(lexemes);
        Quicksort.sort(all, order, poll);
        Set<TsQuery> sorted = new TreeSet<>(order);
        sorted.addAll(all);
        this.distinct = List.copyOf(sorted);
    }

    /** Implements {@code ts_rank}. {@code weights} has the factors for D, C, B and A. */
    public float byFrequency(TsVector vector, float[] weights, int normalization, Runnable poll) {
        if (vector.size() == 0 || query.isEmpty()) {
            return 0;
        }
        boolean needsAll = (query.kind() == Kind.AND || query.kind() == Kind.PHRASE) && distinct.size() > 1;
        float rank = needsAll ? proximity(vector, weights, poll) : frequency(vector, weights, poll);
        if ((normalization & BY_LOG_LENGTH) != 0) {
            rank = (float) (rank / log2(length(vector) + 1));
        }
        if ((normalization & BY_LENGTH) != 0) {
            rank /= length(vector);
        }
        if ((normalization & BY_LEXEMES) != 0) {
            rank /= vector.size();
        }
        if ((normalization & BY_LOG_LEXEMES) != 0) {
            rank = (float) (rank / log2(vector.size() + 1));
        }
        return (normalization & BY_ITSELF) != 0 ? rank / (rank + 1) : rank;
    }

    private float frequency(TsVector vector, float[] weights, Runnable poll) {
        float rank = 0;
        for (TsQuery lexeme : distinct) {
            for (int i = vector.ceiling(lexeme.lexeme()); vector.matches(i, lexeme); i++) {
                poll.run();
                float sum = 0;
                float best = -1;
                int bestSquare = 1;
                int n = 0;
                for (int occurrence : vector.count(i) == 0 ? new int[1] : vector.occurrences(i)) {
                    float weight = weights[TsVector.weight(occurrence)];
                    n++;
                    sum += weight / (n * n);
                    if (weight > best) {
                        best = weight;
                        bestSquare = n * n;
                    }
                }
                rank = (float) (rank + (best + sum - best / bestSquare) / SERIES_LIMIT);
            }
        }
        return rank / distinct.size();
    }

    /** Combines all pairs of occurrences of different lexemes like the probabilities of independent events. */
    private float proximity(TsVector vector, float[] weights, Runnable poll) {
        int[] stripped = {TsVector.MAX_POSITION};
        List<int[]> earlier = new ArrayList<>();
        float rank = -1;
        for (TsQuery lexeme : distinct) {
            int[] own = null;
            for (int i = vector.ceiling(lexeme.lexeme()); vector.matches(i, lexeme); i++) {
                own = vector.count(i) == 0 ? stripped : vector.occurrences(i);
                for (int[] other : earlier) {
                    rank = addPairs(rank, own, other, own == stripped || other == stripped, weights, poll);
                }
            }
            if (own != null) {
                earlier.add(own);
            }
        }
        return rank < 0 ? 1e-20f : rank;
    }

    private static float addPairs(
            float before, int[] left, int[] right, boolean stripped, float[] weights, Runnable poll) {
        float rank = before;
        for (int a : left) {
            poll.run();
            for (int b : right) {
                int distance = Math.abs(TsVector.position(a) - TsVector.position(b));
                if (distance > 0 || stripped) {
                    float factor = distance > 0 && distance < PROXIMITY.length ? PROXIMITY[distance] : 1e-30f;
                    float pair = (float) Math.sqrt(weights[TsVector.weight(a)] * weights[TsVector.weight(b)] * factor);
                    rank = rank < 0 ? pair : (float) (1 - (1.0 - rank) * (1.0 - pair));
                }
            }
        }
        return rank;
    }

    /** An occurrence of the vector's lexeme at {@code index} that matches a node of the query. */
    private record Hit(int position, int weight, int index, TsQuery lexeme) {
        static final Comparator<Hit> ORDER =
                Comparator.comparingLong(hit -> ((long) hit.position << 2 | hit.weight) << Integer.SIZE | hit.index);
    }

    /**
     * Implements {@code ts_rank_cd}: the cover density of Clarke, Cormack and Tudhope, "Relevance ranking for one to
     * three term queries" (2000). A cover is a shortest sequence of hits that satisfies the query.
     */
    public float byCoverDensity(TsVector vector, float[] weights, int normalization, Runnable poll) {
        WindowMatcher window = new WindowMatcher(poll);
        List<Hit> hits = hits(vector, window, poll);
        if (hits.isEmpty()) {
            return 0;
        }
        double rank = 0;
        double closeness = 0;
        double previousCenter = 0;
        int covers = 0;
        for (int from = 0; from < hits.size(); covers++) {
            int last = from;
            while (last < hits.size() && !window.matches(query, from, last)) {
                last++;
            }
            if (last == hits.size()) {
                break;
            }
            int first = last;
            while (!window.matches(query, first, last)) {
                first--;
            }
            rank += density(hits.subList(first, last + 1), weights);
            double center = (hits.get(first).position + hits.get(last).position) / 2.0;
            closeness += covers > 0 && center > previousCenter ? 1 / (center - previousCenter) : 0;
            previousCenter = center;
            from = first + 1;
        }
        rank /= (normalization & BY_LOG_LENGTH) != 0 ? StrictMath.log(length(vector) + 1.0) : 1;
        rank /= (normalization & BY_LENGTH) != 0 ? length(vector) : 1;
        rank /= (normalization & BY_COVER_DISTANCE) != 0 && closeness > 0 ? covers / closeness : 1;
        rank /= (normalization & BY_LEXEMES) != 0 ? vector.size() : 1;
        rank /= (normalization & BY_LOG_LEXEMES) != 0 ? log2(vector.size() + 1) : 1;
        return (float) ((normalization & BY_ITSELF) != 0 ? rank / (rank + 1) : rank);
    }

    /** Returns each matching occurrence once, in order, and adds them to a matcher. */
    private List<Hit> hits(TsVector vector, WindowMatcher window, Runnable poll) {
        List<Hit> all = new ArrayList<>();
        for (TsQuery lexeme : lexemes) {
            for (int i = vector.ceiling(lexeme.lexeme()); vector.matches(i, lexeme); i++) {
                poll.run();
                for (int occurrence : vector.occurrences(i)) {
                    if (lexeme.acceptsWeight(TsVector.weight(occurrence))) {
                        all.add(new Hit(TsVector.position(occurrence), TsVector.weight(occurrence), i, lexeme));
                    }
                }
                ResultSize.checkHeapBytes((long) HIT_BYTES * all.size());
            }
        }
        all.sort((a, b) -> {
            poll.run();
            return Hit.ORDER.compare(a, b);
        });
        List<Hit> hits = new ArrayList<>();
        for (Hit hit : all) {
            poll.run();
            if (hits.isEmpty() || Hit.ORDER.compare(hit, hits.get(hits.size() - 1)) != 0) {
                hits.add(hit);
            }
            window.add(hit.lexeme, hits.size() - 1, hit.position);
        }
        return hits;
    }

    /** Returns the harmonic mean of the weights, reduced by the number of other words in between. */
    private static double density(List<Hit> cover, float[] weights) {
        double inverses = 0;
        for (Hit hit : cover) {
            inverses += 1.0 / weights[hit.weight];
        }
        int gaps = cover.size() - 1;
        int others = cover.get(gaps).position - cover.get(0).position - gaps;
        return cover.size() / inverses / (1 + (others < 0 ? gaps / 2 : others));
    }

    private static int length(TsVector vector) {
        int length = 0;
        for (int i = 0; i < vector.size(); i++) {
            length += Math.max(1, vector.count(i));
        }
        return length;
    }

    private static double log2(int value) {
        return StrictMath.log(value) / StrictMath.log(2);
    }
}
