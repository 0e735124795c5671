package org.tarndb.storage.type;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.time.ZoneId;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Operations on TIME WITH TIME ZONE values. A value is the time in UTC, in microseconds and without wrapping at
 * midnight, multiplied by 2<sup>18</sup>, minus the offset in seconds. The order of these numbers is PostgreSQL's.
 */
public final class ZonedTimes {
    private static final int OFFSET_BITS = 18;
    private static final int OFFSET_LIMIT = 1 << (OFFSET_BITS - 1);

    /** The lowest offset that the text form cannot have, so that a dump could not be loaded. */
    private static final int INPUT_LIMIT_SECONDS = 16 * 3600;

    private ZonedTimes() {}

    /** Returns the value for microseconds since the local midnight and an offset east of UTC. */
    public static long of(long localMicros, long offsetSeconds) {
        if (Math.abs(offsetSeconds) >= INPUT_LIMIT_SECONDS) {
            throw new TarnException(ErrorCode.INVALID_TIME_ZONE_DISPLACEMENT, "time zone displacement out of range");
        }
        return ((localMicros - offsetSeconds * MICROS_PER_SECOND) << OFFSET_BITS) - offsetSeconds;
    }

    /** Returns the time of day of a finite TIMESTAMP WITH TIME ZONE in a zone. */
    public static long ofInstant(long epochMicros, ZoneId zone) {
        long local = DateTimes.toLocal(DateTimes.checkMicros(epochMicros), zone);
        return of(Math.floorMod(local, MICROS_PER_DAY), (local - epochMicros) / MICROS_PER_SECOND);
    }

    /** Returns a time with the offset that a zone has at that time on a day. */
    public static long ofLocal(long localMicros, long epochDay, ZoneId zone) {
        long local = DateTimes.dateToTimestamp(epochDay) + localMicros;
        return of(localMicros, (local - DateTimes.fromLocal(local, zone)) / MICROS_PER_SECOND);
    }

    /** Returns the microseconds since midnight in UTC, which can be negative or exceed a day. */
    public static long utcMicros(long time) {
        return (time + OFFSET_LIMIT) >> OFFSET_BITS;
    }

    public static int offsetSeconds(long time) {
        return (int) ((utcMicros(time) << OFFSET_BITS) - time);
    }

    public static long localMicros(long time) {
        return utcMicros(time) + offsetSeconds(time) * MICROS_PER_SECOND;
    }

    /** Returns the same moment with another offset. */
    public static long withOffset(long time, long offsetSeconds) {
        return of(Math.floorMod(utcMicros(time) + offsetSeconds * MICROS_PER_SECOND, MICROS_PER_DAY), offsetSeconds);
    }

    /** Returns the number that moves a value by a non-negative duration, limited to four days, without wrapping. */
    public static long distance(long micros) {
        return Math.min(micros, 4 * MICROS_PER_DAY) << OFFSET_BITS;
    }
}
