package org.tarndb.planner.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.ExpressionMemory;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * A VALUES list, or the single row of a SELECT without FROM. The expressions cannot refer to columns, and their values
 * are cast to the output types.
 */
public record ValuesScan(List<List<CompiledExpr>> rows, List<SqlType> outputTypes) implements Plan {
    public ValuesScan {
        rows = Lists.map(rows, List::copyOf);
        outputTypes = List.copyOf(outputTypes);
    }

    public static ValuesScan of(List<? extends List<? extends Expr>> rows, List<SqlType> outputTypes) {
        return new ValuesScan(Lists.map(rows, ExprCompiler::compileAll), outputTypes);
    }

    @Override
    public double estimatedRows() {
        return rows.size();
    }

    @Override
    public String describe(ColumnNames names) {
        return rows.size() > 5 ? "Values (" + rows.size() + " rows)" : "Values " + Lists.map(rows, names::of);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new ValuesOperator(rows, outputTypes, context);
    }

    private static final class ValuesOperator implements Operator {
        private final List<List<CompiledExpr>> rows;
        private final List<SqlType> types;
        private final ExecutionContext context;
        private final ExpressionMemory memory;
        private int nextRow;

        ValuesOperator(List<List<CompiledExpr>> rows, List<SqlType> types, ExecutionContext context) {
            this.rows = rows;
            this.types = types;
            this.context = context;
            this.memory = new ExpressionMemory(List.of(), context);
        }

        @Override
        public @Nullable Batch next() {
            if (nextRow == rows.size()) {
                return null;
            }
            context.cancellation().throwIfCancelled();
            BatchBuilder builder = new BatchBuilder(types);
            while (nextRow < rows.size() && !builder.isFull()) {
                List<CompiledExpr> row = rows.get(nextRow);
                boolean alone = context.batchRows(row) == 1;
                if (alone && !builder.isEmpty()) {
                    break;
                }
                nextRow++;
                builder.add(memory.track(1, () -> evaluate(row)));
                if (alone) {
                    break;
                }
            }
            return builder.build();
        }

        private @Nullable Object[] evaluate(List<CompiledExpr> row) {
            @Nullable Object[] values = new @Nullable Object[row.size()];
            for (int i = 0; i < values.length; i++) {
                CompiledExpr expr = row.get(i);
                values[i] = Casts.cast(
                        expr.value(context),
                        expr.source().type(),
                        types.get(i),
                        context.session().zone(),
                        context.session().style());
            }
            return values;
        }

        @Override
        public void close() {
            nextRow = rows.size();
            memory.release();
        }
    }
}
