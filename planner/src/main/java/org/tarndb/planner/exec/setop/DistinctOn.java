package org.tarndb.planner.exec.setop;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.RowComparator;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/** A node that keeps the first input row for each combination of values in the key columns, by which the input must be sorted. */
public record DistinctOn(Plan input, List<Integer> keys) implements Plan.Unary {
    public DistinctOn {
        keys = List.copyOf(keys);
    }

    @Override
    public String describe(ColumnNames names) {
        return "DistinctOn " + names.columns(keys);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        RowComparator order = new RowComparator(SortKey.grouping(keys), outputTypes());
        return input.open(context).map(new UnaryOperator<>() {
            private ColumnVector @Nullable [] previous;

            @Override
            public Batch apply(Batch batch) {
                return batch.filter(position -> {
                    boolean first = previous == null || order.compare(previous, 0, batch.columns(), position) != 0;
                    if (first) {
                        previous = RowComparator.copy(batch.columns(), position);
                    }
                    return first;
                });
            }
        });
    }
}
