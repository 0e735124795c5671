package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyBounds.Match;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;

/**
 * A condition that can be used as an index search argument: it restricts one term to a list of values or intervals.
 *
 * @param term a column or indexed expression, numbered as in {@link TableTerms}
 * @param points the allowed values; empty if there are intervals
 * @param intervals the allowed intervals
 * @param exact true if this is equivalent to the original condition; false if it may select additional rows
 */
public record Sargable(int term, List<Point> points, List<Interval> intervals, boolean exact) {
    /** The assumed length of an array whose value is unknown. */
    public static final int ESTIMATED_ARRAY_LENGTH = 10;

    /** An allowed value, or an array of allowed values. */
    public record Point(Expr value, Match match) {}

    /** An interval of non-NULL values. A null end is unbounded. */
    public record Interval(
            @Nullable Expr lower,
            boolean lowerInclusive,
            @Nullable Expr upper,
            boolean upperInclusive) {}

    public Sargable {
        points = List.copyOf(points);
        intervals = List.copyOf(intervals);
    }

    /** Returns the bound for the key part that a skip scan passes over. */
    static Sargable unrestricted(int term) {
        return new Sargable(term, List.of(), List.of(), false);
    }

    public boolean isUnrestricted() {
        return points.isEmpty() && intervals.isEmpty();
    }

    /** Returns whether a test holds for any value or interval end. */
    public boolean anyValue(Predicate<Expr> test) {
        for (int i = 0; i < points.size(); i++) {
            if (test.test(points.get(i).value)) {
                return true;
            }
        }
        for (int i = 0; i < intervals.size(); i++) {
            Interval interval = intervals.get(i);
            if ((interval.lower != null && test.test(interval.lower))
                    || (interval.upper != null && test.test(interval.upper))) {
                return true;
            }
        }
        return false;
    }

    public boolean isPoint() {
        return intervals.isEmpty() && estimatedPoints() == 1;
    }

    /** Returns whether all values and interval ends are literals. */
    public boolean isLiteral() {
        return !anyValue(value -> !(value instanceof Literal));
    }

    /** Compiles scan bounds from one condition per leading key part. Only the last may have intervals. */
    public static KeyBounds keyBounds(List<Sargable> bounds) {
        List<List<KeyBounds.Point>> points = new ArrayList<>();
        List<KeyBounds.Interval> intervals = new ArrayList<>();
        for (Sargable bound : bounds) {
            if (bound.intervals().isEmpty()) {
                points.add(Lists.map(
                        bound.points(),
                        point -> new KeyBounds.Point(ExprCompiler.compile(point.value()), point.match())));
            }
            for (Interval interval : bound.intervals()) {
                intervals.add(KeyBounds.Interval.of(
                        interval.lower(), interval.lowerInclusive(), interval.upper(), interval.upperInclusive()));
            }
        }
        return new KeyBounds(points, intervals);
    }

    /** Analyzes a condition. Returns null if it cannot be used to search a key. */
    public static @Nullable Sargable of(Expr condition, TableTerms terms) {
        return new SargableMatcher(terms).match(condition);
    }

    /** Combines a lower and an upper bound on the same term into one interval. Returns null in all other cases. */
    public @Nullable Sargable and(Sargable other) {
        if (intervals.size() != 1 || other.intervals.size() != 1 || other.term != term) {
            return null;
        }
        Interval a = intervals.get(0);
        Interval b = other.intervals.get(0);
        boolean bothLower = a.lower != null && b.lower != null;
        boolean bothUpper = a.upper != null && b.upper != null;
        if (bothLower || bothUpper) {
            return null;
        }
        Interval low = a.lower != null ? a : b;
        Interval high = a.upper != null ? a : b;
        Interval merged = new Interval(low.lower, low.lowerInclusive, high.upper, high.upperInclusive);
        return new Sargable(term, List.of(), List.of(merged), exact && other.exact);
    }

    /** Returns roughly the number of allowed values, in constant time. */
    public int estimatedPoints() {
        boolean arrays = !points.isEmpty() && points.get(0).match == Match.ANY_ELEMENT;
        return points.size() * (arrays ? ESTIMATED_ARRAY_LENGTH : 1);
    }

    /** Returns the opposite comparison if this is a single interval with one end, otherwise null. */
    @Nullable
    Sargable complement() {
        Interval only = intervals.size() == 1 ? intervals.get(0) : null;
        if (only == null || (only.lower == null) == (only.upper == null)) {
            return null;
        }
        return new Sargable(
                term,
                List.of(),
                List.of(new Interval(
                        only.upper,
                        only.upper != null && !only.upperInclusive,
                        only.lower,
                        only.lower != null && !only.lowerInclusive)),
                exact);
    }

    /** Returns {@code term = x} if this is {@code term > x} or {@code term < x}, otherwise null. */
    @Nullable
    Sargable excludedEnd() {
        if (complement() == null || intervals.get(0).lowerInclusive || intervals.get(0).upperInclusive) {
            return null;
        }
        Interval only = intervals.get(0);
        Expr end = Objects.requireNonNull(only.lower != null ? only.lower : only.upper);
        return new Sargable(term, List.of(new Point(end, Match.EQUAL)), List.of(), true);
    }
}
