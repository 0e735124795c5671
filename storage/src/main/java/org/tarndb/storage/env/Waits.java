package org.tarndb.storage.env;

import java.util.function.BooleanSupplier;

/**
 * The primitive for all potentially long waits, such as waiting for a lock, a commit or an index build. Tests replace
 * it to schedule threads deterministically. Callers must not hold a latch.
 */
public interface Waits {
    /** The deadline for waiting indefinitely. */
    long NO_DEADLINE = Long.MAX_VALUE;

    /**
     * Waits until the signal is set or the deadline passes.
     *
     * @param deadlineNanos a {@link Clock#nanoTime()} value, or {@link #NO_DEADLINE}
     * @return whether the signal is set
     * @throws InterruptedException if the thread is interrupted before or during the wait; the interrupt status is
     *     cleared
     */
    boolean await(Signal signal, long deadlineNanos) throws InterruptedException;

    /** Waits until the signal is set. Preserves the interrupt status and retries after {@link OutOfMemoryError}. */
    default void awaitUninterruptibly(Signal signal) {
        awaitUninterruptibly(signal, NO_DEADLINE);
    }

    /**
     * Waits until the signal is set or the deadline passes. Preserves the interrupt status.
     *
     * @param deadlineNanos a {@link Clock#nanoTime()} value, or {@link #NO_DEADLINE}
     * @return whether the signal is set
     */
    default boolean awaitUninterruptibly(Signal signal, long deadlineNanos) {
        boolean interrupted = false;
        boolean done = signal.isSet();
        while (!done) {
            try {
                done = await(signal, deadlineNanos) || deadlineNanos != NO_DEADLINE;
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (OutOfMemoryError e) {
                HeapReserve.release(); // Retry, because the caller must not miss a result such as a commit outcome.
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return signal.isSet();
    }

    /**
     * Briefly retries an operation to avoid the cost of parking the thread. The default implementation makes no
     * attempt.
     *
     * @return whether an attempt succeeded
     */
    default boolean spin(BooleanSupplier attempt) {
        return false;
    }

    /** Returns an implementation that parks the calling thread. */
    static Waits parking(Clock clock) {
        return new ParkingWaits(clock);
    }
}
