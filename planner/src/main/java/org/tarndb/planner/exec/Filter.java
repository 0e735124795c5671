package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.vector.Batch;

/** A node that keeps the input rows for which a condition is TRUE. */
public record Filter(Plan input, CompiledExpr condition, double estimatedRows) implements Plan.Unary {
    public static Filter of(Plan input, Expr condition, double estimatedRows) {
        return new Filter(input, ExprCompiler.compile(condition), estimatedRows);
    }

    @Override
    public String describe(ColumnNames names) {
        return "Filter " + names.of(condition);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return filter(input.open(context), context);
    }

    private Operator filter(Operator source, ExecutionContext context) {
        ExpressionMemory memory = new ExpressionMemory(List.of(condition), context);
        int maxRows = context.batchRows(List.of(condition));
        BatchCursor rows = new BatchCursor(source);
        return new Operator() {
            @Override
            public @Nullable Batch next() {
                for (Batch batch; (batch = rows.next(maxRows)) != null; ) {
                    context.cancellation().throwIfCancelled();
                    Batch matches = memory.filter(batch, condition);
                    if (matches.size() > 0) {
                        return matches;
                    }
                }
                return null;
            }

            @Override
            public void offerFilter(int column, RuntimeFilter filter) {
                if (!Exprs.isVolatile(condition.source())) {
                    source.offerFilter(column, filter);
                }
            }

            @Override
            public @Nullable List<Morsel> split(long morselRows) {
                return Morsel.above(source.split(morselRows), Filter.this::filter);
            }

            @Override
            public void close() {
                source.close();
            }
        };
    }
}
