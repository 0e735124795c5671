package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelHintsPropagator;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptRuleOperand;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.rel.rules.FilterSortTransposeRule;
import org.apache.calcite.rel.rules.JoinPushExpressionsRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;

/**
 * Heuristic rewrites that push filters down and merge projections. The rules are instantiated individually because
 * referring to Calcite's CoreRules would load hundreds of rule classes. They are applied directly to the tree, because
 * maintaining HepPlanner's graph takes longer than the rules themselves.
 */
public final class LogicalRules {

    private static final List<RelOptRule> RULES = List.of(
            toRule(FilterProjectTransposeRule.Config.DEFAULT.withCopyFilter(false)),
            toRule(FilterMergeRule.Config.DEFAULT),
            toRule(FilterAggregateTransposeRule.Config.DEFAULT),
            toRule(FilterSetOpTransposeRule.Config.DEFAULT),
            toRule(FilterSortTransposeRule.Config.DEFAULT),
            toRule(FilterCorrelateRule.Config.DEFAULT),
            toRule(ProjectMergeRule.Config.DEFAULT),
            toRule(ProjectRemoveRule.Config.DEFAULT),
            toRule(JoinPushExpressionsRule.Config.DEFAULT.withOperandSupplier(operand -> operand.operand(Join.class)
                    .predicate(LogicalRules::hasExpressions)
                    .anyInputs())));

    private final Cancellation cancellation;
    /** The result for each visited node. A node to which no rule applies is its own result. */
    private final Map<RelNode, RelNode> results = new HashMap<>();

    public LogicalRules(Cancellation cancellation) {
        this.cancellation = cancellation;
    }

    private static RelOptRule toRule(RelRule.Config rule) {
        return rule.withRelBuilderFactory(Rels.FACTORY).toRule();
    }

    /** Returns whether a join does more than compare columns. Calcite's rule would copy any join to find that out. */
    private static boolean hasExpressions(Join join) {
        return !Lists.allMatch(
                Rexes.conjuncts(join.getCondition()),
                conjunct -> conjunct.isA(SqlKind.EQUALS)
                        && Lists.allMatch(((RexCall) conjunct).getOperands(), RexInputRef.class::isInstance));
    }

    /** Returns whether each conjunct of a join equates a column of each input, so that no rule applies. */
    private static boolean onlyEquatesInputs(Join join) {
        return ColumnFacts.equalities(join).size()
                == Rexes.conjuncts(join.getCondition()).size();
    }

    /** Applies the rules from the root downward until none changes the tree. Skips the results of earlier calls. */
    public RelNode apply(RelNode original) {
        RelNode rel = original;
        while (!results.containsKey(rel)) {
            cancellation.throwIfCancelled();
            RelNode next = applyFirstRule(rel);
            if (next == null) {
                next = Rels.mapInputs(rel, this::apply);
            }
            if (next == rel) {
                results.put(rel, rel);
            }
            rel = next;
        }
        RelNode result = results.get(rel);
        results.put(original, result);
        return result;
    }

    /** Returns the result of the first rule that changes a node, or null if there is none. */
    private static @Nullable RelNode applyFirstRule(RelNode rel) {
        if (rel instanceof TableScan) {
            return null;
        }
        if (rel instanceof LogicalFilter filter && Rels.isVolatile(filter) && !Rels.isRepeatable(filter.getInput())) {
            RelNode pushed = pushBelowLock(filter.getInput(), Rexes.toExpr(filter.getCondition()));
            if (pushed != null) {
                return pushed;
            }
        }
        if (rel instanceof LogicalFilter filter
                && filter.getInput() instanceof LogicalProject project
                && Rels.isVolatile(project)) {
            return pushBelowVolatileColumns(filter, project);
        }
        if (rel instanceof LogicalFilter filter && filter.getInput() instanceof OperatorRel operator) {
            RelNode pushed = Rels.isVolatile(filter)
                    ? null
                    : pushBelowOperator(Rexes.conjuncts(filter.getCondition()), operator);
            return pushed != null ? pushed : limitRowNumbers(filter, operator);
        }
        if (rel instanceof LogicalFilter filter && filter.getInput() instanceof Join join) {
            return Rels.isVolatile(filter) || Rels.isVolatile(join)
                    ? null
                    : JoinFilters.push(Rexes.conjuncts(filter.getCondition()), join);
        }
        if (rel instanceof Join join) {
            if (onlyEquatesInputs(join)) {
                return null;
            }
            RelNode pushed = Rels.isVolatile(join) ? null : JoinFilters.push(List.of(), join);
            if (pushed != null) {
                return pushed;
            }
        }
        for (int i = 0; i < RULES.size(); i++) {
            RelOptRule rule = RULES.get(i);
            RuleCall call = match(rule.getOperand(), rel);
            if (call != null && rule.matches(call) && isSafe(call)) {
                rule.onMatch(call);
                if (call.result != null && !call.result.deepEquals(rel)) {
                    return call.result;
                }
            }
        }
        return null;
    }

    /** Moves the conditions that use no volatile value below a projection, so that it skips rows as in PostgreSQL. */
    private static @Nullable RelNode pushBelowVolatileColumns(LogicalFilter filter, LogicalProject project) {
        List<RexNode> below = new ArrayList<>();
        List<RexNode> above = new ArrayList<>();
        for (RexNode conjunct : Rexes.conjuncts(filter.getCondition())) {
            RexNode pushed = RelOptUtil.pushPastProject(conjunct, project);
            if (!Rexes.isVolatile(pushed)) {
                below.add(pushed);
            } else {
                above.add(conjunct);
            }
        }
        return below.isEmpty() ? null : Rels.filter(Rels.mapInputs(project, input -> Rels.filter(input, below)), above);
    }

