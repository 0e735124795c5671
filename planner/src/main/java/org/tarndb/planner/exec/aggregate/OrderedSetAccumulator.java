package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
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
            case HYPOTHETICAL_DENSE_RANK -> peerGroups(preceding(rows, false)).size() + 1L;
            case HYPOTHETICAL_PERCENT_RANK -> (double) preceding(rows, false).size() / Math.max(1, rows.size());
            case HYPOTHETICAL_CUME_DIST -> (preceding(rows, true).size() + 1.0) / (rows.size() + 1);
            case MODE -> mode(withoutNulls(rows, 0));
            default -> percentiles(withoutNulls(rows, 1));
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

    private List<List<@Nullable Object[]>> peerGroups(List<@Nullable Object[]> rows) {
        List<List<@Nullable Object[]>> groups = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= rows.size(); end++) {
            if (end == rows.size() || compareRows(rows.get(start), rows.get(end)) != 0) {
                groups.add(rows.subList(start, end));
                start = end;
            }
        }
        return groups;
    }

    /** Returns the most frequent value. Ties go to the value that sorts first. */
    private @Nullable Object mode(List<@Nullable Object[]> rows) {
        return rows.isEmpty()
                ? null
                : Collections.max(peerGroups(rows), Comparator.comparingInt(List::size))
                        .get(0)[0];
    }

    private @Nullable Object percentiles(List<@Nullable Object[]> rows) {
        Object argument = rows.isEmpty() ? null : rows.get(0)[0];
        if (!(argument instanceof List<?> fractions)) {
            return percentile(rows, argument);
        }
        List<@Nullable Object> results = new ArrayList<>();
        fractions.forEach(fraction -> results.add(percentile(rows, fraction)));
        return results;
    }

    private @Nullable Object percentile(List<@Nullable Object[]> rows, @Nullable Object argument) {
        if (!(argument instanceof Double fraction)) {
            return null;
        }
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new TarnException(
                    ErrorCode.NUMERIC_OUT_OF_RANGE, "percentile value " + fraction + " is not between 0 and 1");
        }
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
