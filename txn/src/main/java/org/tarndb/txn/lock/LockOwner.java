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
    private final long id;
    private final long startNanos;
    private @Nullable Grant newest;
    private int heldCount;
    private boolean waiting;
    private LockOwner group = this;

    private volatile @Nullable Instant waitStart;
    private volatile @Nullable LockOwner migrationReader;
    private volatile boolean restartable;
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
        if (reader != null) {
            return reader == this ? 1 : 2;
        }
        return restartable ? -1 : 0;
    }

    /** Declares whether the owner can undo and repeat its waiting statement, which gives it the lowest deadlock rank. */
    public final void setRestartable(boolean value) {
        restartable = value;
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
