package org.tarndb.planner.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A timer that cancels statements when their timeouts expire. Its thread starts on first use. Thread-safe. */
final class StatementTimer implements AutoCloseable {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Env env;
    private final String databaseName;

    /** Ordered by deadline. Deadlines are compared by subtraction because nanoTime may overflow. */
    @GuardedBy("this")
    private final PriorityQueue<Entry> queue =
            new PriorityQueue<>((a, b) -> Long.signum(a.deadlineNanos - b.deadlineNanos));

    /** Wakes the timer thread when the earliest deadline changes or the timer closes. */
    @GuardedBy("this")
    private Signal changed = new Signal();

    @GuardedBy("this")
    private Threads.@Nullable Handle thread;

    @GuardedBy("this")
    private boolean closed;

    StatementTimer(Env env, String databaseName) {
        this.env = env;
        this.databaseName = databaseName;
    }

    /**
     * Schedules a cancel with {@code QUERY_TIMEOUT}.
     *
     * @return a registration that the caller must close when the statement ends
     */
    synchronized Cancellation.Registration schedule(Cancellation cancellation, long timeoutNanos) {
        Entry entry = new Entry(env.clock().nanoTime() + timeoutNanos, timeoutNanos, cancellation);
        if (thread == null) {
            // If the thread cannot start, this statement fails and the next one tries again.
            thread = env.threads().start("tarn " + databaseName + " statement timer", this::run);
        }
        queue.add(entry);
        if (queue.peek() == entry) {
            changed.set();
        }
        return () -> remove(entry);
    }

    private synchronized void remove(Entry entry) {
        queue.remove(entry);
    }

    private void run() {
        while (true) {
            Signal wake = expire();
            if (wake == null) {
                return;
            }
            try {
                env.waits().await(wake, nextDeadlineNanos());
            } catch (InterruptedException e) {
                // Tarn never interrupts this thread, and pending timeouts must still fire.
                continue;
            }
        }
    }

    /** Cancels the overdue statements. Returns the signal to wait on next, or null if the timer is closed. */
    private @Nullable Signal expire() {
        while (true) {
            Entry due;
            synchronized (this) {
                if (closed) {
                    return null;
                }
                due = queue.peek();
                if (due == null || due.deadlineNanos - env.clock().nanoTime() > 0) {
                    changed = new Signal();
                    return changed;
                }
                queue.remove(due);
            }
            due.cancellation.cancel(
                    new TarnException(ErrorCode.QUERY_TIMEOUT, "canceling statement due to statement timeout")
                            .withDetail("The timeout is " + due.timeoutNanos / NANOS_PER_MILLI + " ms."));
        }
    }

    private synchronized long nextDeadlineNanos() {
        Entry first = queue.peek();
        return first == null ? Waits.NO_DEADLINE : first.deadlineNanos;
    }

    @Override
    public void close() {
        Threads.Handle running;
        synchronized (this) {
            closed = true;
            changed.set();
            running = thread;
        }
        if (running != null) {
            env.waits().awaitUninterruptibly(running.ended());
        }
    }

    private record Entry(long deadlineNanos, long timeoutNanos, Cancellation cancellation) {}
}
