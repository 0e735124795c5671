package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.expr.Lists;

/**
 * The rule that moves the conditions in or above a join to its inputs. Calcite's FilterJoinRule is not used, because it
 * copies the row types for each match, and infers equalities although equality is not transitive across types.
 */
final class JoinFilters {
    private final int leftWidth;
    private final List<RexNode> left = new ArrayList<>();
    private final List<RexNode> right = new ArrayList<>();

    private JoinFilters(int leftWidth) {
        this.leftWidth = leftWidth;
    }

    /** Returns the replacement for a join and the conjuncts above it, none of them volatile, or null if nothing moves. */
    static @Nullable RelNode push(List<RexNode> above, Join join) {
        JoinFilters inputs = new JoinFilters(Rels.width(join.getLeft()));
        JoinRelType type = inputs.reduce(join, above);
        List<RexNode> within = new ArrayList<>(Rexes.conjuncts(join.getCondition()));
        List<RexNode> remaining = new ArrayList<>();
        for (RexNode written : above) {
            RexNode conjunct = written.isA(SqlKind.OR)
                            && Lists.anyMatch(((RexCall) written).getOperands(), operand -> operand.isA(SqlKind.AND))
                    ? RelOptUtil.collapseExpandedIsNotDistinctFromExpr(
                            (RexCall) written, Clusters.builder(join.getCluster()))
                    : written;
            if (inputs.take(conjunct, type.canPushLeftFromAbove(), type.canPushRightFromAbove())) {
                continue;
            }
            (type.canPushIntoFromAbove() ? within : remaining).add(conjunct);
        }
        within.removeIf(conjunct -> inputs.take(conjunct, type.canPushLeftFromWithin(), type.canPushRightFromWithin()));
        if (inputs.left.isEmpty()
                && inputs.right.isEmpty()
                && remaining.size() == above.size()
                && type == join.getJoinType()) {
            return null;
        }
        return filter(
                Rels.join(
                        below(join.getLeft(), inputs.left),
                        below(join.getRight(), inputs.right),
                        Rexes.and(within),
                        type),
                remaining);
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

    /** Assigns a conjunct to an input that may take it and has all of its columns. Returns whether there is one. */
    private boolean take(RexNode conjunct, boolean toLeft, boolean toRight) {
        if (toLeft && !usesRight(conjunct)) {
            return left.add(conjunct);
        }
        return toRight && !usesLeft(conjunct) && right.add(Rels.remapFields(conjunct, field -> field - leftWidth));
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
