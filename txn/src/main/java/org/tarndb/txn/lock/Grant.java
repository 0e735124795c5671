package org.tarndb.txn.lock;

import org.jspecify.annotations.Nullable;

/**
 * A lock held by one owner on one key in one mode. It is a node in two linked lists: the key's holders, guarded by
 * the stripe, and the owner's locks, confined as described in {@link LockOwner}.
 */
final class Grant {
    private final LockOwner owner;
    private final LockEntry entry;
    private final LockMode mode;

    /** The next holder of the same key. Managed by {@link LockEntry}. */
    @Nullable
    Grant nextHolder;

    /** The lock that the owner acquired before this one. */
    private @Nullable Grant older;

    Grant(LockOwner owner, LockEntry entry, LockMode mode) {
        this.owner = owner;
        this.entry = entry;
        this.mode = mode;
    }

    LockOwner owner() {
        return owner;
    }

    LockEntry entry() {
        return entry;
    }

    LockMode mode() {
        return mode;
    }

    boolean blocks(LockOwner requester, LockMode requested) {
        return owner.group() != requester.group() && !mode.isCompatibleWith(requested);
    }

    @Nullable
    Grant older() {
        return older;
    }

    void setOlder(@Nullable Grant older) {
        this.older = older;
    }
}
