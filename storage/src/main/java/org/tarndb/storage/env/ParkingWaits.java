package org.tarndb.storage.env;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The production implementation of {@link Waits}, based on {@link LockSupport#park}. */
final class ParkingWaits implements Waits {
    /** Long enough for several single-row transactions, which take a few microseconds each. */
    private static final long SPIN_NANOS = 100_000;

    private final Clock clock;

    ParkingWaits(Clock clock) {
        this.clock = clock;
    }

    @Override
    public boolean await(Signal signal, long deadlineNanos) throws InterruptedException {
        if (signal.isSet()) {
            return true;
        }
        Thread self = Thread.currentThread();
        signal.addWaiter(self);
        try {
            while (!signal.isSet()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                Thread exiting = signal.exitingThread();
                if (exiting == null && deadlineNanos == NO_DEADLINE) {
                    LockSupport.park(signal);
                    continue;
                }
                long remainingNanos = deadlineNanos == NO_DEADLINE ? Long.MAX_VALUE : deadlineNanos - clock.nanoTime();
                if (remainingNanos <= 0) {
                    return false;
                }
                if (exiting == null) {
                    LockSupport.parkNanos(signal, remainingNanos);
                } else {
                    TimeUnit.NANOSECONDS.timedJoin(exiting, remainingNanos);
                }
            }
            return true;
        } finally {
            signal.removeWaiter(self);
        }
    }

    /** Yields before each attempt, because the thread being waited for may need this CPU. */
    @Override
    public boolean spin(BooleanSupplier attempt) {
        long startNanos = clock.nanoTime();
        do {
            Thread.yield();
            if (attempt.getAsBoolean()) {
                return true;
            }
        } while (clock.nanoTime() - startNanos < SPIN_NANOS);
        return false;
    }
}
