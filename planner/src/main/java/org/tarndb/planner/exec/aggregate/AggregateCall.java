package org.tarndb.planner.exec.aggregate;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Fold;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.storage.type.SqlType;

/**
 * A call of an aggregate function.
 *
 * @param arguments the input columns that hold the arguments
 * @param filter the BOOLEAN input column that holds the FILTER condition, or {@link #NO_FILTER}
 * @param order the sort keys from WITHIN GROUP or from an ORDER BY inside the call
 * @param type the result type
 * @param transition the computation of a user-defined aggregate, or null
 */
public record AggregateCall(
        AggregateFunction function,
        List<Integer> arguments,
        boolean distinct,
        int filter,
        List<SortKey> order,
        SqlType type,
        Fold.@Nullable Transition transition) {
    public static final int NO_FILTER = -1;

    public AggregateCall {
        arguments = List.copyOf(arguments);
        order = List.copyOf(order);
    }

    public static AggregateCall of(AggregateFunction function, SqlType type, Integer... arguments) {
        return new AggregateCall(function, List.of(arguments), false, NO_FILTER, List.of(), type, null);
    }

    /** Returns the input columns that DISTINCT compares. */
    public int[] distinctColumns() {
        return arguments.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns the input columns passed to the accumulator: the arguments, then the sort keys if order matters. */
    public int[] stateColumns() {
        boolean ordered = switch (function) {
            case PERCENTILE_CONT,
                    PERCENTILE_DISC,
                    MODE,
                    HYPOTHETICAL_RANK,
                    HYPOTHETICAL_DENSE_RANK,
                    HYPOTHETICAL_PERCENT_RANK,
                    HYPOTHETICAL_CUME_DIST -> true;
            case SUM, AVG -> type.kind().isApproximate();
            default -> function.dependsOnOrder();
        };
        int[] columns = new int[arguments.size() + (ordered ? order.size() : 0)];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = i < arguments.size()
                    ? arguments.get(i)
                    : order.get(i - arguments.size()).column();
        }
        return columns;
    }

    public String describe(ColumnNames names) {
        String list = function == AggregateFunction.COUNT_STAR ? "*" : String.join(", ", names.columns(arguments));
        return (function == AggregateFunction.COUNT_STAR
                        ? "COUNT"
                        : transition != null ? transition.name() : function.name())
                + "("
                + (distinct ? "DISTINCT " : "")
                + list
                + ")"
                + (order.isEmpty() ? "" : " ORDER BY " + SortKey.describe(order, names))
                + (filter == NO_FILTER ? "" : " FILTER " + names.column(filter));
    }
}
