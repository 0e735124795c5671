package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.SnapshotScan.ColumnBounds;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.Values;
import org.tarndb.txn.snapshot.ColumnRange;
import org.tarndb.txn.snapshot.SnapshotColumn;

/**
 * The conversion of column bounds to ranges for pruning a table snapshot scan. Multiple points and intervals on a
 * column are widened to the smallest single range that contains them all.
 */
final class SnapshotRanges {
    private final SqlType type;
    private final EvaluationContext context;
    private boolean allowsNull;
    /** Both bounds are null while the range is empty. */
    private @Nullable Bound lower;

    private @Nullable Bound upper;

    private SnapshotRanges(SqlType type, EvaluationContext context) {
        this.type = type;
        this.context = context;
    }

    /**
     * Returns a range for each restricted column, or null if no row can match.
     *
     * @param table all columns of the table
     */
    static @Nullable List<ColumnRange> of(
            List<ColumnBounds> bounds, List<SnapshotColumn> table, EvaluationContext context) {
        List<ColumnRange> ranges = new ArrayList<>();
        for (ColumnBounds columnBounds : bounds) {
            SnapshotRanges hull =
                    new SnapshotRanges(table.get(columnBounds.column()).type(), context);
            hull.add(columnBounds.bounds());
            Bound low = hull.lower;
            Bound high = hull.upper;
            if (hull.allowsNull) {
                continue;
            }
            if (low == null || high == null) {
                return null;
            }
            if (low.value() != null || high.value() != null) {
                ranges.add(new ColumnRange(
                        columnBounds.column(), low.value(), low.inclusive(), high.value(), high.inclusive()));
            }
        }
        return ranges;
    }

    private void add(KeyBounds bounds) {
        bounds.points().forEach(alternatives -> alternatives.forEach(this::add));
        bounds.intervals().forEach(this::add);
    }

    private void add(KeyBounds.Point point) {
        Object rawValue = point.value().value(context);
        if (rawValue == null) {
            allowsNull |= point.matchesNull();
            return;
        }
        Object value = BoundValues.equal(type, point.value().source().type(), rawValue);
        if (value != null) {
            add(Bound.at(value, true), Bound.at(value, true));
        }
    }

    private void add(KeyBounds.Interval interval) {
        add(
                bound(interval.lower(), interval.lowerInclusive(), true),
                bound(interval.upper(), interval.upperInclusive(), false));
    }

    private Bound bound(@Nullable CompiledExpr expr, boolean inclusive, boolean isLower) {
        if (expr == null) {
            return Bound.OPEN;
        }
        Object value = expr.value(context);
        if (value == null) {
            return Bound.EMPTY;
        }
        SqlType from = expr.source().type();
        return isLower
                ? BoundValues.lower(type, from, value, inclusive)
                : BoundValues.upper(type, from, value, inclusive);
    }

    private void add(Bound low, Bound high) {
        if (isEmpty(low, high)) {
            return;
        }
        lower = lower == null ? low : widest(lower, low, -1);
        upper = upper == null ? high : widest(upper, high, 1);
    }

    private static boolean isEmpty(Bound low, Bound high) {
        if (low.kind() == Bound.Kind.EMPTY || high.kind() == Bound.Kind.EMPTY) {
            return true;
        }
        if (low.value() == null || high.value() == null) {
            return false;
        }
        int order = Values.compare(low.value(), high.value());
        return order > 0 || (order == 0 && !(low.inclusive() && high.inclusive()));
    }

    /** Returns the less restrictive bound. {@code side} is -1 for lower bounds and 1 for upper bounds. */
    private static Bound widest(Bound a, Bound b, int side) {
        if (a.value() == null || b.value() == null) {
            return Bound.OPEN;
        }
        int order = Values.compare(a.value(), b.value()) * side;
        if (order == 0) {
            return a.inclusive() ? a : b;
        }
        return order > 0 ? a : b;
    }
}
