package org.tarndb.planner.optimizer.statistics;

import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.KeyRanges;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.tree.KeyRange;

/** Row estimates for key bounds. Literal bounds are counted in the B+tree, and others are estimated from samples. */
public final class KeyRangeEstimator {
    private static final double OPEN_RANGE = 1 / 3.0;
    private static final double CLOSED_RANGE = 1 / 9.0;

    private final TableStatistics statistics;

    public KeyRangeEstimator(TableStatistics statistics) {
        this.statistics = statistics;
    }

    /**
     * Estimates the number of rows within the bounds.
     *
     * @param index the index, or null for the primary key
     * @param bounds one bound per leading key part; only the last may have intervals
     */
    public double rows(TableDef table, @Nullable IndexDef index, List<Sargable> bounds) {
        if (bounds.isEmpty()) {
            return statistics.entries(table, index);
        }
        OptionalDouble exactCount = exactCount(table, index, bounds);
        if (exactCount.isPresent()) {
            return exactCount.getAsDouble();
        }
        Sargable last = bounds.get(bounds.size() - 1);
        int points = last.intervals().isEmpty() ? bounds.size() : bounds.size() - 1;
        double rows = points == 0 ? statistics.entries(table, index) : statistics.rowsPerValue(table, index, points);
        for (Sargable bound : bounds.subList(0, points)) {
            rows *= bound.estimatedPoints();
        }
        if (points < bounds.size()) {
            rows *= fraction(last);
        }
        return Math.min(rows, statistics.entries(table, index));
    }

    /** Returns the default selectivity of intervals whose end values are unknown. */
    static double fraction(Sargable intervals) {
        double fraction = 0;
        for (Sargable.Interval interval : intervals.intervals()) {
            int ends = (interval.lower() == null ? 0 : 1) + (interval.upper() == null ? 0 : 1);
            fraction += ends == 0 ? 0.9 : ends == 1 ? OPEN_RANGE : CLOSED_RANGE;
        }
        return Math.min(1, fraction);
    }

    /** Counts the rows if all bounds are literals and all but the last are single values. Otherwise returns empty. */
    private OptionalDouble exactCount(TableDef table, @Nullable IndexDef index, List<Sargable> bounds) {
        boolean points = bounds.subList(0, bounds.size() - 1).stream().allMatch(Sargable::isPoint);
        if (!points || !bounds.stream().allMatch(Sargable::isLiteral)) {
            return OptionalDouble.empty();
        }
        KeyCodec codec = index == null ? table.keyCodec() : table.indexCodec(index);
        double rows = 0;
        for (KeyRange range : KeyRanges.ofLiterals(Sargable.keyBounds(bounds), codec)) {
            rows += statistics.rows(table, index, range);
        }
        return OptionalDouble.of(rows);
    }
}
