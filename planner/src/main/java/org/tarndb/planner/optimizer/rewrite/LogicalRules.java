package org.tarndb.planner.optimizer.rewrite;

import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterJoinRule;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.rel.rules.JoinPushExpressionsRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rex.RexNode;
import org.tarndb.storage.error.Cancellation;

/**
 * Heuristic rewrites that push filters down and merge projections. The rules are instantiated individually because
 * referring to Calcite's CoreRules would load hundreds of rule classes.
 */
public final class LogicalRules {

    private static final List<RelOptRule> RULES = List.of(
            toRule(FilterProjectTransposeRule.Config.DEFAULT.withCopyFilter(false)),
            new PushIntoJoinRule(FilterJoinRule.FilterIntoJoinRule.FilterIntoJoinRuleConfig.DEFAULT),
            new PushIntoJoinRule(FilterJoinRule.JoinConditionPushRule.JoinConditionPushRuleConfig.DEFAULT),
            toRule(FilterMergeRule.Config.DEFAULT),
            toRule(FilterAggregateTransposeRule.Config.DEFAULT),
            toRule(FilterSetOpTransposeRule.Config.DEFAULT),
            toRule(FilterCorrelateRule.Config.DEFAULT),
            toRule(ProjectMergeRule.Config.DEFAULT),
            toRule(ProjectRemoveRule.Config.DEFAULT),
            toRule(JoinPushExpressionsRule.Config.DEFAULT));

    private static final HepProgram PROGRAM =
            HepProgram.builder().addRuleCollection(RULES).build();

    private LogicalRules() {}

    private static RelOptRule toRule(RelRule.Config rule) {
        return rule.withRelBuilderFactory(Rels.FACTORY).toRule();
    }

    public static RelNode apply(RelNode rel, Cancellation cancellation) {
        HepPlanner planner = new HepPlanner(PROGRAM) {
            @Override
            protected void fireRule(RelOptRuleCall call) {
                cancellation.throwIfCancelled();
                if (isSafe(call)) {
                    super.fireRule(call);
                }
            }
        };
        planner.setRoot(rel);
        return planner.findBestExp();
    }

    /**
     * Rejects the matches for which Calcite's rules would change the result. A volatile expression must be neither copied nor
     * moved, and an aggregation without GROUP BY produces a row even if a filter below it rejects everything.
     */
    private static boolean isSafe(RelOptRuleCall call) {
        List<RelNode> moved =
                call.getRule() instanceof ProjectMergeRule ? List.of(call.<RelNode>rel(1)) : call.getRelList();
        return moved.stream().noneMatch(rel -> Rels.isVolatile(rel) || Rels.hasOneRow(rel));
    }

    /**
     * Calcite's rule for conditions in or above a join, without its inference of equalities. Equality is not transitive
     * across types: a CHAR value can equal two different VARCHAR values.
     */
    private static final class PushIntoJoinRule extends FilterJoinRule<FilterJoinRule.Config> {
        PushIntoJoinRule(FilterJoinRule.Config config) {
            super(config.withRelBuilderFactory(Rels.FACTORY)
                    .withDescription(config.getClass().getSimpleName())
                    .as(FilterJoinRule.Config.class));
        }

        @Override
        public void onMatch(RelOptRuleCall call) {
            perform(call, call.rels[0] instanceof LogicalFilter filter ? filter : null, call.rel(call.rels.length - 1));
        }

        @Override
        protected List<RexNode> inferJoinEqualConditions(List<RexNode> conditions, Join join) {
            return conditions;
        }
    }
}
