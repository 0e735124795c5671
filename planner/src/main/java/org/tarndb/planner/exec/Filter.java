package org.tarndb.planner.exec;

import java.util.List;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;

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
        ExpressionMemory memory = new ExpressionMemory(List.of(condition), context);
        int maxRows = context.batchRows(List.of(condition));
        BatchCursor rows = new BatchCursor(input.open(context));
        return Operator.of(() -> rows.next(maxRows), rows::close).map(batch -> {
            context.cancellation().throwIfCancelled();
            return memory.filter(batch, condition);
        });
    }
}
