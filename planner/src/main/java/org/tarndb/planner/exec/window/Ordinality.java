package org.tarndb.planner.exec.window;

import java.util.List;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;

/** A node that appends the position of each row. Unlike a {@link Window}, it never reads ahead. */
public record Ordinality(Plan input) implements Plan.Unary {
    @Override
    public List<SqlType> outputTypes() {
        return Lists.concat(input.outputTypes(), List.of(SqlType.BIGINT));
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return Lists.concat(names.row(), List.of("ordinality"));
    }

    @Override
    public String describe(ColumnNames names) {
        return "Ordinality";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        long[] count = {0};
        return input.open(context).map(batch -> {
            LongVector numbers = new LongVector(batch.positions());
            for (int row = 0; row < batch.size(); row++) {
                numbers.values()[batch.position(row)] = ++count[0];
            }
            return batch.withColumn(numbers);
        });
    }
}
