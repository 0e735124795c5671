package org.tarndb.snapshots.manifest;

import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Slotted exponential backoff. A writer waits for a random number of slots, and the range doubles after each conflict.
 * A slot is slightly longer than the first attempt, so writers in different slots do not collide.
 */
final class SlottedBackoff {
    private static final long MIN_SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_DOUBLINGS = 6;

    private final Env env;
    private long slotNanos;

    SlottedBackoff(Env env) {
        this.env = env;
    }

    /**
     * Waits after a conflict.
     *
     * @param attempt the failed attempt, starting at 1
     * @param startNanos the start time of the first attempt
     * @throws TarnException INTERRUPTED, with the interrupt flag preserved, or the cancellation reason
     */
    void pause(int attempt, long startNanos, Cancellation cancellation) {
        if (attempt == 1) {
            long elapsedNanos = env.clock().nanoTime() - startNanos;
            slotNanos = Math.max(MIN_SLOT_NANOS, elapsedNanos + elapsedNanos / 10);
        }
        long slots = 1L << Math.min(attempt, MAX_DOUBLINGS);
        long pauseNanos = Math.min(
                MAX_PAUSE_NANOS, slotNanos * Math.floorMod(env.entropy().nextLong(), slots));
        Signal canceled = new Signal();
        try (Cancellation.Registration registration = cancellation.onCancel(canceled::set)) {
            env.waits().await(canceled, env.clock().deadlineAfter(pauseNanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting to retry publishing", e)
                    .withDetail("Nothing was published.");
        }
        cancellation.throwIfCancelled();
    }
}
