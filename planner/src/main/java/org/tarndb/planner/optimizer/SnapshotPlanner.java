package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.SnapshotRelation;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.SnapshotScan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.RowEstimator;

/**
 * The planner for table snapshot scans. It pushes column lists and value ranges down to the reader. The reader uses
 * ranges only to skip data by its statistics, so every condition is also applied as a filter.
 */
final class SnapshotPlanner {
    private final RowEstimator estimator;

    SnapshotPlanner(RowEstimator estimator) {
        this.estimator = estimator;
    }

    /**
     * Plans a filtered scan.
     *
     * @param fields the fields to output, in order; must include all fields used by the conjuncts
     */
    Candidate plan(
            TableScan scan,
            SnapshotRelation table,
            List<RexNode> conjuncts,
            List<Integer> fields,
            RequiredProperties required) {
        Plan plan = table.scan(fields, bounds(table, conjuncts));
        double perRow = 1;
        if (!conjuncts.isEmpty()) {
            double rows = table.rowCount();
            for (RexNode conjunct : conjuncts) {
                rows *= estimator.selectivity(scan, conjunct);
            }
            Expr condition = Logical.and(Rexes.toExpr(conjuncts, fields::indexOf));
            plan = new Filter(plan, ExprCompiler.compile(condition), rows);
            perRow += Cost.EVALUATE;
        }
        return new Candidate(plan, Cost.REOPEN + table.rowCount() * perRow, !required.hasOrder());
    }

    private static List<SnapshotScan.ColumnBounds> bounds(SnapshotRelation table, List<RexNode> conjuncts) {
        TableTerms terms = TableTerms.ofColumns(table.columnTypes());
        ScanConditions conditions = ScanConditions.of(Rexes.toExpr(conjuncts), terms);
        List<SnapshotScan.ColumnBounds> bounds = new ArrayList<>();
        for (int column = 0; column < table.columnTypes().size(); column++) {
            Sargable bound = conditions.bestBound(column);
            if (bound != null) {
                bounds.add(new SnapshotScan.ColumnBounds(column, Sargable.keyBounds(List.of(bound))));
            }
        }
        return bounds;
    }
}
