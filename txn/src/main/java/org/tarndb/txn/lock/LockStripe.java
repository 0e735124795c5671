package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** A hash partition of the lock table, guarded by its own monitor. No method waits for a lock. */
@ThreadSafe
final class LockStripe {
    /** A hash table that chains the entries themselves, which saves a node for each lock. */
    @GuardedBy("this")
    private @Nullable LockEntry[] buckets = new LockEntry[4];

    @GuardedBy("this")
    private int keyCount;

    @GuardedBy("this")
    private int heldCount;

    synchronized boolean tryAcquire(LockOwner owner, LockKey key, LockMode mode) {
        LockEntry entry = find(key);
        if (entry == null) {
            entry = add(key);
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
        LockEntry entry = find(key);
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
        LockEntry entry = find(key);
        return entry != null && entry.isHeld(owner, mode);
    }

    synchronized int heldCount() {
        return heldCount;
    }

    synchronized int keyCount() {
        return keyCount;
    }

    synchronized List<LockInfo> describe(LockKey key) {
        List<LockInfo> infos = new ArrayList<>();
        LockEntry entry = find(key);
        if (entry != null) {
            entry.describeTo(infos);
        }
        return infos;
    }

    synchronized void describeTo(List<LockInfo> infos) {
        for (LockEntry first : buckets) {
            for (LockEntry entry = first; entry != null; entry = entry.nextInBucket) {
                entry.describeTo(infos);
            }
        }
    }

    @GuardedBy("this")
    private void grantWaiters(LockEntry entry) {
        heldCount += entry.grantWaiters();
        if (entry.isUnused()) {
            remove(entry);
        }
    }

    private static int bucketOf(int hash, int bucketCount) {
        return (hash ^ hash >>> 16) & (bucketCount - 1);
    }

    @GuardedBy("this")
    private @Nullable LockEntry find(LockKey key) {
        LockEntry entry = buckets[bucketOf(key.hashCode(), buckets.length)];
        while (entry != null && (entry.hash != key.hashCode() || !entry.key().equals(key))) {
            entry = entry.nextInBucket;
        }
        return entry;
    }

    @GuardedBy("this")
    private LockEntry add(LockKey key) {
        if (keyCount == buckets.length) {
            @Nullable LockEntry[] grown = new LockEntry[2 * buckets.length];
            for (LockEntry first : buckets) {
                for (LockEntry entry = first, next; entry != null; entry = next) {
                    next = entry.nextInBucket;
                    link(entry, grown);
                }
            }
            buckets = grown;
        }
        LockEntry entry = new LockEntry(key);
        link(entry, buckets);
        keyCount++;
        return entry;
    }

    private static void link(LockEntry entry, @Nullable LockEntry[] buckets) {
        int bucket = bucketOf(entry.hash, buckets.length);
        entry.nextInBucket = buckets[bucket];
        buckets[bucket] = entry;
    }

    @GuardedBy("this")
    private void remove(LockEntry unused) {
        int bucket = bucketOf(unused.hash, buckets.length);
        LockEntry previous = null;
        for (LockEntry entry = buckets[bucket]; entry != null && entry != unused; entry = entry.nextInBucket) {
            previous = entry;
        }
        if (previous == null) {
            buckets[bucket] = unused.nextInBucket;
        } else {
            previous.nextInBucket = unused.nextInBucket;
        }
        keyCount--;
    }
}
