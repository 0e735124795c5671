package org.tarndb.planner.function.builtin;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.search.Matcher;
import org.tarndb.planner.function.search.QueryRewriter;
import org.tarndb.planner.function.search.Ranking;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsVector;
import org.tarndb.storage.type.TypeKind;

/** The operators and functions for {@code tsvector} and {@code tsquery} that need no configuration. */
final class TextSearchOperators implements FunctionLibrary {
    private static final float[] DEFAULT_WEIGHTS = {0.1f, 0.2f, 0.4f, 1};
    private static final int STATISTIC_BYTES = 128;

    @Override
    public void declare(Declarations d) {
        d.scalar(
                "@@ @@@ ts_match_vq(tsvector, tsquery) -> boolean",
                "Tests whether a document matches a query.",
                a -> Matcher.matches(vector(a, 0), query(a, 1), a::checkCancelled));
        d.scalar(
                "@@ @@@ ts_match_qv(tsquery, tsvector) -> boolean",
                "Tests whether a query matches a document.",
                a -> Matcher.matches(vector(a, 1), query(a, 0), a::checkCancelled));
        String parameters = "tsvector, tsquery [, normalization integer]) -> real";
        d.scalar(
                "ts_rank(" + parameters + "; ts_rank(weights real[], " + parameters,
                "Ranks a document by the frequency and proximity of the query's lexemes.",
                a -> rank(a, false));
        d.scalar(
                "ts_rank_cd(" + parameters + "; ts_rank_cd(weights real[], " + parameters,
                "Ranks a document by the density of the passages that match.",
                a -> rank(a, true));
        declareVectors(d);
        declareQueries(d);
    }

    private static void declareVectors(Declarations d) {
        d.scalar(
                "|| tsvector_concat(tsvector, tsvector) -> tsvector",
                "Appends a document, whose positions continue after those of the first.",
                a -> concat(vector(a, 0), vector(a, 1)));
        d.scalar("length(tsvector) -> integer", "Returns the number of lexemes.", a ->
                (long) vector(a, 0).size());
        d.scalar("strip(tsvector) -> tsvector", "Removes positions and weights.", a -> map(a, i -> new int[0]));
        d.scalar(
                "setweight(tsvector, weight text [, lexemes text[]]) -> tsvector",
                "Sets the weight of all lexemes, or of the listed ones, to A, B, C or D.",
                TextSearchOperators::setWeight);
        d.scalar(
                "ts_delete(tsvector, text) -> tsvector; ts_delete(tsvector, text[]) -> tsvector",
                "Removes lexemes.",
                a -> {
                    Set<?> removed = a.value(1) instanceof String one
                            ? Set.of(one)
                            : new HashSet<>(SqlType.elements(a.value(1)));
                    return map(
                            a,
                            i -> removed.contains(vector(a, 0).text(i))
                                    ? null
                                    : vector(a, 0).occurrences(i));
                });
        d.scalar(
                "ts_filter(tsvector, weights text[]) -> tsvector",
                "Keeps the positions that have one of the weights.",
                TextSearchOperators::filter);
        d.scalar(
                "tsvector_to_array(tsvector) -> text[]",
                "Returns the lexemes.",
                a -> IntStream.range(0, vector(a, 0).size())
                        .mapToObj(vector(a, 0)::text)
                        .toList());
        d.scalar(
                "array_to_tsvector(text[]) -> tsvector",
                "Converts lexemes to a document without positions.",
                TextSearchOperators::fromArray);
        d.setReturning(
                "unnest(tsvector) -> table(lexeme text, positions smallint[], weights text[])",
                "Returns the lexemes with their positions and weights.",
                a -> unnest(vector(a, 0)));
        d.setReturning(
                        "ts_stat(query text [, weights text]) -> table(word text, ndoc integer, nentry integer)",
                        "Runs a query for documents, and counts the documents and occurrences of each lexeme.",
                        TextSearchOperators::statistics)
                .volatileResult();
    }

