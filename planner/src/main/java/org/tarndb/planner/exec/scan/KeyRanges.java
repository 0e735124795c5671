package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.RowAddresses;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SystemType;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** The conversion of {@link KeyBounds} to sorted, disjoint ranges of encoded keys. */
public final class KeyRanges {
    /** The marker byte that precedes a non-NULL value in a nullable key part. NULL markers sort around it. */
    private static final byte FIRST_VALUE = 1;

    private static final byte AFTER_VALUES = 2;

    /** The number of prefixes at which a skip scan gives up. */
    private static final int MAX_SKIPS = 1000;

    private final KeyCodec codec;
    private final @Nullable TableView view;
    private final @Nullable IndexDef index;
    private final EvaluationContext context;

    private KeyRanges(KeyCodec codec, @Nullable TableView view, @Nullable IndexDef index, EvaluationContext context) {
        this.codec = codec;
        this.view = view;
        this.index = index;
        this.context = context;
    }

    /** Creates a converter for an index, or for the primary key if {@code index} is null. */
    public KeyRanges(TableView view, @Nullable IndexDef index, EvaluationContext context) {
        this(index == null ? view.table().keyCodec() : view.table().indexCodec(index), view, index, context);
    }

    /** Converts bounds that contain only literals. Used during planning, when no execution context exists. */
    public static List<KeyRange> ofLiterals(KeyBounds bounds, KeyCodec codec) {
        return of(bounds, codec, ConstantContext.INSTANCE);
    }

    /** Evaluates bounds that need no skip scan. */
    static List<KeyRange> of(KeyBounds bounds, KeyCodec codec, EvaluationContext context) {
        return new KeyRanges(codec, null, null, context).of(bounds);
    }

    /** Evaluates bounds. A skip scan also reads the first key of each prefix. */
    public List<KeyRange> of(KeyBounds bounds) {
        if (bounds.isAll()) {
            return List.of(KeyRange.all());
        }
        List<KeyRange> result = new ArrayList<>();
        if (!bounds.alternatives().isEmpty()) {
            bounds.alternatives().forEach(alternative -> result.addAll(of(alternative)));
            return merge(result);
        }
        if (bounds.listsAddresses()) {
            for (KeyBounds.Point point : bounds.points().get(0)) {
                for (Object address : point.keys(SystemType.TID, context)) {
                    byte[] key = RowAddresses.rowKey((String) Objects.requireNonNull(address));
                    result.add(new KeyRange(key, true, append(key, (byte) 0), false));
                }
            }
            return merge(result);
        }
        List<byte[]> prefixes = List.of(new byte[0]);
        for (int part = 0; part < bounds.points().size(); part++) {
            List<byte[]> extended = extend(prefixes, part, bounds.points().get(part));
            if (extended == null) {
                for (byte[] prefix : prefixes) {
                    result.add(KeyRange.prefix(prefix));
                }
                return merge(result);
            }
            prefixes = extended;
        }
        if (bounds.intervals().isEmpty()) {
            for (byte[] prefix : prefixes) {
                result.add(KeyRange.prefix(prefix));
            }
        }
        for (KeyBounds.Interval interval : bounds.intervals()) {
            addInterval(prefixes, part(bounds.points().size()), interval, result);
        }
        List<KeyRange> remaining = merge(result);
        for (KeyBounds excluded : bounds.excluded()) {
            for (KeyRange hole : of(excluded)) {
                remaining = subtract(remaining, hole);
            }
        }
        return remaining;
    }

    /** Divides the ranges of some bounds into sections, each of which is already in the requested order. */
    List<MergedCursor.Section> sections(KeyBounds bounds, ScanOrder order) {
        List<byte[]> prefixes = List.of(new byte[0]);
        for (int part = 0; part < order.ignoredParts(); part++) {
            prefixes = Objects.requireNonNull(
                    extend(prefixes, part, bounds.points().get(part)));
        }
        List<KeyRange> ranges = of(bounds);
        List<MergedCursor.Section> sections = new ArrayList<>();
        int first = 0;
        for (byte[] prefix : sorted(prefixes)) {
            for (byte marker = 0; marker <= (order.movesNulls() ? AFTER_VALUES : 0); marker++) {
                KeyRange whole = KeyRange.prefix(order.movesNulls() ? append(prefix, marker) : prefix);
                while (first < ranges.size()
                        && !precedes(whole.from(), ranges.get(first).to())) {
                    first++;
                }
                List<KeyRange> inside = new ArrayList<>();
                for (int i = first; i < ranges.size(); i++) {
                    KeyRange common = intersect(ranges.get(i), whole);
                    if (common == null) {
                        break;
                    }
                    inside.add(common);
                }
                sections.add(new MergedCursor.Section(prefix.length, order.descending() ? reversed(inside) : inside));
            }
        }
        return sections;
    }

