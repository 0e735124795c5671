package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyRanges;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.predicate.Sargable.Interval;
import org.tarndb.planner.optimizer.predicate.Sargable.Point;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

/**
 * An immutable set of values for one term, possibly including NULL. It is stored as ranges of encoded keys, so type
 * conversions, padding and NULLs behave exactly as in an index scan.
 */
final class KeyDomain {
    /** The inclusive lower bound of all non-NULL keys, whose first byte is 1. */
    private static final byte[] NON_NULL_START = {1};
    /** The exclusive upper bound of all non-NULL keys. */
    private static final byte[] NON_NULL_END = {2};

    /** Sorted, disjoint, half-open ranges. A null end is unbounded. */
    private final List<KeyRange> ranges;

    private KeyDomain(List<KeyRange> ranges) {
        this.ranges = ranges;
    }

    /** Returns exactly the values that satisfy a condition, or null if its bounds are inexact or not literals. */
    static @Nullable KeyDomain exactly(Sargable sargable, SqlType type) {
        return sargable.exact() && sargable.isLiteral() ? ofLiterals(sargable, type) : null;
    }

    /** Returns a superset of the values that satisfy a condition for any parameter values. */
    static KeyDomain supersetOf(Sargable sargable, SqlType type) {
        if (sargable.isLiteral()) {
            return ofLiterals(sargable, type);
        }
        boolean mayBeNull = false;
        List<Interval> intervals = new ArrayList<>();
        for (Point point : sargable.points()) {
            mayBeNull |= point.match() == KeyBounds.Match.NOT_DISTINCT;
            Expr value = point.value() instanceof Literal literal
                            && literal.value() != null
                            && point.match() != KeyBounds.Match.ANY_ELEMENT
                    ? literal
                    : null;
            intervals.add(new Interval(value, true, value, true));
        }
        for (Interval interval : sargable.intervals()) {
            intervals.add(new Interval(
                    literal(interval.lower()),
                    interval.lowerInclusive(),
                    literal(interval.upper()),
                    interval.upperInclusive()));
        }
        if (mayBeNull) {
            return new KeyDomain(List.of(KeyRange.all()));
        }
        return ofLiterals(new Sargable(sargable.term(), List.of(), intervals, false), type);
    }

    private static @Nullable Expr literal(@Nullable Expr bound) {
        return bound instanceof Literal ? bound : null;
    }

    private static KeyDomain ofLiterals(Sargable sargable, SqlType type) {
        KeyCodec codec = KeyCodec.of(List.of(new KeyPart(type, true, false, false)), List.of(0));
        return new KeyDomain(KeyRanges.ofLiterals(Sargable.keyBounds(List.of(sargable)), codec));
    }

    /** Returns all non-NULL values except the specified literals. */
    static KeyDomain allExcept(Sargable excluded, SqlType type) {
        List<KeyRange> others = new ArrayList<>();
        byte[] from = NON_NULL_START;
        for (KeyRange range : ofLiterals(excluded, type).ranges) {
            byte[] start = Objects.requireNonNull(range.from());
            if (compare(from, start) < 0) {
                others.add(new KeyRange(from, true, start, false));
            }
            from = Objects.requireNonNull(range.to());
        }
        others.add(new KeyRange(from, true, NON_NULL_END, false));
        return new KeyDomain(others);
    }

    KeyDomain intersect(KeyDomain other) {
        List<KeyRange> intersection = new ArrayList<>();
        for (KeyRange a : ranges) {
            for (KeyRange b : other.ranges) {
                byte[] from =
                        a.from() == null || (b.from() != null && compare(b.from(), a.from()) > 0) ? b.from() : a.from();
                byte[] to = a.to() == null || (b.to() != null && compare(b.to(), a.to()) < 0) ? b.to() : a.to();
                if (from == null || to == null || compare(from, to) < 0) {
                    intersection.add(new KeyRange(from, true, to, to == null));
                }
            }
        }
        return new KeyDomain(intersection);
    }

    boolean isSubsetOf(KeyDomain other) {
        return ranges.stream().allMatch(range -> other.ranges.stream().anyMatch(whole -> contains(whole, range)));
    }

    private static boolean contains(KeyRange whole, KeyRange part) {
        boolean fromInside = whole.from() == null || (part.from() != null && compare(whole.from(), part.from()) <= 0);
        boolean toInside = whole.to() == null || (part.to() != null && compare(part.to(), whole.to()) <= 0);
        return fromInside && toInside;
    }

    private static int compare(byte[] a, byte[] b) {
        return Arrays.compareUnsigned(a, b);
    }
}
