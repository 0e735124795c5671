package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.tree.KeyRange;

/** The conversion of {@link KeyBounds} to sorted, disjoint ranges of encoded keys. */
public final class KeyRanges {
    /** The marker byte that precedes a non-NULL value in a nullable key part. NULL markers sort around it. */
    private static final byte FIRST_VALUE = 1;

    private static final byte AFTER_VALUES = 2;

    private final KeyCodec codec;
    private final EvaluationContext context;

    private KeyRanges(KeyCodec codec, EvaluationContext context) {
        this.codec = codec;
        this.context = context;
    }

    /** Converts bounds that contain only literals. Used during planning, when no execution context exists. */
    public static List<KeyRange> ofLiterals(KeyBounds bounds, KeyCodec codec) {
        return of(bounds, codec, ConstantContext.INSTANCE);
    }

    static List<KeyRange> of(KeyBounds bounds, KeyCodec codec, EvaluationContext context) {
        if (bounds.isAll()) {
            return List.of(KeyRange.all());
        }
        KeyRanges ranges = new KeyRanges(codec, context);
        List<byte[]> prefixes = ranges.prefixes(bounds);
        List<KeyRange> result = new ArrayList<>();
        if (bounds.intervals().isEmpty()) {
            prefixes.forEach(prefix -> result.add(KeyRange.prefix(prefix)));
        } else {
            KeyPart part = codec.part(bounds.points().size());
            for (KeyBounds.Interval interval : bounds.intervals()) {
                ranges.addInterval(prefixes, part, interval, result);
            }
        }
        List<KeyRange> remaining = merge(result);
        for (KeyBounds excluded : bounds.excluded()) {
            for (KeyRange hole : of(excluded, codec, context)) {
                remaining = subtract(remaining, hole);
            }
        }
        return remaining;
    }

    private static List<KeyRange> subtract(List<KeyRange> ranges, KeyRange hole) {
        List<KeyRange> remaining = new ArrayList<>();
        for (KeyRange range : ranges) {
            if (precedes(range.from(), hole.from())) {
                remaining.add(
                        precedes(hole.from(), range.to())
                                ? new KeyRange(range.from(), true, hole.from(), false)
                                : range);
            }
            if (precedes(hole.to(), range.to())) {
                remaining.add(
                        precedes(range.from(), hole.to()) ? new KeyRange(hole.to(), true, range.to(), false) : range);
            }
        }
        return remaining;
    }

    /** Returns whether {@code a} sorts before {@code b}. Null is an unbounded end and sorts last. */
    private static boolean precedes(byte @Nullable [] a, byte @Nullable [] b) {
        return a != null && (b == null || Arrays.compareUnsigned(a, b) < 0);
    }

    /** Returns an encoded key prefix for every combination of the point values. */
    private List<byte[]> prefixes(KeyBounds bounds) {
        List<byte[]> prefixes = List.of(new byte[0]);
        KeyWriter writer = new KeyWriter();
        for (int i = 0; i < bounds.points().size(); i++) {
            KeyPart part = codec.part(i);
            List<byte[]> extended = new ArrayList<>();
            for (KeyBounds.Point point : bounds.points().get(i)) {
                for (Object value : point.keys(part.type(), context)) {
                    if (value != null || part.nullable()) {
                        writer.reset();
                        writer.putValue(part, value);
                        prefixes.forEach(prefix -> extended.add(concat(prefix, writer.toBytes())));
                    }
                }
            }
            prefixes = extended;
        }
        return prefixes;
    }

    private void addInterval(
            List<byte[]> prefixes, KeyPart part, KeyBounds.Interval interval, List<KeyRange> destination) {
        Bound lower = Bound.evaluate(part.type(), interval.lower(), interval.lowerInclusive(), true, context);
        Bound upper = Bound.evaluate(part.type(), interval.upper(), interval.upperInclusive(), false, context);
        if (lower.kind() == Bound.Kind.EMPTY || upper.kind() == Bound.Kind.EMPTY) {
            return;
        }
        for (byte[] prefix : prefixes) {
            byte[] from = part.descending() ? start(prefix, part, upper) : start(prefix, part, lower);
            byte[] to = part.descending() ? end(prefix, part, lower) : end(prefix, part, upper);
            if (from != null && (to == null || Arrays.compareUnsigned(from, to) < 0)) {
                destination.add(new KeyRange(from, true, to, false));
            }
        }
    }

    /** Returns the inclusive start key for a bound, or null if the bound is above all possible keys. */
    private byte @Nullable [] start(byte[] prefix, KeyPart part, Bound bound) {
        if (bound.value() == null) {
            return part.nullable() ? append(prefix, FIRST_VALUE) : prefix;
        }
        byte[] key = concat(prefix, encode(part, bound.value()));
        return bound.inclusive() ? key : KeyRange.successorOfPrefix(key);
    }

    /** Returns the exclusive end key for a bound, or null if the range is unbounded. */
    private byte @Nullable [] end(byte[] prefix, KeyPart part, Bound bound) {
        if (bound.value() == null) {
            return part.nullable() ? append(prefix, AFTER_VALUES) : KeyRange.successorOfPrefix(prefix);
        }
        byte[] key = concat(prefix, encode(part, bound.value()));
        return bound.inclusive() ? KeyRange.successorOfPrefix(key) : key;
    }

    private static byte[] encode(KeyPart part, Object value) {
        KeyWriter writer = new KeyWriter();
        writer.putValue(part, value);
        return writer.toBytes();
    }

    private static byte[] append(byte[] prefix, byte last) {
        byte[] longer = Arrays.copyOf(prefix, prefix.length + 1);
        longer[prefix.length] = last;
        return longer;
    }

    private static byte[] concat(byte[] prefix, byte[] rest) {
        byte[] both = Arrays.copyOf(prefix, prefix.length + rest.length);
        System.arraycopy(rest, 0, both, prefix.length, rest.length);
        return both;
    }

    /** Sorts half-open ranges and merges those that overlap or touch. */
    private static List<KeyRange> merge(List<KeyRange> ranges) {
        if (ranges.size() < 2) {
            return ranges;
        }
        ranges.sort((a, b) -> Arrays.compareUnsigned(a.from(), b.from()));
        List<KeyRange> merged = new ArrayList<>();
        KeyRange last = ranges.get(0);
        for (KeyRange next : ranges.subList(1, ranges.size())) {
            if (last.to() != null && Arrays.compareUnsigned(next.from(), last.to()) > 0) {
                merged.add(last);
                last = next;
            } else if (last.to() != null && (next.to() == null || Arrays.compareUnsigned(next.to(), last.to()) > 0)) {
                last = new KeyRange(last.from(), true, next.to(), false);
            }
        }
        merged.add(last);
        return merged;
    }

    static List<KeyRange> reversed(List<KeyRange> ranges) {
        List<KeyRange> reversed = new ArrayList<>(ranges);
        Collections.reverse(reversed);
        return reversed;
    }
}
