package org.tarndb.storage.env;

import java.time.Instant;

/** A source of monotonic and wall-clock time. Thread-safe. */
public interface Clock {
    /** Returns monotonic time in nanoseconds from an arbitrary origin, like {@link System#nanoTime()}. */
    long nanoTime();

    /** Converts a timeout to a deadline for {@link Waits}. Very long timeouts become {@link Waits#NO_DEADLINE}. */
    default long deadlineAfter(long nanos) {
        return nanos >= Waits.NO_DEADLINE / 2 ? Waits.NO_DEADLINE : nanoTime() + nanos;
    }

    /** Returns the wall-clock time, which can jump when the system clock is adjusted. */
    Instant now();

    static Clock system() {
        return new Clock() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public Instant now() {
                return Instant.now();
            }
        };
    }
}
