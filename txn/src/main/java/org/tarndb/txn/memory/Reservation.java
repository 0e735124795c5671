package org.tarndb.txn.memory;

/**
 * The pool memory of one data structure of a query. Its owner records each row that it keeps, and spills when the
 * reservation is exhausted. Not thread-safe.
 */
public final class Reservation {
    /** The pool sees only multiples of this size, which limits contention and depends on no earlier size. */
    private static final long STEP_BYTES = 16 << 10;

    private final QueryMemory query;

    private long bytes;
    private long reportedBytes;
    private boolean exceedsShare;

    Reservation(QueryMemory query) {
        this.query = query;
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
        long rounded = newBytes - newBytes % STEP_BYTES;
        if (rounded != reportedBytes) {
            query.add(rounded - reportedBytes);
            reportedBytes = rounded;
            exceedsShare = rounded > query.poolShareBytes();
        }
        bytes = newBytes;
    }
    /** Returns the amount that the owner may add before it must check {@link #isExhausted} again. */
    public long stepBytes() {
        return Math.min(STEP_BYTES, query.operatorLimitBytes() - bytes);
    }

    /** Returns whether this reservation stays unexhausted while it and others of its statement grow by some bytes. */
    public boolean hasRoomFor(long totalBytes) {
        // Each byte also lowers the share by two.
        return !exceedsShare
                && bytes + totalBytes <= query.operatorLimitBytes()
                && bytes + 3 * (totalBytes + STEP_BYTES) <= query.poolShareBytes();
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
