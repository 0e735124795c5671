package org.tarndb.cli.workload;

import java.util.concurrent.TimeUnit;

/**
 * The start times of one writer's writes, as {@link System#nanoTime} values.
 *
 * <p>With a fixed rate, the times do not depend on how fast the database responds. Measuring latency from the scheduled
 * time charges a stall to every write that it delays, which avoids coordinated omission (Gil Tene, "How NOT to Measure
 * Latency", 2013). With rate 0, each write starts as soon as the previous one ends.
 */
final class Schedule {
    private final long intervalNanos;
    private long nextNanos;

    Schedule(int writesPerSecond, long startNanos) {
        intervalNanos = writesPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / writesPerSecond;
        nextNanos = startNanos;
    }

    /** Returns the start time of the next write, which may be in the past, and advances the schedule. */
    long next(long nowNanos) {
        long scheduled = intervalNanos == 0 ? nowNanos : nextNanos;
        nextNanos += intervalNanos;
        return scheduled;
    }

    /** Returns the number of writes by which the writer is behind schedule. */
    long backlog(long nowNanos) {
        return intervalNanos == 0 ? 0 : Math.max(0, (nowNanos - nextNanos) / intervalNanos);
    }
}
