package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.optimizer.predicate.RexFields;

/**
 * A rewrite of correlated joins to ordinary joins.
 *
 * <p>It applies when the correlation variable is used only in filters, with nothing above them but projections and at
 * most one aggregate without GROUP BY. The filters become the join condition, and the aggregate is grouped by the
 * columns that they compare:
 *
 * <pre>
 * Correlate INNER                          Project  ..., COALESCE(n, 0)
 *   left                                     Join LEFT  left.k = key
 *   Aggregate  COUNT(*) AS n          =&gt;       left
 *     Filter  key = left.k                     Aggregate  GROUP BY key, COUNT(*) AS n
 *       right                                    right
 * </pre>
 */
public final class Decorrelator {
    private final Correlate correlate;
    private final CorrelationId variable;
    private final RexBuilder rex;

    /** An uncorrelated relation and the correlated conditions removed from its filters. */
    private record PullResult(RelNode rel, List<RexNode> conditions) {}

    private Decorrelator(Correlate correlate) {
        this.correlate = correlate;
        this.variable = correlate.getCorrelationId();
        this.rex = correlate.getCluster().getRexBuilder();
    }

    /** Returns an equivalent uncorrelated join, or null if the rewrite does not apply. */
    public static @Nullable RelNode decorrelate(Correlate correlate) {
        Decorrelator decorrelator = new Decorrelator(correlate);
        RelNode scalar = decorrelator.decorrelateAggregate();
        return scalar != null ? scalar : decorrelator.decorrelateFilter();
    }

    private @Nullable RelNode decorrelateFilter() {
        PullResult pulled = pull(correlate.getRight());
        if (pulled == null) {
            return null;
        }
        RelNode left = correlate.getLeft();
        RexNode condition = joinCondition(pulled.conditions, field -> field + fieldCount(left));
        RelNode join = Rels.join(left, pulled.rel, condition, correlate.getJoinType());
        return join.getRowType().getFieldCount() == correlate.getRowType().getFieldCount()
                ? join
                : Rels.firstFields(join, correlate);
    }

    private static int fieldCount(RelNode rel) {
        return rel.getRowType().getFieldCount();
    }

    /** Rewrites correlated conditions to refer to the left fields followed by the right fields. */
    private RexNode joinCondition(List<RexNode> conditions, IntUnaryOperator rightFields) {
        List<RexNode> remapped = new ArrayList<>();
        conditions.forEach(condition -> remapped.add(condition.accept(new RexShuttle() {
            @Override
            public RexNode visitInputRef(RexInputRef input) {
                return new RexInputRef(rightFields.applyAsInt(input.getIndex()), input.getType());
            }

            @Override
            public RexNode visitFieldAccess(RexFieldAccess access) {
                return isVariable(access)
                        ? new RexInputRef(access.getField().getIndex(), access.getType())
                        : super.visitFieldAccess(access);
            }
        })));
        return RexUtil.composeConjunction(rex, remapped);
    }

    private boolean isVariable(RexNode node) {
        return node instanceof RexFieldAccess access
                && access.getReferenceExpr() instanceof RexCorrelVariable reference
                && reference.id.equals(variable);
    }

    /** Pulls correlated conditions out of a relation. Returns null if the variable is used anywhere else. */
    private @Nullable PullResult pull(RelNode rel) {
        if (!RexFields.uses(rel, variable)) {
            return new PullResult(rel, List.of());
        }
        if (rel instanceof Filter filter) {
            return pullFilter(filter);
        }
        return rel instanceof Project project ? pullProject(project) : null;
    }

