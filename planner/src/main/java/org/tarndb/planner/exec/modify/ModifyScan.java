package org.tarndb.planner.exec.modify;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.RowWriter;

/**
 * A data-modifying statement in WITH, which produces the rows of RETURNING. It makes all its changes when it opens,
 * unless triggers could reveal that PostgreSQL changes each row only when it is read.
 */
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
    public List<String> outputNames(ColumnNames names) {
        return Lists.map(statement.columns(), ResultColumn::name);
    }

    @Override
    public String describe(ColumnNames names) {
        return statement.describe();
    }

    @Override
    public double estimatedRows() {
        return source.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        RowWriter writer = context.scope().rows();
        if (writer.hasTriggers() || statement.target().hasTriggers()) {
            return writer.runPart(() -> new RowByRow(this, context));
        }
        Rows rows = writer.runPart(() -> statement.write(source, context)).rows();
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

    private static final class RowByRow implements Operator {
        private final ModifyScan plan;
        private final RowWriter rows;
        private final TableWriter writer;
        private final Operator input;
        private final Queue<@Nullable Object[]> returned = new ArrayDeque<>();
        private @Nullable Batch batch;

        /** The position in the batch. Each of its rows has one step for each row of a VALUES list. */
        private int step;

        RowByRow(ModifyScan plan, ExecutionContext context) {
            this.plan = plan;
            this.rows = context.scope().rows();
            this.writer = new TableWriter(plan.statement, context.scope(), context);
            writer.returnTo(returned::add);
            context.setOrderSensitive();
            this.input = plan.source.open(context);
        }

        @Override
        public @Nullable Batch next() {
            if (returned.isEmpty() && !rows.runPart(this::changeNextRow)) {
                return null;
            }
            BatchBuilder result = new BatchBuilder(plan.outputTypes());
            result.add(returned.remove());
            return result.build();
        }

        /** Writes until RETURNING has a row. Returns false at the end. */
        private boolean changeNextRow() {
            int stepsPerRow = writer.stepsPerRow();
            while (returned.isEmpty()) {
                if (batch != null && step < batch.size() * stepsPerRow) {
                    writer.process(batch.row(step / stepsPerRow), step % stepsPerRow);
                    step++;
                } else if ((batch = input.next()) != null) {
                    step = 0;
                } else {
                    writer.endTriggers();
                    return false;
                }
            }
            return true;
        }

        @Override
        public void close() {
            input.close();
        }
    }
}
