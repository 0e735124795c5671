package org.tarndb.txn.memory;

/** A transaction's memory reservation. Reserves ahead to limit contention on the shared account. Not thread-safe. */
public final class TransactionMemory {
    private static final long PAGE_BYTES = 4 << 10;

    private final MemoryAccount account;
    private long reserved;

    public TransactionMemory(MemoryAccount account) {
        this.account = account;
    }

    /**
     * Ensures that at least {@code bytes} are reserved in total.
     *
     * @throws org.tarndb.storage.error.TarnException OUT_OF_MEMORY; the reservation is unchanged
     */
    public void ensureReserved(long bytes) {
        if (bytes > reserved) {
            grow(bytes);
        }
    }

    private void grow(long bytes) {
        long ahead = roundUp(bytes + bytes / 4);
        long target = account.tryReserve(ahead - reserved, reserved) ? ahead : bytes;
        if (target != ahead && !account.tryReserve(bytes - reserved, reserved)) {
            throw account.limitExceededError(bytes - reserved, reserved);
        }
        reserved = target;
    }

    /** Shrinks the reservation to {@code bytes}, rounded up to a page. */
    public void shrinkTo(long bytes) {
        long target = roundUp(bytes);
        if (target < reserved) {
            account.release(reserved - target);
            reserved = target;
        }
    }

    public void release() {
        if (reserved > 0) {
            account.release(reserved);
            reserved = 0;
        }
    }

    private static long roundUp(long bytes) {
        return (bytes + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
    }
}
