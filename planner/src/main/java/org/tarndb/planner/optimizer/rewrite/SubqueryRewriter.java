package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A rewrite of subquery expressions to joins.
 *
 * <p>An EXISTS, IN or ANY that is a top-level conjunct of WHERE becomes a semi join, and its negation becomes an anti
 * join. The anti join condition is wrapped in {@code IS NOT FALSE} to preserve the three-valued logic of NOT IN and
 * ALL. Any other subquery becomes a column; see {@link SubqueryColumns}.
 */
public final class SubqueryRewriter {
    private SubqueryRewriter() {}

    public static RelNode rewrite(RelNode rel) {
        List<RelNode> inputs = new ArrayList<>();
        boolean changed = false;
        for (RelNode input : rel.getInputs()) {
            RelNode rewritten = rewrite(input);
            inputs.add(rewritten);
            changed |= rewritten != input;
        }
        RelNode result = changed ? rel.copy(rel.getTraitSet(), inputs) : rel;
        if (result instanceof Filter filter && RexUtil.SubQueryFinder.containsSubQuery(filter)) {
            return filter(filter);
        }
        if (result instanceof Project project && RexUtil.SubQueryFinder.containsSubQuery(project)) {
            return project(project);
        }
        if (result instanceof Join join && RexUtil.SubQueryFinder.containsSubQuery(join)) {
            return join(join);
        }
        return result;
    }

    private static RelNode filter(Filter filter) {
        List<RexNode> plain = new ArrayList<>();
        List<RexNode> withSubqueries = new ArrayList<>();
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
            (hasSubquery(conjunct) ? withSubqueries : plain).add(conjunct);
        }
        RelNode result = Rels.filter(filter.getInput(), plain);
        for (RexNode conjunct : withSubqueries) {
            RelNode semi = semiJoin(result, conjunct, filter.getVariablesSet());
            result = semi != null ? semi : filterByColumn(result, conjunct, filter.getVariablesSet());
        }
        return result;
    }

    static boolean hasSubquery(RexNode node) {
        return RexUtil.SubQueryFinder.find(node) != null;
    }

    /** Rewrites a conjunct to a semi or anti join. Returns null if it does not have a suitable form. */
    private static @Nullable RelNode semiJoin(RelNode left, RexNode conjunct, Set<CorrelationId> variables) {
        boolean negated = conjunct.getKind() == SqlKind.NOT;
        RexNode inner = negated ? ((RexCall) conjunct).getOperands().get(0) : conjunct;
        if (!(inner instanceof RexSubQuery query)
                || query.getKind() == SqlKind.SCALAR_QUERY
                || query.getOperands().stream().anyMatch(SubqueryRewriter::hasSubquery)) {
            return null;
        }
        Subquery subquery = Subquery.of(query, variables);
        JoinRelType type = negated ? JoinRelType.ANTI : JoinRelType.SEMI;
        CorrelationId variable = subquery.variable();
        if (variable == null) {
            RexNode match = subquery.match(left, left.getRowType().getFieldCount(), null);
            return Rels.join(left, subquery.rel(), negated ? isNotFalse(left, match) : match, type);
        }
        RexNode match = subquery.match(left, 0, variable);
        RexNode condition = negated ? isNotFalse(left, match) : match;
        List<RexNode> conditions = condition.isAlwaysTrue() ? List.of() : List.of(condition);
        return Rels.correlate(left, Rels.filter(subquery.rel(), conditions), variable, type);
    }

    private static RexNode isNotFalse(RelNode rel, RexNode match) {
        RexBuilder rex = rel.getCluster().getRexBuilder();
        return match.getType().isNullable() ? rex.makeCall(SqlStdOperatorTable.IS_NOT_FALSE, match) : match;
    }

    private static RelNode filterByColumn(RelNode input, RexNode conjunct, Set<CorrelationId> variables) {
        SubqueryColumns columns = new SubqueryColumns(input, variables);
        RexNode condition = columns.replace(conjunct);
        return Rels.firstFields(Rels.filter(columns.rel(), List.of(condition)), input);
    }

    private static RelNode project(Project project) {
        SubqueryColumns columns = new SubqueryColumns(project.getInput(), project.getVariablesSet());
        List<RexNode> expressions = new ArrayList<>();
        project.getProjects().forEach(expression -> expressions.add(columns.replace(expression)));
        return Rels.project(columns.rel(), expressions, project);
    }

    /** Rewrites subqueries in a join condition. For an inner join, the condition becomes a filter on a cross join. */
    private static RelNode join(Join join) {
        if (join.getJoinType() != JoinRelType.INNER) {
            return OuterJoinRewriter.rewrite(join);
        }
        RexBuilder rex = join.getCluster().getRexBuilder();
        RelNode pairs = Rels.join(join.getLeft(), join.getRight(), rex.makeLiteral(true), JoinRelType.INNER);
        return filter(LogicalFilter.create(pairs, join.getCondition(), ImmutableSet.copyOf(join.getVariablesSet())));
    }

    static TarnException unsupported(String feature) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, feature + " is not supported");
    }
}
