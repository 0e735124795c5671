package org.tarndb.planner.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.type.SqlType;

/**
 * A join that tests every pair of rows. It buffers the right input and preserves the left order in the same cases as
 * {@link HashJoin}.
 *
 * @param condition a condition over the left columns followed by the right columns, or null for a cross join
 */
public record NestedLoopJoin(
        Plan left, Plan right, JoinKind kind, @Nullable CompiledExpr condition, boolean ordered, double estimatedRows)
        implements Plan {
    public static NestedLoopJoin of(
            Plan left, Plan right, JoinKind kind, @Nullable Expr condition, double estimatedRows) {
        return new NestedLoopJoin(left, right, kind, ExprCompiler.compileOptional(condition), true, estimatedRows);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(left, right);
    }

    @Override
    public List<SqlType> outputTypes() {
        return kind.outputTypes(left, right);
    }

    @Override
    public String describe(ColumnNames names) {
        return "NestedLoopJoin " + kind + names.clause(" on ", condition);
    }

    /** Returns a copy that does or does not keep the left order when it spills. */
    public NestedLoopJoin withOrder(boolean keepOrder) {
        return new NestedLoopJoin(left, right, kind, condition, keepOrder, estimatedRows);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return JoinOperator.open(
                JoinSpec.of(left, right, kind, List.of(), condition),
                ordered,
                left,
                () -> right.openForAllRows(context),
                context);
    }
}
