package org.tarndb.planner.optimizer.rewrite;

import java.util.BitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.predicate.ImplicationProver;

/**
 * A rewrite that makes an outer join inner if a condition above it rejects the rows that it extends with NULLs. Calcite's
 * rule does this only for a filter directly above the join, and not for IN lists or the conditions of other joins.
 */
public final class OuterJoins {
    private OuterJoins() {}

    /** Returns the same object if no join changes. */
    public static RelNode reduce(RelNode rel) {
        return hasCandidate(rel, false) ? reduce(rel, ImmutableBitSet.of()) : rel;
    }

    /** Returns whether a tree has an outer join whose rows a condition above it may reject. */
    private static boolean hasCandidate(RelNode rel, boolean isTested) {
        if (rel instanceof Join join) {
            JoinRelType type = join.getJoinType();
            return (isTested && type.isOuterJoin())
                    || hasCandidate(join.getLeft(), isTested || !type.generatesNullsOnRight())
                    || hasCandidate(join.getRight(), isTested || !type.generatesNullsOnLeft());
        }
        return rel instanceof SingleRel single
                ? hasCandidate(single.getInput(), isTested || rel instanceof Filter)
                : !(rel instanceof TableScan) && Lists.anyMatch(rel.getInputs(), input -> hasCandidate(input, false));
    }

    /** Rewrites a relation whose consumers ignore the rows with a NULL in any of the {@code required} columns. */
    private static RelNode reduce(RelNode rel, ImmutableBitSet required) {
        if (rel instanceof TableScan || (rel instanceof Filter filter && filter.getInput() instanceof TableScan)) {
            return rel;
        }
        if (rel instanceof Join join && !Rels.isVolatile(join)) {
            return reduceJoin(join, required);
        }
        ImmutableBitSet.Builder below = ImmutableBitSet.builder();
        if (rel instanceof Filter filter && !Rels.isVolatile(filter)) {
            below.addAll(required).addAll(rejectedNulls(filter.getCondition()));
        } else if (!required.isEmpty() && rel instanceof Project project && !Rels.isVolatile(project)) {
            for (int column : required) {
                if (project.getProjects().get(column) instanceof RexInputRef input) {
                    below.set(input.getIndex());
                }
            }
        }
        ImmutableBitSet columns = below.build();
        return Rels.mapInputs(rel, input -> reduce(input, columns));
    }

    private static RelNode reduceJoin(Join join, ImmutableBitSet required) {
        int leftWidth = Rels.width(join.getLeft());

        JoinRelType type = join.getJoinType();
        if (type.generatesNullsOnLeft() && !leftFields(required, leftWidth).isEmpty()) {
            type = type.cancelNullsOnLeft();
        }
        if (type.generatesNullsOnRight() && required.length() > leftWidth) {
            type = type.cancelNullsOnRight();
        }
        RelNode left = join.getLeft();
        if (hasCandidate(left, true)) {
            boolean keepsLeft = type.generatesNullsOnRight() || type == JoinRelType.ANTI;
            left = reduce(left, leftFields(keepsLeft ? required : forMatch(join, required), leftWidth));
        }
        RelNode right = join.getRight();
        if (hasCandidate(right, true)) {
            right = reduce(
                    right, rightFields(type.generatesNullsOnLeft() ? required : forMatch(join, required), leftWidth));
        }
        return type == join.getJoinType() && left == join.getLeft() && right == join.getRight()
                ? join
                : Rels.join(left, right, join.getCondition(), type);
    }

    private static ImmutableBitSet forMatch(Join join, ImmutableBitSet required) {
        return required.union(rejectedNulls(join.getCondition()));
    }

    // The methods of ImmutableBitSet for the next two tasks visit every bit, which makes a wide join quadratic.

    /** Returns the fields of a join that belong to its left input. */
    private static ImmutableBitSet leftFields(ImmutableBitSet fields, int leftWidth) {
        return fields.length() <= leftWidth ? fields : fields.intersect(ImmutableBitSet.range(leftWidth));
    }

    /** Returns the fields of a join that belong to its right input, numbered within that input. */
    private static ImmutableBitSet rightFields(ImmutableBitSet fields, int leftWidth) {
        ImmutableBitSet.Builder right = ImmutableBitSet.builder();
        for (int field = fields.nextSetBit(leftWidth); field >= 0; field = fields.nextSetBit(field + 1)) {
            right.set(field - leftWidth);
        }
        return right.build();
    }

    private static ImmutableBitSet rejectedNulls(RexNode node) {
        Expr condition = Rexes.toExpr(node);
        ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
        for (Expr conjunct : Exprs.conjuncts(condition)) {
            BitSet used = new BitSet();
            Exprs.forEach(conjunct, part -> {
                if (part instanceof ColumnRef column && !used.get(column.index())) {
                    used.set(column.index());
                    if (ImplicationProver.rejectsNull(conjunct, column::equals)) {
                        columns.set(column.index());
                    }
                }
            });
        }
        return columns.build();
    }
}
