package org.tarndb.planner.exec.modify;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A data-modifying statement in WITH. It makes all its changes when it opens, and produces the rows of RETURNING. */
public record ModifyScan(TableModify statement, Plan source) implements Plan {
    @Override
    public List<Plan> inputs() {
        return List.of(source);
    }

    @Override
    public List<SqlType> outputTypes() {
        return statement.columns().stream().map(ResultColumn::type).toList();
    }

    @Override
    public String describe() {
        return statement.describe();
    }

    @Override
    public double estimatedRows() {
        return source.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Rows rows = context.scope()
                .rows()
                .runPart(() -> statement.write(source, context))
                .rows();
        return rows == null ? Operator.of(() -> null, () -> {}) : Operator.of(() -> nextBatch(rows), rows::close);
    }

    private @Nullable Batch nextBatch(Rows rows) {
        if (!rows.next()) {
            return null;
        }
        BatchBuilder batch = new BatchBuilder(outputTypes());
        do {
            batch.add(rows.toArray());
        } while (!batch.isFull() && rows.next());
        return batch.build();
    }
}
