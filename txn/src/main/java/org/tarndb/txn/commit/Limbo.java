package org.tarndb.txn.commit;

import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedList;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** The queue of prepared, unconfirmed commits in CSN order. Guarded by the commit latch. */
final class Limbo implements Iterable<PendingCommit> {
    /** A linked list, because an OutOfMemoryError while an ArrayDeque grows would corrupt the queue. */
    @SuppressWarnings("JdkObsolete")
    private final Deque<PendingCommit> queue = new LinkedList<>();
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
        PendingCommit last = queue.peekLast();
        if (last != null && last.version() != commit.before()) {
            throw TarnException.internal(
                    "commit " + commit.csn() + " is not based on the last version in the limbo, CSN " + last.csn());
        }
        queue.addLast(commit);
    }

    void removeLast() {
        queue.pollLast();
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
        PendingCommit first = queue.peekFirst();
        return first != null && isDurable(first) ? queue.pollFirst() : null;
    }

    /** Returns the newest commit if its CSN is at least {@code csn}; otherwise returns null. */
    @Nullable
    PendingCommit lastFrom(long csn) {
        PendingCommit last = queue.peekLast();
        return last != null && last.csn() >= csn ? last : null;
    }
}
