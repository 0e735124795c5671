package org.tarndb.storage.catalog;

import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * The parameters of a sequence.
 *
 * @param type an integer type that contains the inclusive bounds {@code min} and {@code max}
 * @param increment the nonzero step, which is negative for a descending sequence
 * @param cache the declared CACHE size, which has no effect because all sessions share one counter
 */
public record SequenceOptions(
        @Stored(1) SqlType type,
        @Stored(2) long start,
        @Stored(3) long increment,
        @Stored(4) long min,
        @Stored(5) long max,
        @Stored(6) long cache,
        @Stored(7) boolean cycle) {
    /** Returns whether both sets of options lead from a value to the same next one, unless one of them is exhausted. */
    public boolean advancesLike(SequenceOptions other) {
        return increment == other.increment
                && cycle == other.cycle
                && (!cycle || (min == other.min && max == other.max));
    }

    /** Returns how many values follow {@code value} before the sequence reaches its bound, up to {@code limit}. */
    public long stepsAfter(long value, long limit) {
        if (increment > 0 ? value >= max : value <= min) {
            return 0;
        }
        // The distance can exceed Long.MAX_VALUE.
        long steps = increment > 0
                ? Long.divideUnsigned(max - value, increment)
                : Long.divideUnsigned(value - min, -increment);
        return Long.compareUnsigned(steps, limit) < 0 ? steps : limit;
    }
}
