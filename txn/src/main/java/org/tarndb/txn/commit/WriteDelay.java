package org.tarndb.txn.commit;

import org.tarndb.storage.env.Signal;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.txn.view.WriteSet;

/**
 * The delay that a job or migration imposes on the commits to its table when it cannot catch up with them. A commit
 * waits in proportion to its size, outside the commit latch, and keeps its locks.
 *
 * @param lifted ends all waits when it is set
 */
public record WriteDelay(long tableId, long nanosPerRow, Signal lifted) {
    /** The interval at which a waiting commit checks for cancellation. */
    public static final long POLL_NANOS = 100_000_000;

    /** Larger rows count as several. */
    private static final int ROW_BYTES = 1024;

    /** Returns the longest time that a commit waits. */
    public long nanosFor(WriteSet writeSet) {
        SortedStore rows = writeSet.changesOf(tableId);
        return nanosPerRow * Math.max(rows.size(), rows.heapBytes() / ROW_BYTES);
    }
}
