package org.tarndb.planner.optimizer;

import java.util.List;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.optimizer.predicate.CorrelationScope;
import org.tarndb.planner.optimizer.predicate.RexToExpr;

/** The planner for ORDER BY, OFFSET and FETCH. It omits the sort for ordered input and uses top-N for a limit. */
final class SortPlanner {
    /** The row count assumed when LIMIT is a parameter. */
    private static final double DEFAULT_FETCH = 100;

    private final PhysicalPlanner planner;

    SortPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(Sort sort, RequiredProperties required, CorrelationScope scope) {
        List<SortKey> keys = AggregatePlanner.sortKeys(sort.getCollation().getFieldCollations());
        double offset = estimateCount(sort.offset, 0);
        double fetch = estimateCount(sort.fetch, Double.POSITIVE_INFINITY);
        boolean limited = sort.offset != null || sort.fetch != null;
        List<SortKey> order = keys.isEmpty() && !limited ? required.order() : keys;
        double needed = Math.min(fetch, required.rows()) + offset;
        Candidate input = planner.plan(sort.getInput(), new RequiredProperties(order, needed), scope);
        double rows = Math.min(Math.max(input.rows() - offset, 0), fetch);
        RexToExpr toExpr = new RexToExpr(scope);
        Expr offsetExpr = sort.offset == null ? null : toExpr.convert(sort.offset);
        Expr fetchExpr = sort.fetch == null ? null : toExpr.convert(sort.fetch);
        Plan plan = input.plan();
        double cost = input.cost();
        if (!keys.isEmpty() && !input.ordered()) {
            if (fetchExpr != null) {
                plan = TopN.of(plan, keys, offsetExpr, fetchExpr, false, rows);
                return new Candidate(plan, cost + Cost.topN(input.rows(), fetch + offset), isPrefix(required, keys));
            }
            plan = new org.tarndb.planner.exec.sort.Sort(plan, keys);
            cost += Cost.sort(input.rows());
        }
        if (limited) {
            plan = Limit.of(plan, offsetExpr, fetchExpr, rows);
        }
        boolean ordered = keys.isEmpty() && !limited ? input.ordered() : isPrefix(required, keys);
        return new Candidate(plan, cost, ordered);
    }

    private static boolean isPrefix(RequiredProperties required, List<SortKey> keys) {
        return required.order().size() <= keys.size()
                && keys.subList(0, required.order().size()).equals(required.order());
    }

    private static double estimateCount(@Nullable RexNode node, double defaultValue) {
        if (node == null) {
            return defaultValue;
        }
        return node instanceof RexLiteral literal && !literal.isNull()
                ? RexLiteral.bigDecimalValue(literal).doubleValue()
                : defaultValue == 0 ? 0 : DEFAULT_FETCH;
    }
}
