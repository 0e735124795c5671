package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.SqlType;

/**
 * The rules that move conditions and join keys to the inputs of a join. Calcite's FilterJoinRule copies the row types
 * for each match, and infers equalities although equality is not transitive across types.
 */
final class JoinFilters {
    private final int leftWidth;

    // The conjuncts or key expressions that move to each input.
    private final List<RexNode> left = new ArrayList<>(0);
    private final List<RexNode> right = new ArrayList<>(0);

    private JoinFilters(int leftWidth) {
        this.leftWidth = leftWidth;
    }

    /** Returns the replacement for a join and the conjuncts above it, none of them volatile, or null if nothing moves. */
    static @Nullable RelNode push(List<RexNode> above, Join join) {
        JoinFilters inputs = new JoinFilters(Rels.width(join.getLeft()));
        JoinRelType type = join.getJoinType() == JoinRelType.INNER ? JoinRelType.INNER : inputs.reduce(join, above);
        List<RexNode> written = Rexes.conjuncts(join.getCondition());
        boolean onlyKeys = LogicalRules.onlyEquatesInputs(join);
        List<RexNode> within = onlyKeys ? written : Lists.map(written, JoinFilters::collapse);
        boolean collapsed = !onlyKeys && !within.equals(written);
        List<RexNode> remaining = new ArrayList<>();
        for (int i = 0; i < above.size(); i++) {
            RexNode conjunct = collapse(above.get(i));
            if (!inputs.take(conjunct, type.canPushLeftFromAbove(), type.canPushRightFromAbove())) {
                remaining.add(conjunct);
            }
        }
        if (!remaining.isEmpty() && type.canPushIntoFromAbove()) {
            within = Lists.concat(within, remaining);
            remaining = List.of();
            onlyKeys = false;
        }
        if (!onlyKeys) {
            within = Lists.filter(
                    within,
                    conjunct -> !inputs.take(conjunct, type.canPushLeftFromWithin(), type.canPushRightFromWithin()));
        }
        if (!collapsed
                && inputs.left.isEmpty()
                && inputs.right.isEmpty()
                && remaining.size() == above.size()
                && type == join.getJoinType()) {
            return null;
        }
        RelNode left = below(join.getLeft(), inputs.left);
        RelNode right = below(join.getRight(), inputs.right);
        return filter(join.copy(join.getTraitSet(), Rexes.and(within), left, right, type, false), remaining);
    }

    /** Moves conjuncts that are not volatile below a correlated join. Returns null if none moves. */
    static @Nullable RelNode push(List<RexNode> above, Correlate join) {
        JoinFilters inputs = new JoinFilters(Rels.width(join.getLeft()));
        boolean isInner = join.getJoinType() == JoinRelType.INNER;
        List<RexNode> remaining = Lists.filter(above, conjunct -> !inputs.take(conjunct, true, isInner));
        if (remaining.size() == above.size()) {
            return null;
        }
        List<RelNode> filtered = List.of(filter(join.getLeft(), inputs.left), filter(join.getRight(), inputs.right));
        return filter(join.copy(join.getTraitSet(), filtered), remaining);
    }

    private static RexNode collapse(RexNode conjunct) {
        return conjunct.getKind() == SqlKind.OR && operands(conjunct).size() == 2 ? collapseOr(conjunct) : conjunct;
    }

    /** Turns {@code a = b OR (a IS NULL AND b IS NULL)} into a comparison that can be a join key. */
    private static RexNode collapseOr(RexNode conjunct) {
        int first = operands(conjunct).get(0).isA(SqlKind.EQUALS) ? 0 : 1;
        RexNode equality = operands(conjunct).get(first);
        RexNode nulls = operands(conjunct).get(1 - first);
        if (!equality.isA(SqlKind.EQUALS) || !testsNulls(nulls)) {
            return conjunct;
        }
        List<RexNode> compared = operands(equality);
        List<RexNode> tested = Lists.map(operands(nulls), test -> operands(test).get(0));
        return tested.containsAll(compared) && compared.containsAll(tested)
                ? Rexes.toRex(Call.of(Intrinsic.IS_NOT_DISTINCT_FROM, SqlType.BOOLEAN, Rexes.toExpr(compared)))
                : conjunct;
    }

    private static List<RexNode> operands(RexNode call) {
        return ((RexCall) call).operands;
    }

    private static boolean testsNulls(RexNode node) {
        return node.isA(SqlKind.AND) && Lists.allMatch(operands(node), operand -> operand.isA(SqlKind.IS_NULL));
    }

