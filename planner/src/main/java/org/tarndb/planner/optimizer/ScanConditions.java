package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.optimizer.predicate.CorrelationScope;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.TableTerms;

/** The conjuncts that filter a scan, analyzed for use as key bounds. */
record ScanConditions(List<Condition> conditions) {
    /** A conjunct over the table's fields. {@code sargable} is null if it cannot be used as a key bound. */
    record Condition(RexNode rex, @Nullable Sargable sargable) {}

    static ScanConditions of(List<RexNode> conjuncts, CorrelationScope scope, TableTerms terms) {
        List<Condition> conditions = new ArrayList<>();
        for (RexNode conjunct : conjuncts) {
            conditions.add(new Condition(conjunct, Sargable.of(conjunct, scope, terms)));
        }
        return new ScanConditions(conditions);
    }

    /** A bound on one key part, and the conditions that it makes redundant. */
    record Bound(Sargable sargable, List<Condition> covered) {}

    /** Returns the best bound on a term, or null. Fewer values are preferred to more, and values to intervals. */
    @Nullable
    Bound bestBound(int term) {
        Condition points = null;
        for (Condition condition : conditions) {
            Sargable sargable = condition.sargable;
            if (sargable != null
                    && sargable.term() == term
                    && !sargable.points().isEmpty()
                    && (points == null || hasFewerPoints(sargable, points.sargable))) {
                points = condition;
            }
        }
        if (points != null && points.sargable != null) {
            return new Bound(points.sargable, points.sargable.exact() ? List.of(points) : List.of());
        }
        return interval(term);
    }

    private static boolean hasFewerPoints(Sargable a, @Nullable Sargable b) {
        return b == null || a.points().size() < b.points().size();
    }

    /** Combines lower and upper bounds from separate conditions into one interval. */
    private @Nullable Bound interval(int term) {
        Sargable merged = null;
        List<Condition> covered = new ArrayList<>();
        for (Condition condition : conditions) {
            Sargable sargable = condition.sargable;
            if (sargable == null
                    || sargable.term() != term
                    || sargable.intervals().isEmpty()) {
                continue;
            }
            Sargable both = merged == null ? sargable : merged.and(sargable);
            if (both != null) {
                merged = both;
                if (sargable.exact()) {
                    covered.add(condition);
                }
            }
        }
        return merged == null ? null : new Bound(merged, covered);
    }

    /** Returns the conditions that still need to be checked for each row. */
    List<RexNode> remaining(List<Condition> covered) {
        return conditions.stream()
                .filter(condition -> !covered.contains(condition))
                .map(Condition::rex)
                .toList();
    }

    List<RexNode> conjuncts() {
        return conditions.stream().map(Condition::rex).toList();
    }
}
