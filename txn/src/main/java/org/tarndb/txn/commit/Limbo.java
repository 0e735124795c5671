package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** The queue of prepared, unconfirmed commits in CSN order. Guarded by the commit latch. */
final class Limbo implements Iterable<PendingCommit> {
    /**
     * A list, because an OutOfMemoryError while an ArrayDeque grows would corrupt the queue. Removing the first element
     * is cheap: committers wait for their commits, so the list is short.
     */
    private final List<PendingCommit> queue = new ArrayList<>();
    /** All records up to this CSN are durable. */
    private long durableCsn = Long.MIN_VALUE;

    int size() {
        return queue.size();
    }

    @Override
    public Iterator<PendingCommit> iterator() {
        return queue.iterator();
    }

    void add(PendingCommit commit) {
        PendingCommit last = last();
        if (last != null && last.version() != commit.before()) {
            throw TarnException.internal(
                    "commit " + commit.csn() + " is not based on the last version in the limbo, CSN " + last.csn());
        }
        queue.add(commit);
    }

    private @Nullable PendingCommit last() {
        return queue.isEmpty() ? null : queue.get(queue.size() - 1);
    }

    void removeLast() {
        if (!queue.isEmpty()) {
            queue.remove(queue.size() - 1);
        }
    }

    void markDurable(long csn) {
        durableCsn = Math.max(durableCsn, csn);
    }

    long durableCsn() {
        return durableCsn;
    }

    /** Returns whether the commit's record is durable or the commit has no record. */
    boolean isDurable(PendingCommit commit) {
        return !commit.isJournaled() || commit.csn() <= durableCsn;
    }

    /** Removes and returns the oldest commit if it can be confirmed; otherwise returns null. */
    @Nullable
    PendingCommit pollConfirmable() {
        return !queue.isEmpty() && isDurable(queue.get(0)) ? queue.remove(0) : null;
    }

    /** Returns the newest commit if its CSN is at least {@code csn}; otherwise returns null. */
    @Nullable
    PendingCommit lastFrom(long csn) {
        PendingCommit last = last();
        return last != null && last.csn() >= csn ? last : null;
    }
}
