package org.tarndb.snapshots.objectstore;

import org.tarndb.storage.error.Cancellation;

/**
 * The cancellations that abort object store requests before they time out.
 *
 * @param work cancels reads and writes
 * @param cleanup cancels deletions, which may continue after {@code work} is canceled
 */
public record BreakOff(Cancellation work, Cancellation cleanup) {
    /** Never cancels a request. */
    public static final BreakOff NEVER = new BreakOff(Cancellation.never(), Cancellation.never());

    /** Uses the same cancellation for all requests. */
    public static BreakOff of(Cancellation all) {
        return new BreakOff(all, all);
    }
}
