package org.tarndb.snapshots.objectstore;

import org.tarndb.storage.error.Cancellation;

/**
 * The cancellations that abort object store requests before they time out.
 *
 * @param work cancels reads and writes
 * @param cleanup cancels deletions, which may continue after {@code work} is canceled
 */
public record StoreCancellation(Cancellation work, Cancellation cleanup) {
    /** Never cancels a request. */
    public static final StoreCancellation NEVER = new StoreCancellation(Cancellation.never(), Cancellation.never());

    /** Uses the same cancellation for all requests. */
    public static StoreCancellation of(Cancellation all) {
        return new StoreCancellation(all, all);
    }
}
