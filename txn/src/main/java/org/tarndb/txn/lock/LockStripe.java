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
            entry.addHolder(owner, mode);
            heldCount++;
            return true;
        }
        Grant held = entry.holder(owner);
        if (held == null) {
            if (!entry.canGrant(owner, mode)) {
                return false;
            }
            entry.addHolder(owner, mode);
            heldCount++;
            return true;
        }
        LockMode combined = held.mode().combine(mode);
        if (combined != held.mode()) {
            if (!entry.canGrant(owner, combined)) {
                return false;
            }
            held.upgrade(combined);
        }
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
        Grant held = entry.holder(owner);
        LockMode combined = held == null ? mode : held.mode().combine(mode);
        LockRequest request = new LockRequest(owner, entry, combined);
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
            List<LockOwner> blockers = blockersOf(request);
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

    /** Returns the owners that block a request, or an empty list if it was granted. */
    synchronized List<LockOwner> blockersOf(LockRequest request) {
        if (request.isGranted()) {
            return List.of();
        }
        List<LockOwner> blockers = new ArrayList<>();
        request.entry().forEachBlocker(request, blockers::add);
        return blockers;
    }

    synchronized boolean holds(LockOwner owner, LockKey key, LockMode mode) {
        LockEntry entry = entries.get(key);
        Grant held = entry == null ? null : entry.holder(owner);
        return held != null && held.mode().covers(mode);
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
