package org.tarndb.txn.statement;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.LockKey;

/**
 * The log of committed primary key changes, through which a READ COMMITTED statement finds the newest version of a row.
 * It takes the place of PostgreSQL's update chains, because a row has no identity apart from its key. Thread-safe.
 *
 * <p>The log is a linked list. Only running statements refer to its confirmed part, and only softly, so that an open
 * cursor cannot fill the heap. A statement that has lost the list restarts.
 */
public final class KeyMoves {
    /** The new key of a row that was deleted, and whose key the same transaction then gave to another row. */
    public static final byte[] REPLACED = new byte[0];

    /** A position in the log. Its fields describe the simultaneous moves that follow, and are set before {@code next}. */
    static final class Node {
        private long csn;
        private volatile Map<LockKey, byte[]> newKeys = Map.of();
        /** Null once {@code newKeys} reflects the outcome, because a commit retains whole versions. */
        private volatile @Nullable PendingCommit commit;

        private volatile @Nullable Node next;
    }

    /** The position before the first commit that may be unconfirmed. */
    @GuardedBy("this")
    private Node head = new Node();

    @GuardedBy("this")
    private Node tail = head;

    private volatile SoftReference<Node> start = new SoftReference<>(head);

    /** Returns the start of the log for a statement that is about to choose its read version. */
    SoftReference<Node> start() {
        return start;
    }

    /** Appends the moves of a prepared commit. The caller must still hold the row locks. */
    synchronized void append(List<Map<LockKey, byte[]>> batches, PendingCommit commit) {
        for (Map<LockKey, byte[]> newKeys : batches) {
            Node next = new Node();
            tail.csn = commit.csn();
            tail.newKeys = newKeys;
            tail.commit = commit;
            tail.next = next;
            tail = next;
        }
    }

    /** Removes the commits that have been confirmed or rolled back from the log of future statements. */
    synchronized void trim() {
        for (PendingCommit commit; (commit = head.commit) != null && commit.isDecided(); ) {
            if (!commit.isConfirmed()) {
                head.newKeys = Map.of();
            }
            head.commit = null;
            head = Objects.requireNonNull(head.next);
        }
        start = new SoftReference<>(head);
    }

    /** A reader that follows one row through the commits after a read version. Not thread-safe. */
    public static final class Chain {
        private final long readCsn;
        private Node position;

        Chain(@Nullable SoftReference<Node> start, long readCsn) {
            Node first = start == null ? null : start.get();
            if (first == null) {
                throw StatementRestart.INSTANCE;
            }
            this.position = first;
            this.readCsn = readCsn;
        }

        /** Returns the next key of a locked row, {@link #REPLACED}, or null if the row still has this key. */
        public byte @Nullable [] follow(LockKey row) {
            for (Node next; (next = position.next) != null; ) {
                PendingCommit commit = position.commit;
                boolean applies = position.csn > readCsn && (commit == null || commit.rollbackCause() == null);
                byte[] newKey = applies ? position.newKeys.get(row) : null;
                position = next;
                if (newKey != null) {
                    return newKey;
                }
            }
            return null;
        }
    }
}
