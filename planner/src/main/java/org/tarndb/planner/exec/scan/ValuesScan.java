package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.type.SqlType;

/**
 * A VALUES list, or the single row of a SELECT without FROM. The expressions cannot refer to columns, and their values
 * are cast to the output types.
 */
public record ValuesScan(List<List<CompiledExpr>> rows, List<SqlType> outputTypes) implements Plan {
    public ValuesScan {
        rows = rows.stream().map(List::copyOf).toList();
        outputTypes = List.copyOf(outputTypes);
    }

    public static ValuesScan of(List<? extends List<? extends Expr>> rows, List<SqlType> outputTypes) {
        return new ValuesScan(rows.stream().map(ExprCompiler::compileAll).toList(), outputTypes);
    }

    @Override
    public double estimatedRows() {
        return rows.size();
    }

    @Override
    public List<Plan> inputs() {
        return List.of();
    }

    @Override
    public List<SqlType> outputTypes() {
        return outputTypes;
    }

    @Override
    public String describe() {
        return rows.size() > 5 ? "Values (" + rows.size() + " rows)" : "Values " + rows;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new ValuesOperator(rows, outputTypes, context);
    }
}