    private static void declareQueries(Declarations d) {
        d.scalar(
                "&& tsquery_and(tsquery, tsquery) -> tsquery",
                "Matches if both queries do.",
                a -> combine(Kind.AND, a));
        d.scalar(
                "|| tsquery_or(tsquery, tsquery) -> tsquery",
                "Matches if either query does.",
                a -> combine(Kind.OR, a));
        d.scalar("!! tsquery_not(tsquery) -> tsquery", "Negates a query.", a -> TsQuery.not(query(a, 0)));
        d.scalar(
                "<->(tsquery, tsquery) -> tsquery; tsquery_phrase(tsquery, tsquery [, distance integer]) -> tsquery",
                "Matches if the second query follows the first at a distance, by default 1.",
                a -> combine(Kind.PHRASE, a));
        d.scalar(
                "@>(tsquery, tsquery) -> boolean",
                "Tests whether the first query has all lexemes of the second.",
                a -> lexemes(query(a, 0)).containsAll(lexemes(query(a, 1))));
        d.scalar(
                "<@(tsquery, tsquery) -> boolean",
                "Tests whether the second query has all lexemes of the first.",
                a -> lexemes(query(a, 1)).containsAll(lexemes(query(a, 0))));
        d.scalar("numnode(tsquery) -> integer", "Returns the number of lexemes and operators.", a ->
                (long) query(a, 0).size());
        d.scalar(
                "querytree(tsquery) -> text",
                "Returns the part that an index can search, or `T` if there is none.",
                a -> {
                    TsQuery positive = withoutNegation(query(a, 0));
                    return positive.isEmpty() && !query(a, 0).isEmpty() ? "T" : positive.toString();
                });
        d.scalar("ts_rewrite(tsquery, target tsquery, substitute tsquery) -> tsquery", "Replaces a subquery.", a -> {
            QueryRewriter rewriter = new QueryRewriter(query(a, 0), a::checkCancelled);
            rewriter.replace(query(a, 1), query(a, 2));
            return query(a, 1).isEmpty() ? query(a, 0) : rewriter.result();
        });
        d.scalar(
                        "ts_rewrite(tsquery, rules text) -> tsquery",
                        "Runs a query for targets and substitutes, and applies each pair.",
                        TextSearchOperators::rewrite)
                .volatileResult();
    }

    private static TsVector vector(Arguments a, int index) {
        return (TsVector) a.value(index);
    }

    private static TsQuery query(Arguments a, int index) {
        return (TsQuery) a.value(index);
    }

    private static double rank(Arguments a, boolean byCoverDensity) {
        int first = a.type(0).kind() == TypeKind.ARRAY ? 1 : 0;
        float[] weights = first == 0 ? DEFAULT_WEIGHTS : weights(SqlType.elements(a.value(0)));
        TsQuery query = query(a, first + 1);
        int normalization = a.count() > first + 2 ? (int) a.integer(first + 2) : 0;
        Ranking ranking = a.cached(query, Ranking.class, () -> new Ranking(query, a::checkCancelled));
        return byCoverDensity
                ? ranking.byCoverDensity(vector(a, first), weights, normalization, a::checkCancelled)
                : ranking.byFrequency(vector(a, first), weights, normalization, a::checkCancelled);
    }

