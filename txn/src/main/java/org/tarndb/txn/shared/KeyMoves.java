package org.tarndb.txn.shared;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.LockKey;

/**
 * The log of committed primary key changes and deletions, through which a READ COMMITTED statement finds the newest
 * version of a row. It takes the place of PostgreSQL's update chains, because a row has no identity apart from its key.
 * Thread-safe.
 *
 * <p>The log is a linked list. Statements, cursors and read snapshots refer to its confirmed part only softly, so that
 * they cannot fill the heap. A statement that has lost the list cannot continue if a key has changed meanwhile, and
 * otherwise takes a row with the same key for the newest version.
 *
 * <p>The list is cut once all transactions that could read its older part have ended. Otherwise one dead node in the
 * heap's old generation would keep all later nodes alive in each young collection, which is known as nepotism.
 *
 * <p>A transaction that has locked a whole table records the table's lock key instead of each row. So do TRUNCATE and
 * a statement that rewrites the keys.
 */
public final class KeyMoves {
    /** The new key of a deleted row, which must not be confused with a later row that reuses its key. */
    public static final byte[] DELETED = new byte[0];

    /** The new key of a row that has moved to another partition. */
    public static final byte[] OTHER_PARTITION = new byte[0];

    /** Returns whether a new key says that the row has left its table. */
    public static boolean isGone(byte[] key) {
        return key == DELETED || key == OTHER_PARTITION;
    }

    /** A position in the log. Its fields describe the next simultaneous moves, and are set before {@code next}. */
    public static final class Node {
        private long csn;
        private volatile Map<LockKey, byte[]> newKeys = Map.of();
        /** Null once {@code newKeys} reflects the outcome, because a commit retains whole versions. */
        private volatile @Nullable PendingCommit commit;

        /** This node itself once the list has been cut here. */
        private volatile @Nullable Node next;

        private @Nullable Node next() {
            Node following = next;
            if (following == this) {
                throw TarnException.internal("key moves were read after the end of the transaction");
            }
            return following;
        }
    }

    /** The position before the first commit that may be unconfirmed. */
    @GuardedBy("this")
    private Node head = new Node();

    @GuardedBy("this")
    private Node tail = head;

    private volatile SoftReference<Node> start = new SoftReference<>(head);

    /** The node at which to cut the list next. */
    @GuardedBy("this")
    private WeakReference<Node> boundary = new WeakReference<>(null);

    /** The epoch of the transactions that may have a position at or before the boundary. */
    @GuardedBy("this")
    private Epoch older = new Epoch();

    /** The epoch of all other transactions that read the log. */
    private volatile Epoch newer = new Epoch();

    /** The highest CSN that has changed a key, as opposed to deleting a row. */
    private volatile long lastMoveCsn;

    /**
     * A count of the transactions that pinned the log in one period, for epoch-based reclamation. An epoch can end with
     * each commit, so it is small, and pinning allocates nothing.
     */
    public final class Epoch {
        private final AtomicInteger count = new AtomicInteger();

        /** Returns the start of the log for a statement that is about to choose its read version. */
        public SoftReference<Node> start() {
            return start;
        }

        /** Releases the pin of a transaction, which must no longer use its positions. */
        public void unpin() {
            count.decrementAndGet();
        }
    }

    /** Keeps the positions that a transaction obtains from the result valid until it unpins that epoch. */
    public Epoch pin() {
        while (true) {
            Epoch joined = newer;
            joined.count.incrementAndGet();
            if (joined == newer) {
                return joined;
            }
            joined.unpin(); // trim() may have found the count at zero and discarded it.
        }
    }

