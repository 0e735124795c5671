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

    /** The limit grows with the duration of the copy, as does the checkpoint during which the receiver is silent. */
    synchronized boolean hasStalled(long nowNanos) {
        return nowNanos - progressNanos > IDLE_NANOS + 2 * (requestNanos - startNanos);
    }
}
