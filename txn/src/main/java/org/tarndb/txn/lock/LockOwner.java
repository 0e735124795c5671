package org.tarndb.txn.lock;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A holder of locks, usually a transaction.
 *
 * <p>Lock table calls for one owner must not be concurrent. They may come from different threads if they are ordered by
 * happens-before. While the owner waits, the granting thread updates the owner's lock list before waking it.
 */
public abstract class LockOwner {
    public static final int NOT_RESTARTABLE = -1;

    private final long id;
    private final long startNanos;
    private @Nullable Grant newest;
    private int heldCount;
    private boolean waiting;
    private LockOwner group = this;

    private volatile @Nullable Instant waitStart;
    private volatile long abandonedWaitNanos;
    private volatile @Nullable LockOwner migrationReader;
    private volatile int restartLockCount = NOT_RESTARTABLE;
    private @Nullable LockInfo lostRequest;

    /** @param startNanos the {@code Clock.nanoTime} at which the owner began its work */
    protected LockOwner(long id, long startNanos) {
        this.id = id;
        this.startNanos = startNanos;
    }

    /** Returns when the owner last began to wait for a lock, or null if it never has. Thread-safe. */
    public final @Nullable Instant waitStart() {
        return waitStart;
    }

    final void setWaitStart(Instant time) {
        waitStart = time;
    }

    /** Returns the longest wait for this owner's group that has ended without the lock, as after a timeout. */
    public final long longestAbandonedWaitNanos() {
        return group.abandonedWaitNanos;
    }

    /** A race can only lose one of two measurements. */
    final void onAbandonedWait(long nanos) {
        if (nanos > group.abandonedWaitNanos) {
            group.abandonedWaitNanos = nanos;
        }
    }

    /** Forgets the waits that earlier transactions of the group have caused. */
    public final void resetAbandonedWaits() {
        group.abandonedWaitNanos = 0;
    }

    public final long startNanos() {
        return startNanos;
    }

    public final long id() {
        return id;
    }

    /**
     * Joins the group of another owner before acquiring any lock. The members of a group never block each other and are one
     * node in the wait-for graph, so their lock table calls must not be concurrent.
     */
    public final void join(LockOwner leader) {
        group = leader.group;
    }

    /** Returns the leader of this owner's group, which by default is the owner itself. */
    public final LockOwner group() {
        return group;
    }

    /** Declares whether this owner holds the read locks of a migration that its group runs. */
    public final void setMigrating(boolean value) {
        group.migrationReader = value ? this : null;
    }

    /**
     * Returns the rank of this owner's requests, of which the lowest loses a deadlock. Tools do not retry a migration,
     * so it outranks other transactions. Its reads rank below its other requests, because their statement can restart.
     */
    final int deadlockRank() {
        LockOwner reader = group.migrationReader;
        return reader == null ? 0 : reader == this ? 1 : 2;
    }

    /**
     * Declares that the owner can undo and repeat its waiting statement.
     *
     * @param lockCount the number of locks that a restart keeps, or {@link #NOT_RESTARTABLE}
     */
    public final void setRestartable(int lockCount) {
        restartLockCount = lockCount;
    }

    final boolean isRestartable() {
        return restartLockCount != NOT_RESTARTABLE && group.migrationReader == null;
    }

    /** Returns whether a request would no longer wait for this owner if its waiting statement restarted. */
    final boolean restartUnblocks(LockRequest request) {
        // Another member of the group holds the advisory locks.
        if (!isRestartable() || request.entry().key().kind() == LockKey.Kind.ADVISORY) {
            return false;
        }
        Grant grant = newest;
        for (int count = heldCount; grant != null; count--, grant = grant.older()) {
            if (count <= restartLockCount
                    && grant.entry() == request.entry()
                    && !grant.mode().isCompatibleWith(request.mode())) {
                return false;
            }
        }
        return true;
    }

    /** Returns and forgets the request with which the owner's group has last yielded in a deadlock, or returns null. */
    public final @Nullable LockInfo takeLostRequest() {
        LockInfo lost = group.lostRequest;
        group.lostRequest = null;
        return lost;
    }

    final void setLostRequest(LockInfo request) {
        group.lostRequest = request;
    }

    /** Returns a short name. Must be thread-safe and must not block. */
    public String name() {
        return Long.toString(id);
    }

    /**
     * Returns a description for error messages, such as {@code transaction 1-17 running UPDATE t SET a = 1}. Must be
     * thread-safe and must not block.
     */
    public abstract String describe();

    /** Returns the number of locks held. Only the owner's thread may call this method. */
    public final int heldCount() {
        return heldCount;
    }

    final void push(Grant grant) {
        grant.setOlder(newest);
        newest = grant;
        heldCount++;
        onGrant(grant.entry().key(), grant.mode());
    }

    /** Receives each new lock. May run on the granting thread and under a latch, so it must not block. */
    protected void onGrant(LockKey key, LockMode mode) {}

    final @Nullable Grant newest() {
        return newest;
    }

    /** Detaches the lock list and returns its head, the newest lock. */
    final @Nullable Grant takeAll() {
        Grant all = newest;
        newest = null;
        heldCount = 0;
        return all;
    }

    /** Removes and returns the newest lock, or returns null if none is held. */
    final @Nullable Grant takeNewest() {
        Grant taken = newest;
        if (taken != null) {
            newest = taken.older();
            heldCount--;
        }
        return taken;
    }

    final boolean isWaiting() {
        return waiting;
    }

    final void setWaiting(boolean waiting) {
        this.waiting = waiting;
    }

    @Override
    public String toString() {
        return describe();
    }
}
