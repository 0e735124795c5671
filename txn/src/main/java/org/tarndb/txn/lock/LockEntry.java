package org.tarndb.txn.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** The holders and the wait queue of one key. Guarded by its stripe. */
final class LockEntry {
    private final LockKey key;
    private @Nullable Grant holders;

    /** Waiting requests: an upgrade first, then the others in arrival order. Allocated lazily. */
    private @Nullable List<LockRequest> queue;

    LockEntry(LockKey key) {
        this.key = key;
    }

    LockKey key() {
        return key;
    }

    @Nullable
    Grant holder(LockOwner owner) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.owner() == owner) {
                return grant;
            }
        }
        return null;
    }

    boolean isUnused() {
        return holders == null && queue().isEmpty();
    }

    /** Returns whether the mode can be granted now. An upgrade bypasses the queue. */
    boolean canGrant(LockOwner owner, LockMode mode) {
        return isCompatibleWithHolders(owner, mode)
                && (isCompatibleWithQueue(mode, queue().size()) || isUpgrade(owner));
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

    void addHolder(LockOwner owner, LockMode mode) {
        addHolder(new Grant(owner, this, mode));
    }

    private void addHolder(Grant grant) {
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

    /** Queues a request that cannot be granted now. At most one upgrade waits, because two would deadlock. */
    void enqueue(LockRequest request) {
        if (queue == null) {
            queue = new ArrayList<>();
        }
        queue.add(isUpgrade(request.owner()) ? 0 : queue.size(), request);
    }

    /** Removes a request and returns whether it was queued. */
    boolean dequeue(LockRequest request) {
        return queue != null && queue.remove(request);
    }

    /** Grants all unblocked requests and returns the number of new holders, excluding upgrades. */
    int grantWaiters() {
        int newHolders = 0;
        for (int i = 0; i < queue().size(); ) {
            LockRequest request = queue().get(i);
            if (isCompatibleWithHolders(request.owner(), request.mode()) && isCompatibleWithQueue(request.mode(), i)) {
                queue().remove(i);
                newHolders += grant(request);
            } else if (request.mode() == LockMode.EXCLUSIVE) {
                break; // An exclusive request blocks all later requests.
            } else {
                i++;
            }
        }
        return newHolders;
    }

    private int grant(LockRequest request) {
        Grant held = holder(request.owner());
        if (held == null) {
            addHolder(request.pendingGrant());
        } else {
            held.upgrade(request.mode());
        }
        request.grant();
        return held == null ? 1 : 0;
    }

    /**
     * Visits the owners that block a request: conflicting holders, then conflicting earlier requests, nearest first.
     * Stops at an exclusive request, which itself waits for all requests before it.
     */
    void forEachBlocker(LockRequest request, Consumer<LockOwner> action) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.owner().group() != request.owner().group()
                    && !grant.mode().isCompatibleWith(request.mode())) {
                action.accept(grant.owner());
            }
        }
        for (int i = queue().indexOf(request) - 1; i >= 0; i--) {
            LockRequest ahead = queue().get(i);
            if (!ahead.mode().isCompatibleWith(request.mode())) {
                action.accept(ahead.owner());
            }
            if (ahead.mode() == LockMode.EXCLUSIVE) {
                break;
            }
        }
    }

    void describeTo(List<LockInfo> infos) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            infos.add(new LockInfo(key, grant.owner(), grant.mode(), true, List.of()));
        }
        for (LockRequest request : queue()) {
            List<LockOwner> blockers = new ArrayList<>();
            forEachBlocker(request, blockers::add);
            infos.add(new LockInfo(key, request.owner(), request.mode(), false, blockers));
        }
    }

    private List<LockRequest> queue() {
        return queue == null ? List.of() : queue;
    }

    private boolean isCompatibleWithHolders(LockOwner owner, LockMode mode) {
        for (Grant grant = holders; grant != null; grant = grant.nextHolder) {
            if (grant.owner().group() != owner.group() && !grant.mode().isCompatibleWith(mode)) {
                return false;
            }
        }
        return true;
    }

    private boolean isCompatibleWithQueue(LockMode mode, int end) {
        for (int i = 0; i < end; i++) {
            if (!queue().get(i).mode().isCompatibleWith(mode)) {
                return false;
            }
        }
        return true;
    }
}
