package org.tarndb.planner.exec.sort;

import java.util.List;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A stable sort.
 *
 * @param presorted the number of leading keys by which the input is already sorted. If there are any, the sort is
 *     incremental: it reads only a little more than its consumer does.
 */
public record Sort(Plan input, List<SortKey> keys, int presorted) implements Plan.Unary, Plan.Blocking {
    public Sort {
        keys = List.copyOf(keys);
    }

    public Sort(Plan input, List<SortKey> keys) {
        this(input, keys, 0);
    }

    @Override
    public String describe(ColumnNames names) {
        return "Sort " + SortKey.describe(keys, names) + describe(presorted);
    }

    static String describe(int presorted) {
        return presorted == 0 ? "" : " presorted by " + presorted;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return open(input, keys, presorted, Long.MAX_VALUE, false, context);
    }

    /**
     * Opens a sort that may omit any row after the first {@code limit}.
     *
     * @param mayStop whether the caller may stop reading before the end
     */
    static Operator open(
            Plan input, List<SortKey> keys, int presorted, long limit, boolean mayStop, ExecutionContext context) {
        List<SqlType> types = input.outputTypes();
        ExternalSort sort = new ExternalSort(types, keys, limit, context);
        if (presorted == 0) {
            return sort.sort(input.openForAllRows(context));
        }
        Operator rows = mayStop ? input.openForFirstRows(context) : input.open(context);
        return new SortedChunks(rows, types, keys.subList(0, presorted), sort::sort);
    }
}