    private static float[] weights(List<@Nullable Object> values) {
        float[] weights = DEFAULT_WEIGHTS.clone();
        if (values.size() < weights.length) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "array of weight is too short");
        }
        for (int i = 0; i < values.size(); i++) {
            double weight = (Double) requireElement(values.get(i), "weight");
            if (i < weights.length && weight >= 0) {
                if (weight > 1) {
                    throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "weight out of range");
                }
                weights[i] = (float) weight;
            }
        }
        return weights;
    }

    private static Object requireElement(@Nullable Object element, String kind) {
        if (element == null) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, kind + " array may not contain nulls");
        }
        return element;
    }

    private static int weight(String letter) {
        int weight = letter.isEmpty() ? -1 : TsVector.weightOf(letter.charAt(0));
        if (weight < 0) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized weight: \"" + letter + "\"");
        }
        return weight;
    }

    /** Gives each lexeme of the first argument new occurrences, or removes it if they are null. */
    private static TsVector map(Arguments a, IntFunction<int @Nullable []> occurrences) {
        TsVector vector = vector(a, 0);
        TsVector.Builder result = new TsVector.Builder();
        for (int i = 0; i < vector.size(); i++) {
            int[] changed = occurrences.apply(i);
            if (changed != null) {
                result.addAll(vector.lexeme(i), changed);
            }
        }
        return result.build();
    }

    private static TsVector setWeight(Arguments a) {
        TsVector vector = vector(a, 0);
        int weight = weight(a.text(1));
        Set<@Nullable Object> only = a.count() > 2 ? new HashSet<>(SqlType.elements(a.value(2))) : null;
        return map(a, i -> {
            int[] occurrences = vector.occurrences(i);
            if (only == null || only.contains(vector.text(i))) {
                Arrays.setAll(occurrences, j -> TsVector.occurrence(TsVector.position(occurrences[j]), weight));
            }
            return occurrences;
        });
    }

    private static TsVector filter(Arguments a) {
        Set<Integer> weights = new HashSet<>();
        SqlType.elements(a.value(1)).forEach(letter -> weights.add(weight((String) requireElement(letter, "weight"))));
        return map(a, i -> {
            int[] kept = Arrays.stream(vector(a, 0).occurrences(i))
                    .filter(occurrence -> weights.contains(TsVector.weight(occurrence)))
                    .toArray();
            return kept.length == 0 ? null : kept;
        });
    }

    private static TsVector concat(TsVector left, TsVector right) {
        TsVector.Builder result = new TsVector.Builder();
        int last = 0;
        for (int i = 0; i < left.size(); i++) {
            int[] occurrences = left.occurrences(i);
            last = Math.max(last, occurrences.length == 0 ? 0 : TsVector.position(occurrences[occurrences.length - 1]));
            result.addAll(left.lexeme(i), occurrences);
        }
        for (int i = 0; i < right.size(); i++) {
            int[] moved = right.occurrences(i);
            for (int j = 0; j < moved.length; j++) {
                moved[j] = TsVector.occurrence(last + TsVector.position(moved[j]), TsVector.weight(moved[j]));
            }
            result.addAll(right.lexeme(i), moved);
        }
        return result.build();
    }

    private static TsVector fromArray(Arguments a) {
        TsVector.Builder result = new TsVector.Builder();
        for (Object element : SqlType.elements(a.value(0))) {
            a.checkCancelled();
            String lexeme = (String) requireElement(element, "lexeme");
            if (lexeme.isEmpty()) {
                throw new TarnException(ErrorCode.ZERO_LENGTH_STRING, "lexeme array may not contain empty strings");
            }
            if (lexeme.indexOf(0) >= 0) {
                throw new TarnException(ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "a lexeme cannot contain a zero byte");
            }
            result.addAll(lexeme.getBytes(StandardCharsets.UTF_8));
        }
        return result.build();
    }

    private static Iterator<@Nullable Object[]> unnest(TsVector vector) {
        return IntStream.range(0, vector.size())
                .<@Nullable Object[]>mapToObj(i -> {
                    List<Long> positions = new ArrayList<>();
                    List<String> weights = new ArrayList<>();
                    for (int occurrence : vector.occurrences(i)) {
                        positions.add((long) TsVector.position(occurrence));
                        weights.add(String.valueOf(TsVector.WEIGHTS.charAt(TsVector.weight(occurrence))));
                    }
                    boolean stripped = positions.isEmpty();
                    return new @Nullable Object[] {
                        vector.text(i), stripped ? null : positions, stripped ? null : weights
                    };
                })
                .iterator();
    }

    private static Iterator<@Nullable Object[]> statistics(Arguments a) {
        Set<Integer> weights = new HashSet<>();
        (a.count() > 1 ? a.text(1) : "").chars().forEach(letter -> weights.add(TsVector.weightOf((char) letter)));
        weights.remove(-1);
        Map<String, long[]> counts = new TreeMap<>(Collections.reverseOrder(SqlType.TEXT::compare));
        long[] heapBytes = {0};
        forEachRow(a, a.text(0), List.of(TypeKind.TSVECTOR), "ts_stat query must return one tsvector column", row -> {
            TsVector vector = (TsVector) row.getObject(0);
            for (int i = 0; i < vector.size(); i++) {
                long entries = weights.isEmpty()
                        ? Math.max(1, vector.count(i))
                        : Arrays.stream(vector.occurrences(i))
                                .filter(occurrence -> weights.contains(TsVector.weight(occurrence)))
                                .count();
                if (entries > 0) {
                    long[] sums = counts.computeIfAbsent(vector.text(i), word -> {
                        heapBytes[0] += STATISTIC_BYTES + word.length();
                        ResultSize.checkHeapBytes(heapBytes[0]);
                        return new long[2];
                    });
                    sums[0]++;
                    sums[1] += entries;
                }
            }
        });
        return counts.entrySet().stream()
                .<@Nullable Object[]>map(
                        word -> new @Nullable Object[] {word.getKey(), word.getValue()[0], word.getValue()[1]})
                .iterator();
    }

    /** Runs a query whose columns must have certain types, and reports the rows without NULLs. */
    private static void forEachRow(Arguments a, String sql, List<TypeKind> types, String error, Consumer<Rows> action) {
        try (Rows rows = Objects.requireNonNull(
                a.context().statements().executeReadOnly(sql, new Parameters(0)).rows())) {
            if (!rows.columns().stream()
                    .map(ResultColumn::type)
                    .map(SqlType::kind)
                    .toList()
                    .equals(types)) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, error);
            }
            while (rows.next()) {
                if (!rows.isNull(0) && !rows.isNull(types.size() - 1)) {
                    action.accept(rows);
                }
            }
        }
    }

    private static TsQuery rewrite(Arguments a) {
        QueryRewriter rewriter = new QueryRewriter(query(a, 0), a::checkCancelled);
        List<TypeKind> types = List.of(TypeKind.TSQUERY, TypeKind.TSQUERY);
        forEachRow(a, a.text(1), types, "ts_rewrite query must return two tsquery columns", row -> {
            rewriter.replace((TsQuery) row.getObject(0), (TsQuery) row.getObject(1));
            rewriter.normalize();
        });
        return rewriter.result();
    }

    private static TsQuery combine(Kind operator, Arguments a) {
        return TsQuery.of(operator, query(a, 0), query(a, 1), a.count() > 2 ? TsQuery.checkDistance(a.integer(2)) : 1);
    }

    private static Set<ByteBuffer> lexemes(TsQuery query) {
        Set<ByteBuffer> lexemes = new HashSet<>();
        query.lexemes().forEach(node -> lexemes.add(ByteBuffer.wrap(node.lexeme())));
        return lexemes;
    }

    private static TsQuery withoutNegation(TsQuery query) {
        return switch (query.kind()) {
            case EMPTY, LEXEME -> query;
            case NOT -> TsQuery.EMPTY;
            case PHRASE ->
                TsQuery.of(
                        Kind.PHRASE, withoutNegation(query.left()), withoutNegation(query.right()), query.distance());
            case AND, OR -> {
                TsQuery result = TsQuery.EMPTY;
                for (TsQuery operand : query.operands()) {
                    TsQuery positive = withoutNegation(operand);
                    if (positive.isEmpty() && query.kind() == Kind.OR) {
                        yield positive;
                    }
                    result = TsQuery.of(query.kind(), result, positive, 0);
                }
                yield result;
            }
        };
    }
}
