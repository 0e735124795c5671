package org.tarndb.planner.exec.scan;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.view.RowCursor;

/** A cursor that interleaves the keys of several prefixes in the order of their remaining bytes. Not thread-safe. */
final class MergedCursor implements RowCursor {
    /** Key ranges in scan order, all of whose keys share a prefix. */
    record Section(int prefixLength, List<KeyRange> ranges) {}

    private final Function<KeyRange, RowCursor> cursors;
    private final PriorityQueue<Source> queue;
    private List<Section> unopened;
    private @Nullable Source current;

    /** @param movesNulls whether NULLs in the first part after the prefix go to the other end */
    MergedCursor(
            List<Section> sections, Function<KeyRange, RowCursor> cursors, boolean descending, boolean movesNulls) {
        Comparator<Source> order = (a, b) -> {
            int markers = movesNulls ? Byte.compare(b.key[b.start], a.key[a.start]) : 0;
            return markers != 0
                    ? markers
                    : Arrays.compareUnsigned(a.key, a.start, a.key.length, b.key, b.start, b.key.length);
        };
        this.cursors = cursors;
        this.queue = new PriorityQueue<>(descending ? order.reversed() : order);
        this.unopened = sections;
    }

    @Override
    public boolean next() {
        unopened.forEach(section -> new Source(section).advance());
        unopened = List.of();
        if (current != null) {
            current.advance();
        }
        current = queue.poll();
        return current != null;
    }

    @Override
    public byte[] key() {
        return Objects.requireNonNull(current).key;
    }

    @Override
    public byte[] row() {
        return Objects.requireNonNull(Objects.requireNonNull(current).cursor).row();
    }

    private final class Source {
        private final int start;
        private final Iterator<KeyRange> ranges;
        private @Nullable RowCursor cursor;
        private byte[] key = {};

        Source(Section section) {
            this.start = section.prefixLength;
            this.ranges = section.ranges.iterator();
        }

        /** Moves to the next key and joins the queue, unless there is none. */
        void advance() {
            while (cursor == null || !cursor.next()) {
                if (!ranges.hasNext()) {
                    return;
                }
                cursor = cursors.apply(ranges.next());
            }
            key = cursor.key();
            queue.add(this);
        }
    }
}
