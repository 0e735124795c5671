package org.tarndb.txn.lock;

/** The mode in which a lock is held or requested. */
public enum LockMode {
    /** Prevents modification of the object. Compatible only with itself. */
    SHARED,
    /** Held on a table by a transaction that locks individual rows. Compatible only with itself. */
    INTENTION_EXCLUSIVE,
    /** Conflicts with every mode. */
    EXCLUSIVE;

    /** Returns whether two owners may hold these modes on the same object. */
    public boolean isCompatibleWith(LockMode other) {
        return this == other && this != EXCLUSIVE;
    }

    /** Returns the weakest mode that covers both modes. */
    public LockMode combine(LockMode other) {
        return this == other ? this : EXCLUSIVE;
    }

    /** Returns whether this mode is at least as strong as the other. */
    public boolean covers(LockMode other) {
        return combine(other) == this;
    }
}
