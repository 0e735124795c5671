package org.tarndb.planner.optimizer;

import java.util.List;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Sort;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.optimizer.statistics.RowEstimator;

/** The planner for ORDER BY, OFFSET and FETCH. It omits the sort for ordered input and uses top-N for a limit. */
final class SortPlanner {

    private final PhysicalPlanner planner;

    SortPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(Sort sort, RequiredProperties required) {
        List<SortKey> keys = sort.getCollation().getFieldCollations().stream()
                .map(key -> new SortKey(
                        key.getFieldIndex(),
                        key.getDirection().isDescending(),
                        key.nullDirection == RelFieldCollation.NullDirection.FIRST))
                .toList();
        double offset = sort.offset == null ? 0 : RowEstimator.count(sort.offset);
        double fetch = sort.fetch == null ? Double.POSITIVE_INFINITY : RowEstimator.count(sort.fetch);
        boolean limited = sort.offset != null || sort.fetch != null;
        List<SortKey> order = keys.isEmpty() && !limited ? required.order() : keys;
        double needed = Math.min(fetch, required.rows()) + offset;
        Candidate input = planner.plan(sort.getInput(), new RequiredProperties(order, needed));
        double rows = Math.min(Math.max(input.rows() - offset, 0), fetch);

        Expr offsetExpr = sort.offset == null ? null : Rexes.toExpr(sort.offset);
        Expr fetchExpr = sort.fetch == null ? null : Rexes.toExpr(sort.fetch);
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
}
