package org.tarndb.planner.exec.sort;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;

/** A stable sort. */
public record Sort(Plan input, List<SortKey> keys) implements Plan.Unary {
    public Sort {
        keys = List.copyOf(keys);
    }

    @Override
    public String describe() {
        return "Sort " + keys;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new ExternalSort(outputTypes(), keys, context).sort(input.open(context));
    }
}
