package org.tarndb.storage.env;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A second thread for one stage of a long operation. It runs one task at a time, and waits for more until
 * {@link #stop} is called. Not thread-safe.
 */
public final class HelperThread {
    /** How long writers count as active after a commit. */
    private static final long ACTIVITY_WINDOW_MICROS = TimeUnit.NANOSECONDS.toMicros(TimeSlice.ACTIVITY_WINDOW_NANOS);

    private static final double SATURATED_LOAD = 0.95;

    private final @Nullable Env env;
    private final LongSupplier lastCommitMicros;

    private static final class Task {
        private final Runnable body;
        private final Signal done = new Signal();

        /** Set once {@link #next} is final. */
        private final Signal released = new Signal();

        private @Nullable Task next;

        Task(Runnable body) {
            this.body = body;
        }
    }

    private Threads.@Nullable Handle thread;
    private @Nullable Task latest;
    private @Nullable Throwable failure;

    /**
     * Creates a helper without starting a thread.
     *
     * @param env the environment, or null if no processor ever counts as idle
     * @param lastCommitMicros returns the time of the database's latest commit
     */
    public HelperThread(@Nullable Env env, LongSupplier lastCommitMicros) {
        this.env = env;
        this.lastCommitMicros = lastCommitMicros;
    }

    /** Returns whether a processor has time to spare, and the writers either are idle or have enough others. */
    public boolean isAvailable() {
        if (env == null || env.processors().count() == 1) {
            return false;
        }
        Processors processors = env.processors();
        long nowMicros = TimeUnit.MILLISECONDS.toMicros(env.clock().now().toEpochMilli());
        return nowMicros - lastCommitMicros.getAsLong() < ACTIVITY_WINDOW_MICROS
                ? processors.count() * (1 - processors.load()) > TimeSlice.IDLE_PROCESSOR_THRESHOLD
                : processors.load() < SATURATED_LOAD;
    }

    /** Calls {@link #join}, and starts a task. Runs it in the calling thread if no thread can be created. */
    public void start(Runnable body) {
        join();
        Task task = new Task(body);
        if (latest != null) {
            latest.next = task;
            latest.released.set();
        } else if (!startThread(task)) {
            run(body);
            return;
        }
        latest = task;
    }

    private boolean startThread(Task first) {
        try {
            thread = env == null ? null : env.threads().start("tarn-helper", () -> serve(first));
            return thread != null;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    private void serve(Task first) {
        for (Task task = first, next; task != null; task = next) {
            runAndRecord(task.body);
            task.done.set();
            await(task.released);
            next = task.next;
            task.next = null; // The first task must not retain all others.
        }
    }

    private void await(Signal signal) {
        Objects.requireNonNull(env).waits().awaitUninterruptibly(signal);
    }

    /** Calls {@link #join}, and runs a task in the calling thread. */
    public void run(Runnable body) {
        join();
        runAndRecord(body);
        join();
    }

    private void runAndRecord(Runnable body) {
        try {
            body.run();
        } catch (RuntimeException | Error e) {
            failure = e;
        }
    }

    /** Waits for the task, and throws its exception. After a failure, every later call throws it again. */
    public void join() {
        if (latest != null) {
            await(latest.done);
        }
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw (RuntimeException) failure;
        }
    }

    /** Waits for the task without throwing its exception, and ends the thread. A later task starts another. */
    public void stop() {
        if (latest != null) {
            latest.released.set();
            await(Objects.requireNonNull(thread).ended());
            latest = null;
        }
    }
}
