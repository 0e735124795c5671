package org.tarndb.txn.lock;

import org.tarndb.storage.env.Signal;

/** A queued lock request. */
final class LockRequest {
    private final LockOwner owner;
    private final LockEntry entry;
    private final LockMode mode;
    private final Signal signal = new Signal();

    /** Preallocated so that granting cannot run out of memory. */
    private final Grant pendingGrant;

    /** Guarded by the entry's stripe. */
    private boolean granted;

    /** @param mode the requested mode combined with any mode that the owner already holds */
    LockRequest(LockOwner owner, LockEntry entry, LockMode mode) {
        this.owner = owner;
        this.entry = entry;
        this.mode = mode;
        this.pendingGrant = new Grant(owner, entry, mode);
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

    Grant pendingGrant() {
        return pendingGrant;
    }

    /** Returns the signal that is set when the request is granted or canceled. */
    Signal signal() {
        return signal;
    }

    boolean isGranted() {
        return granted;
    }

    void grant() {
        granted = true;
        signal.set();
    }
}
