package org.tarndb.storage.journal;

import java.util.concurrent.TimeUnit;

/**
 * The default durability of a journal.
 *
 * @param durability the durability of records that request DEFAULT; must not itself be DEFAULT
 * @param intervalNanos the maximum delay before an INTERVAL record is forced; must be positive
 */
public record SyncPolicy(Durability durability, long intervalNanos) {
    public static final long DEFAULT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Acknowledged commits survive a system crash. */
    public static final SyncPolicy SYNC = new SyncPolicy(Durability.SYNC, DEFAULT_INTERVAL_NANOS);

    /** Acknowledged commits survive a process crash but may be lost in a system crash. */
    public static final SyncPolicy OFF = new SyncPolicy(Durability.OFF, DEFAULT_INTERVAL_NANOS);

    /** Returns a policy under which a system crash loses at most the last interval's commits and those being forced. */
    public static SyncPolicy interval(long nanos) {
        return new SyncPolicy(Durability.INTERVAL, nanos);
    }

    public SyncPolicy {
        if (durability == Durability.DEFAULT) {
            throw new IllegalArgumentException("durability must not be DEFAULT");
        }
        if (intervalNanos <= 0) {
            throw new IllegalArgumentException("intervalNanos must be positive: " + intervalNanos);
        }
    }

    Durability resolve(Durability requested) {
        return requested == Durability.DEFAULT ? durability : requested;
    }
}