    /**
     * Returns a join whose inputs compute the expressions that it equates, or null if there are none. An input also
     * computes a whole condition that cannot fail and ignores the other input, instead of testing every pair of rows.
     */
    static @Nullable RelNode projectKeys(Join join) {
        return new JoinFilters(Rels.width(join.getLeft())).withKeyColumns(join);
    }

    private @Nullable RelNode withKeyColumns(Join join) {
        RexNode whole = join.getCondition();
        boolean oneSided = whole instanceof RexCall
                && usesLeft(whole) != usesRight(whole)
                && !Exprs.canFail(Rexes.toExpr(whole))
                && take(whole, true, true);
        List<RexNode> conjuncts = Rexes.conjuncts(whole);
        for (RexNode key : Lists.filter(conjuncts, this::equatesInputs)) {
            Lists.filter(operands(key), RexCall.class::isInstance).forEach(operand -> take(operand, true, true));
        }
        if (left.isEmpty() && right.isEmpty()) {
            return null;
        }
        // Each input's new columns follow its old ones.
        int rightEnd = leftWidth + left.size() + Rels.width(join.getRight());
        IntUnaryOperator moved = field -> field < leftWidth ? field : field + left.size();
        UnaryOperator<RexNode> column = operand -> Rexes.reference(
                operand instanceof RexInputRef field
                        ? moved.applyAsInt(field.getIndex())
                        : usesLeft(operand)
                                ? leftWidth + left.indexOf(operand)
                                : rightEnd + right.indexOf(inRight(operand)),
                operand.getType());
        RexNode condition = oneSided
                ? column.apply(whole)
                : Rexes.and(Lists.map(
                        conjuncts,
                        conjunct -> conjunct instanceof RexCall key && equatesInputs(key)
                                ? key.clone(key.getType(), Lists.map(key.operands, column))
                                : Rels.remapFields(conjunct, moved)));
        return Rels.select(
                Rels.join(append(join.getLeft(), left), append(join.getRight(), right), condition, join.getJoinType()),
                Lists.map(ImmutableBitSet.range(Rels.width(join)).toList(), moved::applyAsInt));
    }

    /** Returns whether a conjunct equates a value of one input with a value of the other. */
    private boolean equatesInputs(RexNode conjunct) {
        return (conjunct.isA(SqlKind.EQUALS) || conjunct.isA(SqlKind.IS_NOT_DISTINCT_FROM))
                && usesLeft(conjunct)
                && usesRight(conjunct)
                && Lists.allMatch(operands(conjunct), operand -> usesLeft(operand) != usesRight(operand));
    }

    private static RelNode append(RelNode input, List<RexNode> columns) {
        List<RexNode> all = Rexes.toRex(Rels.columns(input));
        all.addAll(columns);
        return Rels.projectNodes(input, all);
    }

    /** Returns the type of a join without the NULL extensions that some conjuncts reject. */
    private JoinRelType reduce(Join join, List<RexNode> above) {
        JoinRelType type = join.getJoinType();
        for (RexNode conjunct : above) {
            if ((type.generatesNullsOnLeft() && usesLeft(conjunct))
                    || (type.generatesNullsOnRight() && usesRight(conjunct))) {
                return RelOptUtil.simplifyJoin(join, ImmutableList.copyOf(above), type);
            }
        }
        return type;
    }

    /** Assigns an expression to an input that may take it and has all of its columns. Returns whether there is one. */
    private boolean take(RexNode node, boolean toLeft, boolean toRight) {
        if (toLeft && !usesRight(node)) {
            return left.add(node);
        }
        return toRight && !usesLeft(node) && right.add(inRight(node));
    }

    private RexNode inRight(RexNode node) {
        return Rels.remapFields(node, field -> field - leftWidth);
    }

    private boolean usesLeft(RexNode node) {
        return Rexes.usesFields(node, 0, leftWidth);
    }

    private boolean usesRight(RexNode node) {
        return Rexes.usesFields(node, leftWidth, Integer.MAX_VALUE);
    }

    /** Filters an input. If that is a join too, the conjuncts move on at once, so that its parent is built only once. */
    private static RelNode below(RelNode input, List<RexNode> conjuncts) {
        RelNode pushed = !conjuncts.isEmpty() && input instanceof Join join && !Rels.isVolatile(join)
                ? push(Rexes.conjuncts(Rexes.and(conjuncts)), join)
                : null;
        return pushed != null ? pushed : filter(input, conjuncts);
    }

    private static RelNode filter(RelNode input, List<RexNode> conjuncts) {
        return conjuncts.isEmpty() ? input : Rels.filter(input, List.of(Rexes.and(conjuncts)));
    }
}
