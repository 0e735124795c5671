package org.tarndb.storage.env;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Cooperative CPU sharing for long-running background work. Not thread-safe.
 *
 * <p>When all processors are busy, a thread that wakes up can wait milliseconds for the operating system to preempt a
 * CPU-bound thread. {@link Thread#yield} helps only threads queued on the same processor. So while foreground work is
 * active and few processors are idle, the background thread sleeps for a third of the time.
 */
public final class TimeSlice {
    /** The slice length: much longer than a context switch, but too short to delay a statement noticeably. */
    static final long WORK_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    /** The sleep after each slice. Linux timer slack adds about 50 microseconds. */
    static final long SLEEP_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
    /** How long the foreground counts as active after its last activity. */
    static final long ACTIVITY_WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Sleeping is unnecessary when more processors than this are idle. */
    static final int IDLE_PROCESSOR_THRESHOLD = 2;

    private final Clock clock;
    private final Waits waits;
    private final Processors processors;
    private final LongSupplier foregroundActivity;
    private long startNanos;
    private long lastActivity;
    private long lastActivityNanos;

    /**
     * Starts the first slice.
     *
     * @param foregroundActivity a cheap counter that changes whenever foreground threads do work
     */
    public TimeSlice(Env env, LongSupplier foregroundActivity) {
        this.clock = env.clock();
        this.waits = env.waits();
        this.processors = env.processors();
        this.foregroundActivity = foregroundActivity;
        this.startNanos = clock.nanoTime();
        this.lastActivity = foregroundActivity.getAsLong();
        this.lastActivityNanos = startNanos - ACTIVITY_WINDOW_NANOS;
    }

    /** Sleeps or yields if the slice has expired. Call frequently, and never while holding a contended lock. */
    public void yieldIfDue() {
        long now = clock.nanoTime();
        if (now - startNanos < WORK_NANOS) {
            return;
        }
        if (isForegroundActive(now) && processors.count() * (1 - processors.load()) <= IDLE_PROCESSOR_THRESHOLD) {
            waits.awaitUninterruptibly(new Signal(), now + SLEEP_NANOS);
        } else {
            Thread.yield();
        }
        startNanos = clock.nanoTime();
    }

    private boolean isForegroundActive(long now) {
        long activity = foregroundActivity.getAsLong();
        if (activity != lastActivity) {
            lastActivity = activity;
            lastActivityNanos = now;
        }
        return now - lastActivityNanos < ACTIVITY_WINDOW_NANOS;
    }
}
