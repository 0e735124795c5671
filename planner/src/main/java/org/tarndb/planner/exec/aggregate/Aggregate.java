package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A hash aggregation. The output has the grouping columns followed by one column per aggregate call. A grouping column
 * is NULL in rows whose grouping set does not include it.
 *
 * @param groupColumns the input columns to group by
 * @param groupingSets lists of indexes into {@code groupColumns}. An empty set aggregates all rows and produces one row
 *     even if the input is empty.
 */
public record Aggregate(
        Plan input,
        List<Integer> groupColumns,
        List<List<Integer>> groupingSets,
        List<AggregateCall> calls,
        double estimatedRows)
        implements Plan {
    public Aggregate {
        groupColumns = List.copyOf(groupColumns);
        groupingSets = groupingSets.stream().map(List::copyOf).toList();
        calls = List.copyOf(calls);
    }

    /** Creates a plain GROUP BY, which has a single grouping set. */
    public static Aggregate of(
            Plan input, List<Integer> groupColumns, List<AggregateCall> calls, double estimatedRows) {
        List<Integer> all = IntStream.range(0, groupColumns.size()).boxed().toList();
        return new Aggregate(input, groupColumns, List.of(all), calls, estimatedRows);
    }

    private static List<SqlType> types(Plan input, List<Integer> groupColumns, List<AggregateCall> calls) {
        List<SqlType> inputTypes = input.outputTypes();
        List<SqlType> types = new ArrayList<>();
        groupColumns.forEach(column -> types.add(inputTypes.get(column)));
        calls.forEach(call -> types.add(call.type()));
        return List.copyOf(types);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return types(input, groupColumns, calls);
    }

    @Override
    public String describe() {
        return "Aggregate by " + groupColumns + (groupingSets.size() == 1 ? "" : " sets " + groupingSets) + " " + calls;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new AggregateOperator(this, context);
    }
}