    /** Moves the conditions on an operator's partition columns below it. */
    private static @Nullable RelNode pushBelowOperator(List<RexNode> conjuncts, OperatorRel operator) {
        List<RexNode> below = new ArrayList<>();
        List<RexNode> above = new ArrayList<>();
        for (RexNode conjunct : conjuncts) {
            boolean movable = operator.isBarrier()
                    ? isLeakproof(Rexes.toExpr(conjunct))
                    : !operator.partition().isEmpty()
                            && operator.partition().contains(Rexes.inputFields(List.of(conjunct)))
                            && !Exprs.contains(
                                    Rexes.toExpr(conjunct),
                                    part -> part instanceof Subquery && Exprs.usesColumns(part));
            (movable ? below : above).add(conjunct);
        }
        if (below.isEmpty()) {
            return null;
        }
        OperatorRel filtered = operator.copy(operator.getTraitSet(), List.of(Rels.filter(operator.getInput(0), below)));
        // A row lock can return a newer version of a row, which must pass the conditions too.
        if (operator.isFilterableLock()) {
            for (Expr condition : Rexes.toExpr(below)) {
                filtered = filtered.withCondition(condition, plan -> ((LockRows) plan).withCondition(condition));
            }
        }
        return Rels.filter(filtered, above);
    }

    /** Moves a volatile condition below the row lock whose columns it reads. Returns null if there is none. */
    private static @Nullable RelNode pushBelowLock(RelNode rel, Expr condition) {
        if (rel instanceof OperatorRel lock && lock.isFilterableLock()) {
            return pushBelowOperator(Rexes.toRex(List.of(condition)), lock);
        }
        if (!(rel instanceof LogicalProject project) || Rels.isVolatile(project)) {
            return null;
        }
        RelNode input = pushBelowLock(
                project.getInput(),
                Exprs.replaceColumns(
                        condition, column -> Rexes.toExpr(project.getProjects().get(column.index()))));
        return input == null ? null : project.copy(project.getTraitSet(), List.of(input));
    }

    /** Returns whether an expression passes the values of a row only to operators that neither fail nor have effects. */
    private static boolean isLeakproof(Expr expr) {
        boolean safe = expr instanceof ColumnRef
                || expr instanceof Logical
                || expr instanceof InSet
                || (expr instanceof Call call && call.function() instanceof Intrinsic operator && operator.isTest());
        return safe ? Lists.allMatch(Exprs.children(expr), LogicalRules::isLeakproof) : !Exprs.usesColumns(expr);
    }

    /** Limits the input of {@code row_number()} if there is only one partition and a filter bounds the number. */
    private static @Nullable RelNode limitRowNumbers(LogicalFilter filter, OperatorRel window) {
        List<SortKey> order = window.numbering();
        if (order == null) {
            return null;
        }
        RelNode input = window.getInput(0);
        for (Expr conjunct : Rels.conjuncts(filter.getCondition())) {
            Expr bound = upperBound(conjunct, Rels.width(input));
            if (bound != null
                    && window.partition().asList().stream().allMatch(column -> ColumnFacts.isConstant(input, column))
                    && Rels.isRepeatable(input)) {
                Expr zero = new Literal(SqlType.BIGINT, 0L);
                Expr positive = Call.of(Intrinsic.GREATER, SqlType.BOOLEAN, bound, zero);
                Expr count = bound instanceof Literal literal && literal.value() instanceof Long value
                        ? new Literal(SqlType.BIGINT, Math.max(0, value))
                        : new Case(List.of(new Case.When(positive, bound)), zero, SqlType.BIGINT);
                RelNode limited = window.withNumbering(null)
                        .copy(window.getTraitSet(), List.of(Rels.sort(input, order, null, count)));
                return filter.copy(filter.getTraitSet(), List.of(limited));
            }
        }
        return null;
    }

    /** Returns the integer that a condition does not allow a column at {@code first} or later to exceed, or null. */
    private static @Nullable Expr upperBound(Expr condition, int first) {
        if (!(condition instanceof Call call) || !(call.function() instanceof Intrinsic operator)) {
            return null;
        }
        int side = switch (operator) {
            case LESS, LESS_OR_EQUAL -> 0;
            case GREATER, GREATER_OR_EQUAL -> 1;
            case EQUAL -> call.arguments().get(0) instanceof ColumnRef ? 0 : 1;
            default -> -1;
        };
        if (side < 0 || !(call.arguments().get(side) instanceof ColumnRef column) || column.index() < first) {
            return null;
        }
        Expr value = call.arguments().get(1 - side);
        return (value instanceof Literal || value instanceof ParameterRef)
                        && value.type().kind().isInteger()
                ? value
                : null;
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

    /**
     * Rejects the matches for which Calcite's rules would change the result. A volatile expression must be neither copied nor
     * moved, and an aggregation without GROUP BY produces a row even if a filter below it rejects everything.
     */
    private static boolean isSafe(RelOptRuleCall call) {
        RelNode lowest = call.rels[call.rels.length - 1];
        if (Rels.isVolatile(lowest) || (lowest instanceof LogicalAggregate && Rels.hasOneRow(lowest))) {
            return false;
        }
        return call.getRule() instanceof ProjectMergeRule || !Rels.isVolatile(call.rels[0]);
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
