package org.tarndb.planner.optimizer.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.ColumnPruner;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.type.SqlType;

/**
 * The rewrite that removes rows without a match from a join input before it groups or hashes them, by a semi join with
 * a selective part of the other input (Seshadri et al., "Cost-Based Optimization for Magic", SIGMOD 1996). Calcite can
 * add a redundant semi join, but only with the whole other input, and cannot move it below an aggregation.
 */
public final class SemiJoinReduction {
    /** The number of parts of the other input that are tried for each key. */
    private static final int MAX_SOURCES = 3;

    /** A column that has all values of a join key, and perhaps others. */
    private record Source(RelNode rel, int column) {}

    private final RowEstimator estimator;
    private final double maxFraction;

    private final Map<Source, RelNode> valueLists = new HashMap<>();

    /** @param maxFraction the largest part of an input that a replacement may be expected to keep */
    public SemiJoinReduction(RowEstimator estimator, double maxFraction) {
        this.estimator = estimator;
        this.maxFraction = maxFraction;
    }

    /**
     * Returns replacements for one input of a join.
     *
     * @param target the input, possibly with further conditions
     */
    public List<RelNode> apply(Join join, boolean isRight, RelNode target) {
        JoinRelType type = join.getJoinType();
        boolean keepsUnmatched =
                isRight ? type.generatesNullsOnLeft() : type.generatesNullsOnRight() || type == JoinRelType.ANTI;
        // The right input of a semi or anti join is always hashed, even if it is the larger one.
        boolean isHashed = isRight && !type.projectsRight();
        if (keepsUnmatched) {
            return List.of();
        }
        RelNode other = isRight ? join.getLeft() : join.getRight();
        List<RelNode> replacements = new ArrayList<>();
        for (ColumnFacts.Equality key : RuleGuards.exactKeys(join)) {
            int column = isRight ? key.right() : key.left();
            if (!(isHashed || isGroupKey(target, column)) || !Rels.isRepeatable(target)) {
                continue;
            }
            List<Source> sources = new ArrayList<>();
            collect(other, isRight ? key.left() : key.right(), sources);
            sources.sort(Comparator.comparingInt(source -> Rels.countLeaves(source.rel)));
            int tried = 0;
            for (Source source : sources) {
                if (tried < MAX_SOURCES
                        && estimator.groups(source.rel, List.of(source.column))
                                <= maxFraction * estimator.groups(target, List.of(column))
                        && RuleGuards.canDuplicate(source.rel)) {
                    replacements.add(
                            reduce(target, column, valueLists.computeIfAbsent(source, SemiJoinReduction::values)));
                    tried++;
                }
            }
        }
        return replacements;
    }

    private static RelNode values(Source source) {
        return ColumnPruner.prune(Rels.select(source.rel, List.of(source.column)));
    }

    /** Returns the input column that a node passes on as a column, or -1. */
    private static int below(RelNode rel, int column) {
        if (rel instanceof Project project) {
            return project.getProjects().get(column) instanceof RexInputRef input ? input.getIndex() : -1;
        }
        if (rel instanceof Aggregate aggregate) {
            return column < aggregate.getGroupCount() ? aggregate.getGroupSet().nth(column) : -1;
        }
        return rel instanceof Filter ? column : -1;
    }

    private static boolean isGroupKey(RelNode rel, int column) {
        int input = below(rel, column);
        return input >= 0 && (rel instanceof Aggregate || isGroupKey(rel.getInput(0), input));
    }

    /** Adds the semi join below all aggregations that group by the column. */
    private static RelNode reduce(RelNode rel, int column, RelNode values) {
        if (isGroupKey(rel, column)) {
            return Rels.mapInputs(rel, input -> reduce(input, below(rel, column), values));
        }
        Expr condition = Call.of(
                Intrinsic.EQUAL,
                SqlType.BOOLEAN,
                Rels.columns(rel).get(column),
                new ColumnRef(Rels.width(rel), Rels.type(values, 0), true));
        return Rels.join(rel, values, condition, JoinRelType.SEMI);
    }

    /** Adds a relation, and those inputs of its joins from which a column takes its values. */
    private static void collect(RelNode rel, int column, List<Source> sources) {
        sources.add(new Source(rel, column));
        RelNode node = rel;
        int field = column;
        for (int input; (input = below(node, field)) >= 0; node = node.getInput(0)) {
            field = input;
        }
        if (!(node instanceof Join join)) {
            return;
        }
        int width = Rels.width(join.getLeft());
        boolean isRight = field >= width;
        int own = isRight ? field - width : field;
        collect(join.getInput(isRight ? 1 : 0), own, sources);
        if (join.getJoinType() == JoinRelType.INNER || join.getJoinType() == JoinRelType.SEMI) {
            for (ColumnFacts.Equality key : RuleGuards.exactKeys(join)) {
                if ((isRight ? key.right() : key.left()) == own) {
                    collect(join.getInput(isRight ? 0 : 1), isRight ? key.left() : key.right(), sources);
                    return;
                }
            }
        }
    }
}
