package org.tarndb.planner.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.type.SqlType;

/**
 * An equijoin that builds a hash table from the right input, which should be the smaller one.
 *
 * <p>The rows are in the order of the left input, and unmatched right rows come last.
 *
 * @param keys the pairs of columns that must be equal
 * @param condition an additional condition over the left columns followed by the right columns, or null
 * @param ordered whether the order must be preserved even if the join spills
 */
public record HashJoin(
        Plan left,
        Plan right,
        JoinKind kind,
        List<HashJoin.Key> keys,
        @Nullable CompiledExpr condition,
        boolean ordered,
        double estimatedRows)
        implements Plan {
    /**
     * A pair of join columns. Their types may differ but must be comparable.
     *
     * @param nullsMatch whether NULL equals NULL, as in IS NOT DISTINCT FROM
     */
    public record Key(int left, int right, boolean nullsMatch) {}

    public HashJoin {
        keys = List.copyOf(keys);
    }

    public static HashJoin of(
            Plan left, Plan right, JoinKind kind, List<Key> keys, @Nullable Expr condition, double estimatedRows) {
        return new HashJoin(left, right, kind, keys, ExprCompiler.compileOptional(condition), true, estimatedRows);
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
        return "HashJoin " + kind + " on " + describeKeys(names) + names.clause(" and ", condition);
    }

    public String describeKeys(ColumnNames names) {
        int width = names.row().size() - right.outputTypes().size();
        return Lists.map(
                        keys,
                        key -> names.column(key.left)
                                + (key.nullsMatch ? " IS NOT DISTINCT FROM " : " = ")
                                + names.column(width + key.right))
                .toString();
    }

    /** Returns a copy that does or does not keep the left order when it spills. */
    public HashJoin withOrder(boolean keepOrder) {
        return new HashJoin(left, right, kind, keys, condition, keepOrder, estimatedRows);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return JoinOperator.open(
                JoinSpec.of(left, right, kind, keys, condition),
                ordered,
                left,
                () -> right.openForAllRows(context),
                context);
    }
}
