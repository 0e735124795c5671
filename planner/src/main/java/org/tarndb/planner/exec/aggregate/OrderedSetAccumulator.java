package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;

/** The accumulator for aggregates with WITHIN GROUP. The direct arguments are the same in all rows of a group. */
final class OrderedSetAccumulator extends BufferingAccumulator {
    OrderedSetAccumulator(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        super(call, inputTypes, context);
    }

    @Override
    @Nullable
    Object result(List<@Nullable Object[]> rows) {
        return switch (call.function()) {
            case HYPOTHETICAL_RANK -> preceding(rows, false).size() + 1L;
            case HYPOTHETICAL_DENSE_RANK -> countPeerGroups(preceding(rows, false)) + 1L;
            case HYPOTHETICAL_PERCENT_RANK -> (double) preceding(rows, false).size() / Math.max(1, rows.size());
            case HYPOTHETICAL_CUME_DIST -> (preceding(rows, true).size() + 1.0) / (rows.size() + 1);
            case MODE -> mode(rows);
            default -> percentiles(rows);
        };
    }

    @Override
    boolean ignores(ColumnVector[] row, int position) {
        return switch (call.function()) {
            case MODE -> row[0].isNull(position);
            case PERCENTILE_CONT, PERCENTILE_DISC -> row[1].isNull(position);
            default -> false;
        };
    }

    /** Returns the rows that sort before the hypothetical row. */
    private List<@Nullable Object[]> preceding(List<@Nullable Object[]> rows, boolean includePeers) {
        int count = 0;
        while (count < rows.size() && compareToHypothetical(rows.get(count)) < (includePeers ? 1 : 0)) {
            count++;
        }
        return rows.subList(0, count);
    }

    private int compareToHypothetical(@Nullable Object[] row) {
        int keys = call.order().size();
        for (int i = 0; i < keys; i++) {
            int comparison = compare(call.order().get(i), types.get(i), row[keys + i], row[i]);
            if (comparison != 0) {
                return comparison;
            }
        }
        return 0;
    }

    private static int compare(SortKey key, SqlType type, @Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return Boolean.compare(a == null, b == null) * (key.nullsFirst() ? -1 : 1);
        }
        return key.descending() ? type.compare(b, a) : type.compare(a, b);
    }

    private boolean startsPeerGroup(List<@Nullable Object[]> rows, int index) {
        int column = call.arguments().size();
        for (SortKey key : call.order()) {
            if (index == 0
                    || compare(key, types.get(column), rows.get(index - 1)[column], rows.get(index)[column]) != 0) {
                return true;
            }
            column++;
        }
        return false;
    }

    private long countPeerGroups(List<@Nullable Object[]> rows) {
        return IntStream.range(0, rows.size())
                .filter(index -> startsPeerGroup(rows, index))
                .count();
    }

    /** Returns the most frequent value. Ties go to the value that sorts first. */
    private @Nullable Object mode(List<@Nullable Object[]> rows) {
        int best = 0;
        int bestCount = 0;
        int start = 0;
        for (int end = 1; end <= rows.size(); end++) {
            if (end == rows.size() || startsPeerGroup(rows, end)) {
                if (end - start > bestCount) {
                    best = start;
                    bestCount = end - start;
                }
                start = end;
            }
        }
        return rows.isEmpty() ? null : rows.get(best)[0];
    }

    private @Nullable Object percentiles(List<@Nullable Object[]> rows) {
        Object argument = rows.isEmpty() ? null : rows.get(0)[0];
        if (!(argument instanceof List<?> fractions)) {
            return percentile(rows, argument);
        }
        List<@Nullable Object> results = new ArrayList<>();
        fractions.forEach(fraction -> results.add(percentile(rows, fraction)));
        return ArrayShape.of(fractions).apply(results);
    }

    private @Nullable Object percentile(List<@Nullable Object[]> rows, @Nullable Object argument) {
        if (!(argument instanceof Double fraction)) {
            return null;
        }
        AggregateFunction.checkFraction(fraction);
        if (call.function() == AggregateFunction.PERCENTILE_DISC) {
            return rows.get(Math.max(0, (int) Math.ceil(fraction * rows.size()) - 1))[1];
        }
        double rank = fraction * (rows.size() - 1);
        int below = (int) rank;
        Object low = Objects.requireNonNull(rows.get(below)[1]);
        return rank == below ? low : interpolate(low, Objects.requireNonNull(rows.get(below + 1)[1]), rank - below);
    }

    private static Object interpolate(Object low, Object high, double weight) {
        return low instanceof Interval start
                ? ((Interval) high).minus(start).multiply(weight).plus(start)
                : (Double) low + weight * ((Double) high - (Double) low);
    }
}