    /** Appends the moves of a prepared commit. Its version must not be visible yet. */
    public synchronized void append(List<Map<LockKey, byte[]>> batches, PendingCommit commit) {
        Node[] nodes = new Node[batches.size()];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = new Node();
            for (byte[] newKey : batches.get(i).values()) {
                if (!isGone(newKey)) {
                    lastMoveCsn = Math.max(lastMoveCsn, commit.csn());
                    break;
                }
            }
        }
        // Nothing is allocated from here on, so a retry after an OutOfMemoryError appends no batch twice.
        for (int i = 0; i < nodes.length; i++) {
            tail.csn = commit.csn();
            tail.newKeys = batches.get(i);
            tail.commit = commit;
            tail.next = nodes[i];
            tail = nodes[i];
        }
    }

    /** Removes the commits that have been confirmed or rolled back from the log of future statements. */
    public synchronized void trim() {
        Node removed = null;
        for (PendingCommit commit; (commit = head.commit) != null && commit.isDecided(); ) {
            if (!commit.isConfirmed()) {
                head.newKeys = Map.of();
            }
            head.commit = null;
            removed = head;
            head = Objects.requireNonNull(head.next);
        }
        start = new SoftReference<>(head);
        if (removed != null && older.count.get() == 0) {
            Node cutPoint = boundary.get();
            if (cutPoint != null) {
                cutPoint.next = cutPoint;
            }
            boundary = new WeakReference<>(removed);
            older = newer;
            // The new start must be visible first, so that a pin of the next epoch cannot get the old one.
            newer = new Epoch();
        }
    }

    /** One reader's access to the log. Not thread-safe. */
    public final class Reader {
        private final @Nullable SoftReference<Node> start;
        private final long readCsn;
        /** Soft like {@link #start}, because it retains the log. */
        private @Nullable SoftReference<Index> cachedIndex;

        public Reader(@Nullable SoftReference<Node> start, long readCsn) {
            this.start = start;
            this.readCsn = readCsn;
        }

        /** Returns null if the row cannot be followed, because the log has been reclaimed. */
        @Nullable
        public Chain chainOf(LockKey row) {
            Index index = index();
            if (index == null) {
                return lastMoveCsn > readCsn ? null : new Chain(new Node(), readCsn);
            }
            return new Chain(index.find(row, readCsn), readCsn);
        }

        public boolean mayHaveMoved(LockKey row) {
            Index index = index();
            return index == null || hasMoved(index, row) || hasMoved(index, LockKey.table(row.objectId()));
        }

        private boolean hasMoved(Index index, LockKey key) {
            return new Chain(index.find(key, readCsn), readCsn).follow(key) != null;
        }

        private @Nullable Index index() {
            Index index = cachedIndex == null ? null : cachedIndex.get();
            Node first = start == null ? null : start.get();
            if (index == null && first != null) {
                index = new Index(first);
                cachedIndex = new SoftReference<>(index);
            }
            return index;
        }
    }

    /** The first move of each key in a prefix of the log, which avoids a scan of the log for every changed row. */
    private static final class Index {
        private static final int MAX_KEYS = 500_000;

        private final Map<LockKey, Node> firstMoves = new HashMap<>();
        private Node end;

        Index(Node start) {
            this.end = start;
        }

        /** Returns a position before which the row has not moved since the read version. */
        Node find(LockKey row, long readCsn) {
            for (Node next; (next = end.next()) != null && firstMoves.size() + end.newKeys.size() <= MAX_KEYS; ) {
                if (end.csn > readCsn) {
                    end.newKeys.keySet().forEach(key -> firstMoves.putIfAbsent(key, end));
                }
                end = next;
            }
            return firstMoves.getOrDefault(row, end);
        }
    }

    /** A cursor that follows one row through the commits after a read version. Not thread-safe. */
    public static final class Chain {
        private final long readCsn;
        private Node position;

        private Chain(Node position, long readCsn) {
            this.position = position;
            this.readCsn = readCsn;
        }

        /** Returns the next key of a locked row, {@link #DELETED}, or null if the row still has this key. */
        public byte @Nullable [] follow(LockKey row) {
            return follow(row, Long.MAX_VALUE);
        }

        /** Follows a row, which need not be locked, through the commits up to a CSN. */
        public byte @Nullable [] follow(LockKey row, long lastCsn) {
            for (Node next; (next = position.next()) != null; ) {
                PendingCommit commit = position.commit;
                boolean applies = position.csn > readCsn
                        && position.csn <= lastCsn
                        && (commit == null || commit.rollbackCause() == null);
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
