package org.tarndb.planner.optimizer.rewrite;

import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelHintsPropagator;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptRuleOperand;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.rel.rules.FilterSortTransposeRule;
import org.apache.calcite.rel.rules.JoinPushExpressionsRule;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.jspecify.annotations.Nullable;

/**
 * The rules that {@link LogicalRules} takes from Calcite, loaded by the first query that needs one. They are
 * instantiated individually because referring to CoreRules would load hundreds of rule classes.
 */
final class CalciteRules {
    /** Simplification is disabled because it would evaluate expressions by Calcite's rules. */
    private static final RelBuilderFactory FACTORY = RelBuilder.proto(Contexts.of(
            RelBuilder.Config.DEFAULT
                    .withSimplify(false)
                    .withSimplifyValues(false)
                    .withBloat(-1)
                    .withPruneInputOfAggregate(false),
            (RelFactories.ProjectFactory) (input, hints, nodes, names, variables) -> Rels.newProject(input, nodes),
            (RelFactories.FilterFactory) (input, condition, variables) -> Rels.filter(input, List.of(condition))));

    private static final List<RelOptRule> RULES = List.of(
            toRule(FilterProjectTransposeRule.Config.DEFAULT.withCopyFilter(false)),
            toRule(FilterMergeRule.Config.DEFAULT),
            toRule(FilterAggregateTransposeRule.Config.DEFAULT),
            toRule(FilterSetOpTransposeRule.Config.DEFAULT),
            toRule(FilterSortTransposeRule.Config.DEFAULT),
            toRule(FilterCorrelateRule.Config.DEFAULT),
            toRule(JoinPushExpressionsRule.Config.DEFAULT));

    private CalciteRules() {}

    private static RelOptRule toRule(RelRule.Config rule) {
        return rule.withRelBuilderFactory(FACTORY).toRule();
    }

    /** Returns the result of the first rule that changes a filter or a join, or null if there is none. */
    static @Nullable RelNode applyFirst(RelNode rel) {
        for (RelOptRule rule : RULES) {
            RuleCall call = match(rule.getOperand(), rel);
            if (call != null && rule.matches(call)) {
                rule.onMatch(call);
                if (call.result != null && !call.result.deepEquals(rel)) {
                    return call.result;
                }
            }
        }
        return null;
    }

    /** Matches a rule's pattern, which must consist of one node or of a node and its only input. */
    private static @Nullable RuleCall match(RelOptRuleOperand pattern, RelNode rel) {
        if (!pattern.matches(rel)) {
            return null;
        }
        if (pattern.getChildOperands().isEmpty()) {
            return new RuleCall(pattern, rel);
        }
        RelNode input = rel.getInput(0);
        return pattern.getChildOperands().get(0).matches(input) ? new RuleCall(pattern, rel, input) : null;
    }

    /** The nodes that a rule has matched, and their replacement. */
    private static final class RuleCall extends RelOptRuleCall {
        private @Nullable RelNode result;

        RuleCall(RelOptRuleOperand pattern, RelNode... nodes) {
            super(nodes[0].getCluster().getPlanner(), pattern, nodes, Map.of());
        }

        @Override
        public void transformTo(RelNode rel, Map<RelNode, RelNode> equivalents, RelHintsPropagator hints) {
            RelOptUtil.verifyTypeEquivalence(rels[0], rel, rule);
            result = rel;
        }
    }
}
