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
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.jspecify.annotations.Nullable;

/**
 * The rules that {@link LogicalRules} takes from Calcite, which move a filter below a set operation or
 * a correlated join. They need 600 classes, so only a query with such a filter loads them. They are instantiated
 * individually because referring to CoreRules would load hundreds more.
 */
final class CalciteRules {
    /** Simplification is disabled because it would evaluate expressions by Calcite's rules. */
    private static final RelBuilderFactory FACTORY = RelBuilder.proto(Contexts.of(
            RelBuilder.Config.DEFAULT.withSimplify(false).withSimplifyValues(false),
            (RelFactories.FilterFactory) (input, condition, variables) -> Rels.filter(input, List.of(condition))));

    private static final List<RelOptRule> RULES =
            List.of(toRule(FilterSetOpTransposeRule.Config.DEFAULT), toRule(FilterCorrelateRule.Config.DEFAULT));

    private CalciteRules() {}

    private static RelOptRule toRule(RelRule.Config rule) {
        return rule.withRelBuilderFactory(FACTORY).toRule();
    }

    /** Returns the result of the first rule that changes a filter, or null if there is none. */
    static @Nullable RelNode applyFirst(Filter filter) {
        for (RelOptRule rule : RULES) {
            if (rule.getOperand().getChildOperands().get(0).matches(filter.getInput())) {
                RuleCall call = new RuleCall(rule.getOperand(), filter, filter.getInput());
                if (rule.matches(call)) {
                    rule.onMatch(call);
                }
                if (call.result != null && !call.result.deepEquals(filter)) {
                    return call.result;
                }
            }
        }
        return null;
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
