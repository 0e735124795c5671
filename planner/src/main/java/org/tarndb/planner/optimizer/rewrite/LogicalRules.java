package org.tarndb.planner.optimizer.rewrite;

import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterJoinRule;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.rel.rules.JoinPushExpressionsRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rex.RexUtil;

/**
 * Heuristic rewrites that push filters down and merge projections. The rules are instantiated individually because
 * referring to Calcite's CoreRules would load hundreds of rule classes.
 */
public final class LogicalRules {
    /** Pushes filters through deterministic projections only. A volatile expression must not be evaluated twice. */
    private static final RelOptRule FILTER_PAST_PROJECT = FilterProjectTransposeRule.Config.DEFAULT
            .withOperandFor(
                    Filter.class,
                    filter -> true,
                    Project.class,
                    project -> project.getProjects().stream().allMatch(RexUtil::isDeterministic))
            .withRelBuilderFactory(Rels.FACTORY)
            .toRule();

    private static final List<RelOptRule> RULES = List.of(
            FILTER_PAST_PROJECT,
            toRule(FilterJoinRule.FilterIntoJoinRule.FilterIntoJoinRuleConfig.DEFAULT),
            toRule(FilterJoinRule.JoinConditionPushRule.JoinConditionPushRuleConfig.DEFAULT),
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

    public static RelNode apply(RelNode rel) {
        HepPlanner planner = new HepPlanner(PROGRAM);
        planner.setRoot(rel);
        return planner.findBestExp();
    }
}
