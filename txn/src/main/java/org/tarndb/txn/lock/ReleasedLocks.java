package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks that commits have released before their confirmation. The next holder of a conflicting lock must read those
 * commits (invariant I12). Locks share a fixed number of slots, so a collision can only cause a needless wait.
 * Thread-safe.
 */
@ThreadSafe
public final class ReleasedLocks {
    private static final int SLOT_BITS = 14;
    private static final LockMode[] MODES = LockMode.values();

    @SuppressWarnings("ThreadSafe")
    private final LongSupplier confirmedCsn;

    /** The newest commit in each slot, followed by the newest of all. Null while no commit has had to wait. */
    private volatile @Nullable AtomicLongArray csns;

    private final AtomicLong revealedCsn = new AtomicLong();

    /** @param confirmedCsn returns the CSN of the confirmed version; must be thread-safe and must not block */
    public ReleasedLocks(LongSupplier confirmedCsn) {
        this.confirmedCsn = confirmedCsn;
    }

    /** Records the locks that an owner is about to release, although it is still waiting for a commit. */
    public void add(LockOwner owner, long csn) {
        if (csn > confirmedCsn.getAsLong()) {
            AtomicLongArray known = csns;
            AtomicLongArray slots = known != null ? known : allocate();
            raise(slots, 1 << SLOT_BITS, csn);
            for (Grant grant = owner.newest(); grant != null; grant = grant.older()) {
                raise(slots, slot(grant.entry().key(), grant.mode()), csn);
            }
        }
    }

    /** Records that a client has learned of a commit, because its statement has taken over a released lock. */
    public void reveal(long csn) {
        if (csn > confirmedCsn.getAsLong()) {
            revealedCsn.accumulateAndGet(csn, Math::max);
        }
    }

    /** Returns the newest commit that a client has learned of, or 0 if that commit is confirmed. */
    public long revealedCsn() {
        long csn = revealedCsn.get();
        return csn > confirmedCsn.getAsLong() ? csn : 0;
    }

    private synchronized AtomicLongArray allocate() {
        AtomicLongArray slots = csns;
        if (slots == null) {
            slots = new AtomicLongArray((1 << SLOT_BITS) + 1);
            csns = slots;
        }
        return slots;
    }

    private static void raise(AtomicLongArray slots, int slot, long csn) {
        long old;
        do {
            old = slots.get(slot);
        } while (old < csn && !slots.compareAndSet(slot, old, csn));
    }

    /** Returns a CSN that is at least that of each unconfirmed commit that has released a conflicting lock. */
    public long requiredCsn(LockKey key, LockMode mode) {
        AtomicLongArray slots = csns;
        long required = 0;
        if (slots != null && slots.get(1 << SLOT_BITS) > confirmedCsn.getAsLong()) {
            for (LockMode released : MODES) {
                if (!mode.isCompatibleWith(released)) {
                    required = Math.max(required, slots.get(slot(key, released)));
                }
            }
        }
        return required;
    }

    @SuppressWarnings("EnumOrdinal") // Unlike an enum's hash code, the ordinal is reproducible.
    private static int slot(LockKey key, LockMode mode) {
        return (key.hashCode() * MODES.length + mode.ordinal()) * 0x9E3779B9 >>> (Integer.SIZE - SLOT_BITS);
    }
}
