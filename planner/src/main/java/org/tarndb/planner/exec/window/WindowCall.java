package org.tarndb.planner.exec.window;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.storage.type.SqlType;

/**
 * A call of a window function.
 *
 * @param arguments the input columns that hold the arguments
 * @param aggregate the aggregate call for {@link WindowFunction#AGGREGATE}, otherwise null
 * @param ignoreNulls whether IGNORE NULLS was specified for LAG, LEAD, FIRST_VALUE, LAST_VALUE or NTH_VALUE
 */
public record WindowCall(
        WindowFunction function,
        List<Integer> arguments,
        @Nullable AggregateCall aggregate,
        WindowFrame frame,
        boolean ignoreNulls,
        SqlType type) {
    public WindowCall {
        arguments = List.copyOf(arguments);
    }

    String describe(ColumnNames names) {
        return aggregate != null
                ? aggregate.describe(names)
                : function + "(" + String.join(", ", names.columns(arguments)) + ")";
    }
}
