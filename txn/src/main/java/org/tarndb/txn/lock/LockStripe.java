package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** A hash partition of the lock table, guarded by its own monitor. No method waits for a lock. */
@ThreadSafe
final class LockStripe {
    @GuardedBy("this")
    private final Map<LockKey, LockEntry> entries = new HashMap<>();

    @GuardedBy("this")
    private int heldCount;

    synchronized boolean tryAcquire(LockOwner owner, LockKey key, LockMode mode) {
        LockEntry entry = entries.get(key);
        if (entry == null) {
            entry = new LockEntry(key);
            entries.put(key, entry);
        } else if (entry.isHeld(owner, mode)) {
            return true;
        } else if (!entry.canGrant(owner, mode)) {
            return false;
        }
        entry.addHolder(new Grant(owner, entry, mode));
        heldCount++;
        return true;
    }

    /** Acquires the lock and returns null, or queues a request and returns it. */
    synchronized @Nullable LockRequest acquireOrEnqueue(LockOwner owner, LockKey key, LockMode mode) {
        if (tryAcquire(owner, key, mode)) {
            return null;
        }
        LockEntry entry = entries.get(key);
        if (entry == null) {
            throw TarnException.internal("lock on " + key + " is unavailable but has no holder");
        }
        LockRequest request = new LockRequest(owner, entry, mode);
        entry.enqueue(request);
        return request;
    }

    /** Acquires the lock and returns an empty list, or returns the blocking owners. */
    synchronized List<LockOwner> acquireOrBlockers(LockOwner owner, LockKey key, LockMode mode) {
        LockRequest request = acquireOrEnqueue(owner, key, mode);
        return request == null ? List.of() : withdraw(request);
    }

    /** Releases a lock and grants unblocked requests. Does not allocate, so rollback works when the heap is full. */
    synchronized void release(Grant grant) {
        LockEntry entry = grant.entry();
        entry.removeHolder(grant);
        heldCount--;
        grantWaiters(entry);
    }

    /** Dequeues a request and returns its blockers, or returns an empty list if it was already granted. */
    synchronized List<LockOwner> withdraw(LockRequest request) {
        try {
            List<LockOwner> blockers = blockersOf(request, false);
            if (blockers.isEmpty() && !request.isGranted()) {
                throw TarnException.internal("request for " + request.entry().key() + " is waiting but has no blocker");
            }
            return blockers;
        } finally {
            drop(request);
        }
    }

    /** Dequeues a request unless it was already granted. Does not allocate. */
    synchronized void drop(LockRequest request) {
        if (!request.isGranted() && request.entry().dequeue(request)) {
            grantWaiters(request.entry());
        }
    }

    /** Lets a waiting request start or stop yielding, and grants the requests that can then pass it. */
    synchronized void updateYielding(LockRequest request, long startNanos, long nowNanos) {
        if (!request.isGranted()) {
            request.updateYielding(startNanos, nowNanos);
            grantWaiters(request.entry());
        }
    }

    /** Returns the blockers of a request, as {@link LockEntry#forEachBlocker} does, or none if it was granted. */
    synchronized List<LockOwner> blockersOf(LockRequest request, boolean lastingOnly) {
        if (request.isGranted()) {
            return List.of();
        }
        List<LockOwner> blockers = new ArrayList<>();
        request.entry().forEachBlocker(request, lastingOnly, blockers::add);
        return blockers;
    }

    synchronized boolean holds(LockOwner owner, LockKey key, LockMode mode) {
        LockEntry entry = entries.get(key);
        return entry != null && entry.isHeld(owner, mode);
    }

    synchronized int heldCount() {
        return heldCount;
    }

    synchronized int keyCount() {
        return entries.size();
    }

    synchronized void describeTo(List<LockInfo> infos) {
        entries.values().forEach(entry -> entry.describeTo(infos));
    }

    @GuardedBy("this")
    private void grantWaiters(LockEntry entry) {
        heldCount += entry.grantWaiters();
        if (entry.isUnused()) {
            entries.remove(entry.key());
        }
    }
}
