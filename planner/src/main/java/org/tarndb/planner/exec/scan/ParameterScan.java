package org.tarndb.planner.exec.scan;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A scan of a transition table, whose rows are the value of a parameter. */
public record ParameterScan(String name, int parameter, List<SqlType> outputTypes) implements Plan {
    @Override
    public double estimatedRows() {
        return 100;
    }

    @Override
    public String describe(ColumnNames names) {
        return "TransitionTableScan " + name;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Iterator<?> rows =
                ((Iterable<?>) Objects.requireNonNull(context.parameters().value(parameter))).iterator();
        return new Operator() {
            @Override
            public @Nullable Batch next() {
                context.cancellation().throwIfCancelled();
                BatchBuilder batch = new BatchBuilder(outputTypes);
                while (!batch.isFull() && rows.hasNext()) {
                    batch.add(SqlType.elements(rows.next()).toArray());
                }
                return batch.size() == 0 ? null : batch.view();
            }

            @Override
            public void close() {}
        };
    }
}
