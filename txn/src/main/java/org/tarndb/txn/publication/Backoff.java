package org.tarndb.txn.publication;

import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.Entropy;

/** Exponential backoff with jitter for retrying a failed publication. */
final class Backoff {
    static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
    static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(5);

    private Backoff() {}

    /**
     * Returns a random delay between half of the nominal delay and the full nominal delay.
     *
     * @param failures the number of consecutive failures, at least 1
     */
    static long nanos(int failures, Entropy entropy) {
        long nominal = failures > 20 ? MAX_NANOS : Math.min(MAX_NANOS, FIRST_NANOS << (failures - 1));
        return nominal / 2 + Long.remainderUnsigned(entropy.nextLong(), nominal / 2 + 1);
    }
}
