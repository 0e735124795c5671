package org.tarndb.planner.api;

import java.time.Duration;

/** A running subscription to the changes of tables. Thread-safe. */
public interface Subscription extends AutoCloseable {
    /**
     * Waits until the listener has processed every transaction that was committed before this call.
     *
     * @return false if the timeout has passed
     * @throws org.tarndb.storage.error.TarnException if the subscription has ended first
     */
    boolean awaitCurrent(Duration timeout) throws InterruptedException;

    /**
     * Stops the subscription, and waits up to five seconds for a running listener. A named subscription keeps its slot,
     * which continues to retain changes. Idempotent.
     */
    @Override
    void close();
}
