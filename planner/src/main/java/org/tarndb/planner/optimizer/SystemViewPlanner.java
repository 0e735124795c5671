package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.VirtualScan;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.type.SqlType;

/** The planner for scans of system views. It searches the key that the conditions limit to the fewest values. */
final class SystemViewPlanner {
    /** The cost of computing one row of a view. */
    private static final double ROW_COST = 8;

    private static final int NAMES_PER_PREFIX = 20;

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
        TableTerms terms = TableTerms.ofColumns(view.columnTypes());
        List<@Nullable Sargable> bounds = new ArrayList<>();
        Rexes.toExpr(conjuncts).forEach(conjunct -> bounds.add(Sargable.of(conjunct, terms)));
        Sargable best = bounds.stream()
                .filter(bound -> bound != null && isSearchable(bound, view))
                .min(Comparator.comparing((Sargable bound) -> !view.keys().contains(bound.term()))
                        .thenComparingInt(SystemViewPlanner::valueCount)
                        .thenComparingInt(bound -> view.keys().indexOf(bound.term())))
                .orElse(null);
        double found = view.estimatedRows();
        double computed = found;
        VirtualScan.Search search = null;
        if (best != null) {
            VirtualTable.Column column = view.columns().get(best.term());
            search = new VirtualScan.Search(
                    best.term(), column.name(), column.type(), Sargable.keyBounds(List.of(best)));
            found *= Math.min(1, valueCount(best) / view.distinctValues(best.term()));
            computed = view.keys().contains(best.term()) ? found : computed;
        }
        double rows = found;
        List<RexNode> residual = new ArrayList<>();
        for (int i = 0; i < conjuncts.size(); i++) {
            if (best == null || !best.exact() || !best.equals(bounds.get(i))) {
                residual.add(conjuncts.get(i));
                rows *= estimator.selectivity(scan, conjuncts.get(i));
            }
        }
        Plan plan = view.scan(fields, search, found);
        if (!residual.isEmpty()) {
            plan = new Filter(plan, ExprCompiler.compile(Logical.and(Rexes.toExpr(residual, fields::indexOf))), rows);
        }
        return new Candidate(plan, computed * ROW_COST, !required.hasOrder());
    }

    private static int valueCount(Sargable bound) {
        return bound.intervals().isEmpty() ? bound.estimatedPoints() : NAMES_PER_PREFIX;
    }

    /** A column that is not a key is searched only for the values of outer rows, through a hash table. */
    private static boolean isSearchable(Sargable bound, VirtualTable view) {
        SqlType type = view.columnTypes().get(bound.term());
        if (!bound.intervals().isEmpty()) {
            Sargable.Interval interval = bound.intervals().get(0);
            return view.keys().contains(bound.term())
                    && type.equals(SqlType.NAME)
                    && bound.points().isEmpty()
                    && bound.intervals().size() == 1
                    && interval.lower() != null
                    && interval.upper() != null;
        }
        return bound.points().stream().noneMatch(point -> point.match() == KeyBounds.Match.NOT_DISTINCT)
                && (view.keys().contains(bound.term())
                        || ((type.equals(SqlType.OID) || type.equals(SqlType.NAME))
                                && bound.points().stream()
                                        .anyMatch(point ->
                                                Exprs.contains(point.value(), CorrelationRef.class::isInstance))));
    }
}