    private @Nullable PullResult pullFilter(Filter filter) {
        PullResult input = pull(filter.getInput());
        if (input == null) {
            return null;
        }
        List<RexNode> conditions = new ArrayList<>(input.conditions);
        List<RexNode> uncorrelated = new ArrayList<>();
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
            (RexFields.uses(conjunct, variable) ? conditions : uncorrelated).add(conjunct);
        }
        return new PullResult(Rels.filter(input.rel, uncorrelated), conditions);
    }

    /** Pulls conditions above a projection, adding the fields that they need to its output. */
    private @Nullable PullResult pullProject(Project project) {
        if (project.containsOver()
                || project.getProjects().stream()
                        .anyMatch(e -> RexFields.uses(e, variable) || !RexUtil.isDeterministic(e))) {
            return null;
        }
        PullResult input = pull(project.getInput());
        if (input == null) {
            return null;
        }
        List<RexNode> expressions = new ArrayList<>(project.getProjects());
        TreeMap<Integer, Integer> newIndexes = new TreeMap<>();
        for (int field : RexFields.inputFields(input.conditions)) {
            newIndexes.put(field, expressions.size());
            expressions.add(rex.makeInputRef(input.rel, field));
        }
        RelNode wider = Rels.builder(correlate.getCluster())
                .push(input.rel)
                .project(expressions, List.of(), true)
                .build();
        List<RexNode> conditions = new ArrayList<>();
        input.conditions.forEach(condition ->
                conditions.add(Rels.remapFields(condition, field -> newIndexes.getOrDefault(field, field))));
        return new PullResult(wider, conditions);
    }

    /** Rewrites an aggregate without GROUP BY, which must produce a row even for an outer row with no matches. */
    private @Nullable RelNode decorrelateAggregate() {
        if (correlate.getJoinType() != JoinRelType.INNER && correlate.getJoinType() != JoinRelType.LEFT) {
            return null;
        }
        List<Project> projections = new ArrayList<>();
        RelNode node = correlate.getRight();
        while (node instanceof Project project
                && !project.containsOver()
                && project.getProjects().stream().noneMatch(e -> RexFields.uses(e, variable))) {
            projections.add(0, project);
            node = project.getInput();
        }
        if (!(node instanceof Aggregate aggregate)
                || !SubqueryColumns.hasOneRow(aggregate)
                || !isEmptySafe(aggregate)) {
            return null;
        }
        PullResult input = pull(aggregate.getInput());
        return input == null || input.conditions.isEmpty() ? null : groupAndJoin(aggregate, input, projections);
    }

    /**
     * Returns whether every aggregate has a known result for empty input: 0 for COUNT, otherwise NULL. SINGLE_VALUE is
     * excluded because it could fail for a group that no outer row refers to.
     */
    private static boolean isEmptySafe(Aggregate aggregate) {
        return aggregate.getAggCallList().stream()
                .allMatch(call -> switch (call.getAggregation().getKind()) {
                    case COUNT, SUM, AVG, MIN, MAX, ANY_VALUE, STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP -> true;
                    default -> false;
                });
    }

    private @Nullable RelNode groupAndJoin(Aggregate aggregate, PullResult input, List<Project> projections) {
        ImmutableBitSet keys = RexFields.inputFields(input.conditions);
        if (!input.conditions.stream().allMatch(this::isKeyEquality)) {
            return null;
        }
        List<AggregateCall> calls = new ArrayList<>();
        for (AggregateCall call : aggregate.getAggCallList()) {
            // Derive the type again: a group is never empty, so the result may no longer be nullable.
            calls.add(call.adaptTo(input.rel, call.getArgList(), call.filterArg, 0, keys.cardinality()));
        }
        RelNode groups = aggregate.copy(aggregate.getTraitSet(), input.rel, keys, null, calls);
        RelNode left = correlate.getLeft();
        RexNode condition = joinCondition(input.conditions, field -> fieldCount(left) + keys.indexOf(field));
        RelNode join = Rels.join(left, groups, condition, JoinRelType.LEFT);
        List<RexNode> values = new ArrayList<>(Rels.fields(join, 0, fieldCount(left)));
        int first = fieldCount(left) + keys.cardinality();
        for (int i = 0; i < aggregate.getAggCallList().size(); i++) {
            values.add(orZero(aggregate.getAggCallList().get(i), rex.makeInputRef(join, first + i)));
        }
        RelNode columns = Rels.builder(correlate.getCluster())
                .push(join)
                .project(values, List.of(), true)
                .build();
        return withProjects(columns, projections);
    }

    private boolean isKeyEquality(RexNode condition) {
        if (condition.getKind() != SqlKind.EQUALS) {
            return false;
        }
        List<RexNode> operands = ((RexCall) condition).getOperands();
        return (operands.get(0) instanceof RexInputRef && !RexFields.usesInput(operands.get(1)))
                || (operands.get(1) instanceof RexInputRef && !RexFields.usesInput(operands.get(0)));
    }

    private RexNode orZero(AggregateCall call, RexNode value) {
        if (call.getAggregation().getKind() != SqlKind.COUNT) {
            return value;
        }
        return rex.makeCall(
                call.getType(),
                SqlStdOperatorTable.CASE,
                List.of(rex.makeCall(SqlStdOperatorTable.IS_NULL, value), rex.makeZeroLiteral(call.getType()), value));
    }

    /** Applies the original projections to the aggregate's columns, which now follow the left fields. */
    private RelNode withProjects(RelNode joined, List<Project> projections) {
        int leftFields = fieldCount(correlate.getLeft());
        RelNode result = joined;
        for (Project project : projections) {
            List<RexNode> expressions = new ArrayList<>(Rels.fields(result, 0, leftFields));
            project.getProjects()
                    .forEach(expression -> expressions.add(Rels.remapFields(expression, field -> field + leftFields)));
            result = Rels.builder(correlate.getCluster())
                    .push(result)
                    .project(expressions, List.of(), true)
                    .build();
        }
        return result;
    }
}
