package org.tarndb.planner.exec.scan;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.KeyRange;

/**
 * The ranges of a scan that visits groups of keys in one direction, and the keys of each group in the other, as for
 * {@code ORDER BY a, b DESC}. Each group is found only when the scan needs it. Not thread-safe.
 */
final class GroupRanges implements Iterator<KeyRange> {
    private final boolean descending;
    private final Function<KeyRange, @Nullable KeyRange> nextGroup;

    /** The keys of the remaining groups, in the order of the groups. */
    private final Deque<KeyRange> remaining;

    /** The remaining ranges of the current group, in the order of its keys. */
    private final Deque<KeyRange> current = new ArrayDeque<>();

    /**
     * @param ranges sorted, disjoint ranges
     * @param descending the direction within a group
     * @param nextGroup returns the whole range of the first group that has a key in a range, or null
     */
    GroupRanges(List<KeyRange> ranges, boolean descending, Function<KeyRange, @Nullable KeyRange> nextGroup) {
        this.descending = descending;
        this.nextGroup = nextGroup;
        this.remaining = new ArrayDeque<>(descending ? ranges : KeyRanges.reversed(ranges));
    }

    @Override
    public boolean hasNext() {
        while (current.isEmpty() && !remaining.isEmpty()) {
            KeyRange group = nextGroup.apply(remaining.getFirst());
            if (group == null) {
                remaining.removeFirst();
            } else {
                moveToCurrent(group);
            }
        }
        return !current.isEmpty();
    }

    private void moveToCurrent(KeyRange group) {
        for (KeyRange common;
                !remaining.isEmpty() && (common = KeyRanges.intersect(remaining.getFirst(), group)) != null; ) {
            current.addFirst(common);
            KeyRange range = remaining.removeFirst();
            if (descending && KeyRanges.precedes(group.to(), range.to())) {
                remaining.addFirst(new KeyRange(group.to(), true, range.to(), false));
            } else if (!descending && (range.from() == null || KeyRanges.precedes(range.from(), group.from()))) {
                remaining.addFirst(new KeyRange(range.from(), true, group.from(), false));
            }
        }
    }

    @Override
    public KeyRange next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return current.removeFirst();
    }
}
