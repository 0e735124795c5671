package org.tarndb.replication;

import java.util.concurrent.TimeUnit;

/**
 * The progress of a node that copies the database and then fetches the later log entries. The sender keeps those
 * entries unless the node has stalled, because the node would otherwise have to copy again. Thread-safe.
 */
final class TransferProgress {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long startNanos;
    private long requestNanos;
    private long progressNanos;
    private long limitNanos = IDLE_NANOS;
    private long smallestLag = Long.MAX_VALUE;

    TransferProgress(long nowNanos) {
        startNanos = nowNanos;
        requestNanos = nowNanos;
        progressNanos = nowNanos;
    }

    /** Records that the receiver has requested a piece of the database. */
    synchronized void onRequest(long nowNanos) {
        requestNanos = nowNanos;
        progressNanos = nowNanos;
    }

    /** Allows time for the receiver's checkpoint, which grows with the database like the duration of the copy. */
    synchronized void onCopied() {
        limitNanos = IDLE_NANOS + 2 * (requestNanos - startNanos);
    }

    synchronized long lastRequestNanos() {
        return requestNanos;
    }

    /** Records the number of entries that the restarted receiver has yet to apply. */
    synchronized void onReport(long lag, long nowNanos) {
        if (lag < smallestLag) {
            smallestLag = lag;
            progressNanos = nowNanos;
        }
    }

    synchronized boolean hasStalled(long nowNanos) {
        return nowNanos - progressNanos > limitNanos;
    }
}
