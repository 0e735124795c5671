package org.tarndb.planner.exec.join;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/** The definition of a hash join, or of a nested loop join if there are no keys.
 *
 * @param condition the test for a pair of rows that the keys select, or null */
record JoinSpec(
        JoinKind kind,
        List<SqlType> leftTypes,
        List<SqlType> rightTypes,
        List<HashJoin.Key> keys,
        @Nullable CompiledExpr condition) {
    static JoinSpec of(
            Plan left, Plan right, JoinKind kind, List<HashJoin.Key> keys, @Nullable CompiledExpr condition) {
        JoinSpec join = new JoinSpec(kind, left.outputTypes(), right.outputTypes(), keys, condition);
        if (kind != JoinKind.NULL_AWARE_ANTI
                || (keys.size() == 1 && !keys.get(0).nullsMatch() && condition == null)) {
            return join;
        }
        // In the general form of NOT IN, a right row eliminates a left row unless the comparison is FALSE.
        List<Expr> columns = Exprs.columns(JoinKind.concatTypes(left, right), 0);
        List<Expr> conjuncts = new ArrayList<>();
        for (HashJoin.Key key : keys) {
            conjuncts.add(Call.of(
                    key.nullsMatch() ? Intrinsic.IS_NOT_DISTINCT_FROM : Intrinsic.EQUAL,
                    SqlType.BOOLEAN,
                    columns.get(key.left()),
                    columns.get(join.leftTypes.size() + key.right())));
        }
        if (condition != null) {
            conjuncts.add(condition.source());
        }
        return new JoinSpec(
                JoinKind.ANTI,
                join.leftTypes,
                join.rightTypes,
                List.of(),
                ExprCompiler.compile(Call.of(Intrinsic.IS_NOT_FALSE, SqlType.BOOLEAN, Logical.and(conjuncts))));
    }

    List<SqlType> outputTypes() {
        return kind.outputsRight()
                ? Stream.concat(leftTypes.stream(), rightTypes.stream()).toList()
                : leftTypes;
    }

    ComparisonType type(HashJoin.Key key) {
        return ComparisonType.of(leftTypes.get(key.left()), rightTypes.get(key.right()));
    }
    /** Returns whether a key compares the longs of its right column unchanged, and never matches NULL. */
    boolean comparesRightLongs(HashJoin.Key key) {
        SqlType right = rightTypes.get(key.right());
        return !key.nullsMatch()
                && right.representation() == Representation.LONG
                && leftTypes.get(key.left()).representation() == Representation.LONG
                && type(key).representation() == Representation.LONG
                && type(key).acceptsUnchanged(right);
    }

    /** Returns the same join for left rows that end with a row number. */
    JoinSpec withRowNumber() {
        return new JoinSpec(
                kind,
                BatchBuilder.withNumber(leftTypes),
                rightTypes,
                keys,
                condition == null
                        ? null
                        : ExprCompiler.compile(Exprs.remapColumns(
                                condition.source(), column -> column < leftTypes.size() ? column : column + 1)));
    }
}
