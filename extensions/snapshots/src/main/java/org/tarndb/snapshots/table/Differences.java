package org.tarndb.snapshots.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;

/**
 * The rows whose values differ between two table versions, in key order. Callers iterate several times, so a small
 * result is cached; a large one is recomputed to bound memory use. Not thread-safe.
 */
final class Differences {
    /** The rows count toward this limit, because those read from runs are copies. */
    private static final long MAX_CACHED_BYTES = 8 << 20;

    private static final int DIFFERENCE_BYTES = 80;

    /** A changed row. {@code before} is null for an insert, and {@code after} is null for a delete. */
    record Difference(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
        long heapBytes() {
            return (long) DIFFERENCE_BYTES
                    + key.length
                    + (before == null ? 0 : before.length)
                    + (after == null ? 0 : after.length);
        }
    }

    private final SortedStore before;
    private final SortedStore after;
    private final RowLayout layout;
    /** Null if there are too many differences to cache. */
    private final @Nullable List<Difference> cached;

    /** Diffs the trees up to the cache limit, calling {@code check} for each difference. */
    Differences(SortedStore before, SortedStore after, RowLayout layout, Runnable check) {
        this.layout = layout;
        this.before = before;
        this.after = after;
        this.cached = collect(new DiffIterator(after.changesSince(before)), check);
    }

    private static @Nullable List<Difference> collect(Iterator<Difference> all, Runnable check) {
        List<Difference> collected = new ArrayList<>();
        long bytes = 0;
        while (all.hasNext()) {
            Difference difference = all.next();
            bytes += difference.heapBytes();
            if (bytes > MAX_CACHED_BYTES) {
                return null;
            }
            collected.add(difference);
            check.run();
        }
        return collected;
    }

    /** Returns whether the row with a key was deleted or received different values. */
    boolean isReplaced(byte[] key) {
        byte[] old = before.get(key);
        return old != null && !layout.sameValues(old, after.get(key));
    }

    Iterator<Difference> all() {
        return in(KeyRange.all());
    }

    /** Returns the differences within a key range. */
    Iterator<Difference> in(KeyRange range) {
        List<Difference> sorted = cached;
        return sorted == null
                ? new DiffIterator(after.changesSince(before, range))
                : slice(sorted, range).iterator();
    }

    private static List<Difference> slice(List<Difference> sorted, KeyRange range) {
        byte[] from = range.from();
        byte[] to = range.to();
        return sorted.subList(
                from == null ? 0 : countBelow(sorted, from, !range.fromInclusive()),
                to == null ? sorted.size() : countBelow(sorted, to, range.toInclusive()));
    }

    /** Counts the differences whose key is less than, or optionally equal to, {@code key}. */
    private static int countBelow(List<Difference> sorted, byte[] key, boolean orEqual) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Arrays.compareUnsigned(sorted.get(middle).key(), key);
            if (order < 0 || (orEqual && order == 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** An iterator over a tree diff that skips no-op updates. */
    private final class DiffIterator implements Iterator<Difference> {
        private final DiffCursor<byte[]> cursor;
        private @Nullable Difference next;

        DiffIterator(DiffCursor<byte[]> cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean hasNext() {
            while (next == null && cursor.next()) {
                byte[] before = cursor.before();
                byte[] after = cursor.after();
                if (!layout.sameValues(before, after)) {
                    next = new Difference(cursor.key(), before, after);
                }
            }
            return next != null;
        }

        @Override
        public Difference next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            Difference found = next;
            next = null;
            return found;
        }
    }
}
