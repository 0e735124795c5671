package org.tarndb.txn.memory;

/**
 * The pool memory of one data structure of a query. Its owner records each row that it keeps, and spills when the
 * reservation is exhausted. Not thread-safe.
 */
public final class Reservation {
    /** The pool is updated only after a change of this size, to limit contention. */
    private static final long STEP_BYTES = 16 << 10;

    private final QueryMemory query;
    private final MemoryAccount account;
    private long bytes;
    private long reportedBytes;
    private boolean exceedsShare;

    Reservation(QueryMemory query, MemoryAccount account) {
        this.query = query;
        this.account = account;
    }

    public long bytes() {
        return bytes;
    }
    /** Adds a positive or negative number of bytes. See {@link #resize}. */
    public void add(long change) {
        resize(bytes + change);
    }
    /** Sets the size, which may exceed the owner's share of the pool.
     *
     * @throws org.tarndb.storage.error.TarnException OUT_OF_MEMORY if queries would hold more than the whole pool */
    public void resize(long newBytes) {
        long change = newBytes - reportedBytes;
        if (Math.abs(change) >= STEP_BYTES || (newBytes == 0 && change != 0)) {
            query.add(change);
            reportedBytes = newBytes;
            exceedsShare = newBytes > account.operatorShareBytes();
        }
        bytes = newBytes;
    }
    /** Returns the amount that the owner may add before it must check {@link #isExhausted} again. */
    public long stepBytes() {
        return Math.min(STEP_BYTES, query.operatorLimitBytes() - bytes);
    }

    /** Returns whether the owner must stop growing and spill. */
    public boolean isExhausted() {
        return exceedsShare || bytes > query.operatorLimitBytes();
    }
    /** Returns all memory to the pool. The reservation can be used again. */
    public void release() {
        if (bytes != 0) {
            resize(0);
        }
    }
}
