package org.tarndb.planner.optimizer.rules;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;

/**
 * The rewrite of a join on {@code a = b OR c = d} to one equijoin for each operand, by {@link JoinExpandOrToUnionRule}.
 */
public final class OrExpansion implements RuleRunner.Conversion {
    /** Each operand reads both inputs again. */
    private static final int MAX_OPERANDS = 8;

    private OrExpansion() {}

    /** Returns an equivalent relation, or null if the rewrite does not apply. */
    public static @Nullable RelNode apply(Join join, RowEstimator estimator) {
        if (join.getJoinType() == JoinRelType.SEMI
                || !ColumnFacts.equalities(join).isEmpty()) {
            return null;
        }
        List<Expr> conjuncts = Rels.conjuncts(join.getCondition());
        for (Expr conjunct : conjuncts) {
            if (conjunct instanceof Logical or
                    && or.operands().size() <= MAX_OPERANDS
                    && Lists.allMatch(or.operands(), operand -> hasKey(join, operand))
                    && RuleGuards.canSplit(join)) {
                // The rule needs the OR at the top.
                List<Expr> others = Lists.filter(conjuncts, other -> other != conjunct);
                Expr condition = Logical.or(
                        Lists.map(or.operands(), operand -> Logical.and(Lists.concat(List.of(operand), others))));
                RelNode visible = Rels.join(
                        RuleRunner.input(join.getLeft()),
                        RuleRunner.input(join.getRight()),
                        condition,
                        join.getJoinType());
                RuleRunner runner = new RuleRunner(estimator, new OrExpansion());
                RelNode result = runner.run(RuleRunner.OR_TO_UNION, visible, 1);
                return result == null ? null : runner.convert(result);
            }
        }
        return null;
    }

    private static boolean hasKey(Join join, Expr condition) {
        return !ColumnFacts.equalities((Join) Rels.join(join.getLeft(), join.getRight(), condition, JoinRelType.INNER))
                .isEmpty();
    }
}
