package org.tarndb.txn.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** The holders and the wait queue of one key. An owner can hold the key in several modes. Guarded by its stripe. */
final class LockEntry {
    private final LockKey key;

    /** The key's hash code, which saves a cache miss for each other entry in a bucket. It fills the object's padding. */
    final int hash;

    private @Nullable Grant holders;

    /** Waiting requests: upgrades first, then the others in arrival order. Allocated lazily. */
    private @Nullable List<LockRequest> queue;

    /** Managed by {@link LockStripe}. */
    @Nullable
    LockEntry nextInBucket;

    LockEntry(LockKey key) {
        this.key = key;
        this.hash = key.hashCode();
    }

    LockKey key() {
        return key;
    }

    boolean isHeld(LockOwner owner, LockMode mode) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.owner() == owner && grant.mode().covers(mode)) {
                return true;
            }
        }
        return false;
    }

    boolean isUnused() {
        return holders == null && queue().isEmpty();
    }

    /** Returns whether the mode can be granted to a new request. */
    boolean canGrant(LockOwner owner, LockMode mode) {
        return canGrant(owner, mode, queue().size());
    }

    /**
     * Returns whether the mode can be granted at a queue position. An upgrade bypasses the queue, which may be waiting
     * for the lock that its owner already holds.
     */
    private boolean canGrant(LockOwner owner, LockMode mode, int position) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.blocks(owner, mode)) {
                return false;
            }
        }
        for (int i = 0; i < position; i++) {
            if (queue().get(i).blocks(mode)) {
                return isUpgrade(owner);
            }
        }
        return true;
    }

    /** Returns whether the owner's group already holds the key. */
    private boolean isUpgrade(LockOwner owner) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.owner().group() == owner.group()) {
                return true;
            }
        }
        return false;
    }

    void addHolder(Grant grant) {
        grant.nextHolder = holders;
        holders = grant;
        grant.owner().push(grant);
    }

    void removeHolder(Grant released) {
        Grant previous = null;
        for (Grant grant = holders; grant != released; grant = grant.nextHolder) {
            if (grant == null) {
                throw TarnException.internal("lock on " + key + " is released by an owner that does not hold it");
            }
            previous = grant;
        }
        if (previous == null) {
            holders = released.nextHolder;
        } else {
            previous.nextHolder = released.nextHolder;
        }
        released.nextHolder = null;
    }

    /** Queues a request that cannot be granted now. */
    void enqueue(LockRequest request) {
        if (queue == null) {
            queue = new ArrayList<>();
        }
        int position = 0;
        boolean upgrade = isUpgrade(request.owner());
        while (upgrade
                && position < queue.size()
                && isUpgrade(queue.get(position).owner())) {
            position++;
        }
        queue.add(upgrade ? position : queue.size(), request);
    }

    /** Removes a request and returns whether it was queued. */
    boolean dequeue(LockRequest request) {
        return queue != null && queue.remove(request);
    }

    /** Grants all unblocked requests and returns their number. */
    int grantWaiters() {
        int granted = 0;
        for (int i = 0; i < queue().size(); ) {
            LockRequest request = queue().get(i);
            if (canGrant(request.owner(), request.mode(), i)) {
                queue().remove(i);
                addHolder(request.pendingGrant());
                request.grant();
                granted++;
            } else {
                i++;
            }
        }
        return granted;
    }

    /** Returns the oldest holder that blocks a request, or null if there is none. */
    @Nullable
    LockOwner oldestBlocker(LockRequest request) {
        LockOwner oldest = null;
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.blocks(request.owner(), request.mode())
                    && (oldest == null || grant.owner().startNanos() - oldest.startNanos() <= 0)) {
                oldest = grant.owner();
            }
        }
        return oldest;
    }

    /**
     * Visits the owners that block a request: conflicting holders, then conflicting earlier requests, nearest first.
     *
     * @param lastingOnly whether to omit requests that will yield, and therefore cannot cause a deadlock
     */
    void forEachBlocker(LockRequest request, boolean lastingOnly, Consumer<LockOwner> action) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.blocks(request.owner(), request.mode())) {
                action.accept(grant.owner());
            }
        }
        for (int i = isUpgrade(request.owner()) ? -1 : queue().indexOf(request) - 1; i >= 0; i--) {
            LockRequest ahead = queue().get(i);
            if (ahead.blocks(request.mode()) && !(lastingOnly && ahead.canYield())) {
                action.accept(ahead.owner());
                if (ahead.mode().covers(request.mode()) && !isUpgrade(ahead.owner())) {
                    break; // That request waits for the remaining blockers itself.
                }
            }
        }
    }

    void describeTo(List<LockInfo> infos) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            infos.add(new LockInfo(key, grant.owner(), grant.mode(), true, List.of()));
        }
        for (LockRequest request : queue()) {
            List<LockOwner> blockers = new ArrayList<>();
            forEachBlocker(request, false, blockers::add);
            infos.add(new LockInfo(
                    key,
                    request.owner(),
                    request.mode(),
                    false,
                    blockers.stream().distinct().toList()));
        }
    }

    private List<LockRequest> queue() {
        return queue == null ? List.of() : queue;
    }
}