    private static Set<byte[]> sorted(List<byte[]> prefixes) {
        Set<byte[]> distinct = new TreeSet<>(Arrays::compareUnsigned);
        distinct.addAll(prefixes);
        return distinct;
    }

    private KeyPart part(int number) {
        return number < codec.parts()
                ? codec.part(number)
                : Objects.requireNonNull(view).table().keyCodec().part(number - codec.parts());
    }

    /** Returns the part of a range that has a prefix, or null if there is none. */
    static @Nullable KeyRange intersect(KeyRange range, KeyRange prefix) {
        byte[] from = range.from() == null || precedes(range.from(), prefix.from()) ? prefix.from() : range.from();
        byte[] to = precedes(range.to(), prefix.to()) ? range.to() : prefix.to();
        return precedes(from, to) ? new KeyRange(from, true, to, false) : null;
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
    static boolean precedes(byte @Nullable [] a, byte @Nullable [] b) {
        return a != null && (b == null || Arrays.compareUnsigned(a, b) < 0);
    }

    /** Appends each value of a key part to each prefix. Returns null if a skip scan finds too many values. */
    private @Nullable List<byte[]> extend(List<byte[]> prefixes, int number, List<KeyBounds.Point> points) {
        KeyPart part = part(number);
        List<byte[]> extended = new ArrayList<>();
        for (KeyBounds.Point point : points) {
            for (Object value : point.keys(part.type(), context)) {
                if (value != null || part.nullable()) {
                    byte[] encoded = encode(part, value);
                    for (int i = 0; i < prefixes.size(); i++) {
                        extended.add(
                                prefixes.get(i).length == 0 ? encoded : IndexEntries.join(prefixes.get(i), encoded));
                    }
                }
            }
        }
        for (int i = 0; points.isEmpty() && i < prefixes.size(); i++) {
            byte[] end = KeyRange.successorOfPrefix(prefixes.get(i));
            for (byte[] from = prefixes.get(i); precedes(from, end); ) {
                KeyRange rest = new KeyRange(from, true, end, false);
                TableView table = Objects.requireNonNull(view);
                RowCursor cursor = index == null ? table.scan(rest, false) : table.scanEntries(index, rest, false);
                if (!cursor.next()) {
                    break;
                }
                if (extended.size() == MAX_SKIPS) {
                    return null;
                }
                byte[] found = codec.prefix(cursor.key(), number + 1);
                extended.add(found);
                from = KeyRange.successorOfPrefix(found);
            }
        }
        return extended;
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
        byte[] key = IndexEntries.join(prefix, encode(part, bound.value()));
        return bound.inclusive() ? key : KeyRange.successorOfPrefix(key);
    }

    /** Returns the exclusive end key for a bound, or null if the range is unbounded. */
    private byte @Nullable [] end(byte[] prefix, KeyPart part, Bound bound) {
        if (bound.value() == null) {
            return part.nullable() ? append(prefix, AFTER_VALUES) : KeyRange.successorOfPrefix(prefix);
        }
        byte[] key = IndexEntries.join(prefix, encode(part, bound.value()));
        return bound.inclusive() ? KeyRange.successorOfPrefix(key) : key;
    }

    private static byte[] encode(KeyPart part, @Nullable Object value) {
        KeyWriter writer = new KeyWriter();
        writer.putValue(part, value);
        return writer.toBytes();
    }

    private static byte[] append(byte[] prefix, byte last) {
        byte[] longer = Arrays.copyOf(prefix, prefix.length + 1);
        longer[prefix.length] = last;
        return longer;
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
