package org.tarndb.txn.statement;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockTable;

/** The locks on users and databases that a transaction in another database holds in the main one. */
final class ServerLocks extends LockOwner {
    private final TransactionOwner local;
    private final LockTable locks;

    /** Maps a number of locks in the transaction's own database to the number held here before it was reached. */
    private final NavigableMap<Integer, Integer> counts = new TreeMap<>();

    ServerLocks(TransactionOwner local, LockTable locks) {
        super(local.id(), local.startNanos());
        this.local = local;
        this.locks = locks;
    }

    void acquire(LockKey key, LockMode mode, Cancellation cancellation) {
        counts.putIfAbsent(local.heldCount(), heldCount());
        locks.acquire(this, key, mode, local.lockTimeoutNanos(), cancellation);
    }

    /** Releases the locks that accompany those after the first {@code localCount} in the transaction's database. */
    void releaseAfter(int localCount) {
        NavigableMap<Integer, Integer> released = counts.tailMap(localCount, false);
        if (!released.isEmpty()) {
            locks.releaseAfter(this, released.firstEntry().getValue());
            released.clear();
        }
    }

    void releaseAll() {
        locks.releaseAll(this);
    }

    @Override
    public String describe() {
        return "a transaction in another database";
    }
}
