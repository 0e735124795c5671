package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.VirtualScan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.RowEstimator;

/** The planner for scans of system views. It searches the key that the conditions limit to the fewest values. */
final class SystemViewPlanner {
    /** The cost of computing one row of a view. */
    private static final double ROW_COST = 8;

    private SystemViewPlanner() {}

    /**
     * Plans a filtered scan.
     *
     * @param fields the fields to output, in order; must include all fields used by the conjuncts
     */
    static Candidate plan(
            RowEstimator estimator,
            TableScan scan,
            VirtualTable view,
            List<RexNode> conjuncts,
            List<Integer> fields,
            RequiredProperties required) {
        List<Expr> tests = Rexes.toExpr(conjuncts);
        ScanConditions conditions = ScanConditions.of(tests, TableTerms.ofColumns(view.columnTypes()));
        ScanConditions.Bound best = null;
        for (int key : view.keys()) {
            ScanConditions.Bound bound = conditions.bestBound(key);
            if (bound != null
                    && isValueList(bound.sargable())
                    && (best == null || bound.sargable().estimatedPoints() < best.sargable().estimatedPoints())) {
                best = bound;
            }
        }
        double scanned = view.estimatedRows();
        VirtualScan.Search search = null;
        if (best != null) {
            Sargable values = best.sargable();
            VirtualTable.Column column = view.columns().get(values.term());
            search = new VirtualScan.Search(
                    values.term(), column.name(), column.type(), Sargable.keyBounds(List.of(values)).points().get(0));
            scanned *= Math.min(1, values.estimatedPoints() / view.distinctValues(values.term()));
        }
        double rows = scanned;
        List<RexNode> residual = new ArrayList<>();
        for (int i = 0; i < conjuncts.size(); i++) {
            if (best == null || !best.covered().contains(tests.get(i))) {
                residual.add(conjuncts.get(i));
                rows *= estimator.selectivity(scan, conjuncts.get(i));
            }
        }
        Plan plan = view.scan(fields, search, scanned);
        if (!residual.isEmpty()) {
            plan = new Filter(plan, ExprCompiler.compile(Logical.and(Rexes.toExpr(residual, fields::indexOf))), rows);
        }
        return new Candidate(plan, scanned * ROW_COST, !required.hasOrder());
    }

    private static boolean isValueList(Sargable bound) {
        return bound.intervals().isEmpty()
                && bound.points().stream().noneMatch(point -> point.match() == KeyBounds.Match.NOT_DISTINCT);
    }
}
