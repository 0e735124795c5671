package org.tarndb.planner.exec.setop;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** A node that keeps the first input row for each combination of values in the key columns. */
public record DistinctOn(Plan input, List<Integer> keys) implements Plan {
    public DistinctOn {
        keys = List.copyOf(keys);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes();
    }

    @Override
    public String describe() {
        return "DistinctOn " + keys;
    }

    @Override
    public double estimatedRows() {
        return input.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        List<SqlType> types = keys.stream().map(outputTypes()::get).toList();
        KeyTable seen = KeyTable.of(KeyTable.comparisonTypes(types), context.memory(), "DistinctOn");
        Operator rows = input.open(context);
        return Operator.of(() -> next(rows, seen, context), () -> {
            rows.close();
            seen.close();
        });
    }

    private @Nullable Batch next(Operator rows, KeyTable seen, ExecutionContext context) {
        for (Batch batch; (batch = rows.next()) != null; ) {
            context.cancellation().throwIfCancelled();
            Batch first = seen.addAll(
                    batch.withColumns(keys.stream().map(batch::column).toArray(ColumnVector[]::new)));
            if (first.size() > 0) {
                return first.withColumns(batch.columns());
            }
        }
        return null;
    }
}
