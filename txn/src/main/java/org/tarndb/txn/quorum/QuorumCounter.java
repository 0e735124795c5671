package org.tarndb.txn.quorum;

import java.util.Arrays;

/** A tracker of the highest CSN that enough replicas have acknowledged. Not thread-safe. */
public final class QuorumCounter {
    private final long[] acknowledged;
    private final int needed;

    /**
     * Creates a counter with no acknowledgments.
     *
     * @param replicas the number of replicas, excluding the local journal
     * @param needed the quorum size, from 1 to {@code replicas}
     */
    public QuorumCounter(int replicas, int needed) {
        if (needed < 1 || needed > replicas) {
            throw new IllegalArgumentException("quorum size must be between 1 and " + replicas + ": " + needed);
        }
        this.acknowledged = new long[replicas];
        Arrays.fill(acknowledged, Long.MIN_VALUE);
        this.needed = needed;
    }

    /** Records that a replica holds all records up to the CSN. Stale acknowledgments are ignored. */
    public void acknowledge(int replica, long csn) {
        acknowledged[replica] = Math.max(acknowledged[replica], csn);
    }

    /** Returns the highest CSN acknowledged by a quorum, or {@code Long.MIN_VALUE} if there is none. */
    public long acknowledgedCsn() {
        long[] sorted = acknowledged.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length - needed];
    }
}
