package org.tarndb.planner.optimizer.statistics;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyRanges;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.txn.view.TableView;

/** Row estimates for searches. Bounds whose values are known are counted in the store, and others are sampled. */
public final class KeyRangeEstimator {
    private static final double OPEN_RANGE = 1 / 3.0;

    /** The share of an index beyond a bound that cannot be counted. A needless table scan is the costlier mistake. */
    private static final double UNKNOWN_BOUND = 0.05;

    private static final double CLOSED_RANGE = 0.005;

    /** The number of ranges that one estimate counts. Each execution repeats that work. */
    private static final int MAX_COUNTED = 16;

    private final TableStatistics statistics;
    private final Map<KeyAccess, Double> estimates = new IdentityHashMap<>(2);

    public KeyRangeEstimator(TableStatistics statistics) {
        this.statistics = statistics;
    }

    /** Estimates the number of rows that a search reads. */
    public double rows(KeyAccess access) {
        if (access.isPrimaryKeyLookup()) {
            return Math.min(1, statistics.rows(access.table()));
        }
        if (!access.isBounded() && access.index() != null && access.index().coversAllRows()) {
            return statistics.rows(access.table());
        }
        Double rows = estimates.get(access);
        if (rows == null) {
            rows = estimate(access);
            estimates.put(access, rows);
        }
        return rows;
    }

    private double estimate(KeyAccess access) {
        boolean isLongList = listsValues(access) && seeks(access) > MAX_COUNTED;
        return access.listsUniqueKeys()
                        || isLongList
                        || access.anyValue(value -> !PlanGuards.isObservable(value))
                        || (!access.isBounded() && access.index() == null)
                        || (!statistics.observesParameters(access.table())
                                && access.anyValue(PlanGuards::usesParameters))
                ? guess(access)
                : observe(access);
    }

    private double observe(KeyAccess access) {
        IndexDef index = access.index();
        KeyBounds bounds = access.keyBounds();
        boolean usesParameters = access.anyValue(PlanGuards::usesParameters);
        return statistics.observe(
                access.table(),
                access.withoutConditions(),
                (view, values) -> {
                    if (usesParameters && PlanGuards.isPreparing(values)) {
                        return Double.NaN;
                    }
                    List<KeyRange> ranges = new KeyRanges(view, index, values).of(bounds);
                    return count(view, index, ranges);
                },
                () -> guess(access));
    }

    private static double count(TableView view, @Nullable IndexDef index, List<KeyRange> ranges) {
        int counted = Math.min(ranges.size(), MAX_COUNTED);
        double rows = 0;
        for (int i = 0; i < counted; i++) {
            KeyRange range = ranges.get((int) ((long) i * ranges.size() / counted));
            rows += index == null ? view.estimate(range) : view.estimate(index, range);
        }
        return counted == 0 ? 0 : rows * ranges.size() / counted;
    }

    private static boolean listsValues(KeyAccess access) {
        return access.listedParts() == access.bounds().size()
                && Lists.allMatch(access.alternatives(), KeyRangeEstimator::listsValues);
    }

    /** Estimates the rows without the values of the bounds. */
    private double guess(KeyAccess access) {
        double entries = statistics.entries(access.table(), access.index());
        List<Sargable> bounds = access.bounds();
        if (!access.alternatives().isEmpty()) {
            return Math.min(
                    entries,
                    access.alternatives().stream().mapToDouble(this::guess).sum());
        }
        if (bounds.size() == 1
                && bounds.get(0).anyValue(value -> value.type().baseType().equals(SystemType.TID))) {
            return Math.min(entries, seeks(access));
        }
        List<Sargable.Interval> intervals =
                bounds.isEmpty() ? List.of() : bounds.get(bounds.size() - 1).intervals();
        int points = intervals.isEmpty() ? bounds.size() : bounds.size() - 1;
        double rows = statistics.rowsPerValue(access.table(), access.index(), points) * prefixes(access, points);
        double fraction = intervals.isEmpty() ? 1 : 0;
        for (Sargable.Interval interval : intervals) {
            int ends = (interval.lower() == null ? 0 : 1) + (interval.upper() == null ? 0 : 1);
            fraction += ends == 0 ? 0.9 : ends == 1 ? openRange(access) : CLOSED_RANGE;
        }
        return Math.min(rows * Math.min(1, fraction), entries);
    }

    /** A bound from another table gets the cautious guess, because the search is repeated for each row. */
    private double openRange(KeyAccess access) {
        boolean isUnknown = access.index() != null
                && (statistics.guards().hidesRows() || access.anyValue(value -> !PlanGuards.isObservable(value)))
                && !access.anyValue(
                        value -> Exprs.usesColumns(value) || Exprs.contains(value, CorrelationRef.class::isInstance));
        return isUnknown ? UNKNOWN_BOUND : OPEN_RANGE;
    }

    /** Estimates the number of separate key ranges in a search. */
    public double seeks(KeyAccess access) {
        return access.alternatives().isEmpty()
                ? prefixes(access, access.bounds().size())
                : access.alternatives().stream().mapToDouble(this::seeks).sum();
    }

    /** Estimates the number of combinations of the values or intervals of the leading key parts. */
    public double prefixes(KeyAccess access, int parts) {
        double combinations = 1;
        for (int part = 0; part < parts; part++) {
            Sargable bound = access.bounds().get(part);
            double values = bound.isUnrestricted()
                    ? statistics.rowsPerValue(access.table(), access.index(), part)
                            / statistics.rowsPerValue(access.table(), access.index(), part + 1)
                    : bound.intervals().size();
            for (Sargable.Point point : bound.points()) {
                values += point.match() == KeyBounds.Match.ANY_ELEMENT
                        ? statistics
                                .guards()
                                .size(
                                        point.value(),
                                        array -> array == null
                                                ? 0
                                                : SqlType.elements(array).size(),
                                        Sargable.ESTIMATED_ARRAY_LENGTH)
                        : 1;
            }
            combinations *= Math.max(1, values);
        }
        return combinations;
    }
}
