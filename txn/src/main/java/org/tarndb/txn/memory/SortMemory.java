package org.tarndb.txn.memory;

/** A memory reservation for a sort. Under pressure the sort gets less and spills earlier. Not thread-safe. */
public final class SortMemory implements AutoCloseable {
    /** The budget that a sort gets even if the account is exhausted. */
    static final long MIN_BYTES = 1 << 20;

    private final MemoryAccount account;
    private final long bytes;
    private long reserved;

    private SortMemory(MemoryAccount account, long bytes, long reserved) {
        this.account = account;
        this.bytes = bytes;
        this.reserved = reserved;
    }

    /** Reserves up to {@code requestedBytes}, halving the request until it fits. */
    public static SortMemory reserve(MemoryAccount account, long requestedBytes) {
        long bytes = requestedBytes;
        while (bytes > MIN_BYTES) {
            if (bytes <= account.freeWorkBytes() && account.tryReserve(bytes, 0)) {
                account.addWorkBytes(bytes);
                return new SortMemory(account, bytes, bytes);
            }
            bytes /= 2;
        }
        return new SortMemory(account, Math.min(requestedBytes, MIN_BYTES), 0);
    }

    /** Returns the granted budget. */
    public long bytes() {
        return bytes;
    }

    @Override
    public void close() {
        if (reserved > 0) {
            account.release(reserved);
            account.addWorkBytes(-reserved);
            reserved = 0;
        }
    }
}
