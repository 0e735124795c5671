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

    /**
     * Removes and returns the oldest commit if it can be confirmed; otherwise returns null.
     *
     * @param settledCsn the CSN up to which synchronous commits have a durable decision
     */
    @Nullable
    PendingCommit pollConfirmable(long settledCsn) {
        PendingCommit first = queue.peekFirst();
        boolean confirmable =
                first != null && isDurable(first) && (!first.isSynchronous() || first.csn() <= settledCsn);
        return confirmable ? queue.pollFirst() : null;
    }

    @Nullable
    PendingCommit firstSynchronousAfter(long csn) {
        for (PendingCommit commit : queue) {
            if (commit.isSynchronous() && commit.csn() > csn) {
                return commit;
            }
        }
        return null;
    }

    @Nullable
    PendingCommit lastSynchronousUpTo(long csn) {
        PendingCommit last = null;
        for (PendingCommit commit : queue) {
            if (commit.csn() > csn) {
                break;
            }
            last = commit.isSynchronous() ? commit : last;
        }
        return last;
    }

    /** Returns the newest commit if its CSN is at least {@code csn}; otherwise returns null. */
    @Nullable
    PendingCommit lastFrom(long csn) {
        PendingCommit last = queue.peekLast();
        return last != null && last.csn() >= csn ? last : null;
    }
}
