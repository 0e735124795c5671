package org.tarndb.storage.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.tree.Tree;

/**
 * A cache of the key ranges in which scans have found only deleted entries, such as the head of a queue. Later scans
 * jump over these ranges. Each range records the state of the data that its scan read, and a later scan examines the
 * changes since that state, so writers need not maintain the cache. Thread-safe.
 *
 * @param <S> the immutable state of the scanned data
 */
public final class DeadRanges<S> {
    /** Stepping over fewer entries is cheaper than a jump. */
    private static final int MIN_ENTRIES = 16;

    private static final int MAX_RANGES = 1024;

    /** A scan that returns deleted entries too. */
    public interface Scan<S> {
        /** Moves to the next entry, and returns false at the end. */
        boolean advance();

        boolean isDead();

        byte[] key();

        /** Makes {@link #advance} continue at a key. */
        void seek(byte[] target);

        S state();

        /** Returns whether the scan may have omitted live entries, so that it cannot tell which ranges are dead. */
        default boolean hasSkipped() {
            return false;
        }

        /** Shortens a jump over entries that were dead in another state, which may be older or newer. */
        void verify(S other, Jump jump);
    }

    /** The keys between a scan's position and a target, excluding both. */
    public static final class Jump {
        /** Differences come in ascending order, so a descending jump is abandoned after this many live keys. */
        private static final int MAX_LIVE_KEYS = 64;

        private final byte[] position;
        private final boolean descending;
        private byte[] target;

        private Jump(byte[] position, byte[] target, boolean descending) {
            this.position = position;
            this.target = target;
            this.descending = descending;
        }

        public void abandon() {
            target = position;
        }

        /** Ends the jump at a key, if it would pass that key. */
        public void stopAt(byte[] key) {
            int direction = descending ? -1 : 1;
            if (direction * Keys.compare(position, key) < 0 && direction * Keys.compare(key, target) < 0) {
                target = key;
            }
        }

        /** Ends the jump at the nearest changed key whose value in {@code current}, possibly null, is live. */
        public void stopAtChange(SortedStore other, SortedStore current, Predicate<byte @Nullable []> isLive) {
            stopAtChange(other.representation, current.representation, isLive);
        }

        void stopAtChange(Representation other, Representation current, Predicate<byte @Nullable []> isLive) {
            if (other.stack() != current.stack() && (other.stack().layered || current.stack().layered)) {
                abandon();
                return;
            }
            KeyRange range = new KeyRange(descending ? target : position, false, descending ? position : target, false);
            DiffCursor<byte[]> diff =
                    Tree.diff(other.memtable().tree(), current.memtable().tree(), range);
            for (int live = 0; (live == 0 || descending) && diff.next(); ) {
                if (isLive.test(current.resolve(diff.key(), diff.after()))) {
                    stopAt(diff.key());
                    if (++live > MAX_LIVE_KEYS) {
                        abandon();
                        return;
                    }
                }
            }
        }
    }

    /** A range that excludes its bounds. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record Range<S>(byte[] end, S state) {}

    /** The ranges by their start. The reference is soft because their states retain replaced entries. */
    @GuardedBy("this")
    private @Nullable SoftReference<TreeMap<byte[], Range<S>>> ranges;

    /** The first key of the latest jump. A scan that starts there again, as at the head of a queue, jumps at once. */
    private volatile byte @Nullable [] latestStart;

    /** Moves a scan from a dead entry to the next live one. Returns false if there is none. */
    public boolean skip(Scan<S> scan, boolean descending) {
        assert scan.isDead();
        byte[] first = scan.key();
        byte[] last = first;
        boolean jumped = false;
        long steps = Arrays.equals(first, latestStart) ? MIN_ENTRIES - 1 : 0;
        boolean found;
        while ((found = scan.advance()) && scan.isDead()) {
            if (++steps < MIN_ENTRIES) {
                continue;
            }
            last = scan.key();
            // Searching at growing intervals bounds the cost of ranges that turn out to be outdated.
            Map.Entry<byte[], Range<S>> range = Long.bitCount(steps) == 1 ? rangeBefore(last, !descending) : null;
            if (range != null && Keys.compare(last, range.getValue().end) < 0) {
                Jump jump = new Jump(last, descending ? range.getKey() : range.getValue().end, descending);
                scan.verify(range.getValue().state, jump);
                if (jump.target != last) {
                    scan.seek(jump.target);
                    last = jump.target;
                    jumped = true;
                    steps = 0;
                }
            }
        }
        if ((jumped || steps >= 2 * MIN_ENTRIES) && !scan.hasSkipped()) {
            latestStart = first;
            last = found ? scan.key() : last;
            add(descending ? last : first, new Range<>(descending ? first : last, scan.state()));
        }
        return found;
    }

    private synchronized Map.@Nullable Entry<byte[], Range<S>> rangeBefore(byte[] key, boolean inclusive) {
        TreeMap<byte[], Range<S>> all = ranges == null ? null : ranges.get();
        return all == null ? null : inclusive ? all.floorEntry(key) : all.lowerEntry(key);
    }

    private synchronized void add(byte[] start, Range<S> range) {
        TreeMap<byte[], Range<S>> all = ranges == null ? null : ranges.get();
        if (all == null || all.size() >= MAX_RANGES) {
            all = new TreeMap<>(Keys::compare);
            ranges = new SoftReference<>(all);
        }
        Map.Entry<byte[], Range<S>> overlapping = all.floorEntry(range.end);
        if (overlapping != null && Keys.compare(overlapping.getKey(), start) > 0) {
            all.subMap(start, range.end).clear();
        }
        if (overlapping != null && Keys.compare(overlapping.getValue().end, range.end) > 0) {
            all.put(range.end, overlapping.getValue());
        }
        all.put(start, range);
    }
}
