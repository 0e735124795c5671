package org.tarndb.txn.isolation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.KeyRange;

/**
 * The keys read from one tree, as a bounded set of disjoint ranges. When the bound is exceeded, the ranges with the
 * fewest keys between them are merged. Not thread-safe.
 */
final class RangeSet {
    static final int MAX_RANGES = 256;
    /** Longer bounds are truncated in the direction that widens the range. */
    static final int MAX_KEY_BYTES = 256;

    /** Point reads are buffered and merged lazily, because most transactions never query the set. */
    private static final int MAX_BUFFERED_KEYS = 64;

    private static final int INITIAL_BUFFER_SIZE = 8;
    private static final byte[] START = {};
    /** The sentinel for an unbounded upper end. Compared by reference. */
    private static final byte[] NO_END = {};

    private final SortedStore tree;
    /** Maps the inclusive start of each range to its exclusive end. */
    private final TreeMap<byte[], byte[]> ranges = new TreeMap<>(Arrays::compareUnsigned);

    private byte[][] buffer = new byte[0][];
    private int bufferedCount;

    RangeSet(SortedStore tree) {
        this.tree = tree;
    }

    void add(byte[] key) {
        if (bufferedCount == MAX_BUFFERED_KEYS) {
            flushBuffer();
        }
        if (bufferedCount == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(INITIAL_BUFFER_SIZE, 2 * bufferedCount));
        }
        buffer[bufferedCount++] = key;
    }

    private void flushBuffer() {
        for (int i = 0; i < bufferedCount; i++) {
            byte[] key = buffer[i];
            Map.Entry<byte[], byte[]> before = ranges.floorEntry(key);
            if (before == null || !isBefore(key, before.getValue())) {
                insert(key, successor(key));
            }
        }
        bufferedCount = 0;
    }

    void add(KeyRange range) {
        byte[] from = range.from();
        byte[] to = range.to();
        insert(
                from == null ? START : range.fromInclusive() ? from : successor(from),
                to == null ? NO_END : range.toInclusive() ? successor(to) : to);
    }

    /** Returns the smallest key greater than {@code key}. */
    private static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private void insert(byte[] start, byte[] end) {
        if (!isBefore(start, end)) {
            return;
        }
        byte[] from = start.length > MAX_KEY_BYTES ? Arrays.copyOf(start, MAX_KEY_BYTES) : start;
        byte[] to = end.length > MAX_KEY_BYTES ? truncateUpperBound(end) : end;
        Map.Entry<byte[], byte[]> before = ranges.floorEntry(from);
        if (before != null && !isBefore(before.getValue(), from)) {
            if (!isBefore(before.getValue(), to)) {
                return;
            }
            from = before.getKey();
        }
        for (Map.Entry<byte[], byte[]> next;
                (next = ranges.higherEntry(from)) != null && !isBefore(to, next.getKey()); ) {
            to = isBefore(to, next.getValue()) ? next.getValue() : to;
            ranges.remove(next.getKey());
        }
        ranges.put(from, to);
        if (ranges.size() > MAX_RANGES) {
            mergeHalf();
        }
    }

    private static byte[] truncateUpperBound(byte[] end) {
        byte[] truncated = KeyRange.successorOfPrefix(Arrays.copyOf(end, MAX_KEY_BYTES));
        return truncated == null ? NO_END : truncated;
    }

    /** Compares two bounds, treating {@link #NO_END} as infinity. */
    private static boolean isBefore(byte[] left, byte[] right) {
        return left != NO_END && (right == NO_END || Arrays.compareUnsigned(left, right) < 0);
    }

    /** Closes the half of the gaps that contain the fewest keys. Merging in bulk amortizes the cost. */
    private void mergeHalf() {
        List<Map.Entry<byte[], byte[]>> all = new ArrayList<>(ranges.entrySet());
        long[] keysBetween = new long[all.size() - 1];
        for (int i = 0; i < keysBetween.length; i++) {
            keysBetween[i] = tree.estimate(
                    new KeyRange(all.get(i).getValue(), true, all.get(i + 1).getKey(), false));
        }
        int toClose = keysBetween.length / 2;
        long[] sorted = keysBetween.clone();
        Arrays.sort(sorted);
        long threshold = sorted[toClose - 1];
        int equalToClose = toClose
                - (int) Arrays.stream(keysBetween)
                        .filter(keys -> keys < threshold)
                        .count();
        ranges.clear();
        byte[] from = all.get(0).getKey();
        for (int i = 0; i < keysBetween.length; i++) {
            boolean close = keysBetween[i] < threshold || (keysBetween[i] == threshold && equalToClose-- > 0);
            if (!close) {
                ranges.put(from, all.get(i).getValue());
                from = all.get(i + 1).getKey();
            }
        }
        ranges.put(from, all.get(all.size() - 1).getValue());
    }

    boolean contains(byte[] key) {
        flushBuffer();
        Map.Entry<byte[], byte[]> range = ranges.floorEntry(key);
        return range != null && isBefore(key, range.getValue());
    }

    /** Returns the ranges in key order. */
    List<KeyRange> toList() {
        flushBuffer();
        List<KeyRange> list = new ArrayList<>(ranges.size());
        ranges.forEach((from, to) -> list.add(new KeyRange(from, true, to == NO_END ? null : to, false)));
        return list;
    }
}
