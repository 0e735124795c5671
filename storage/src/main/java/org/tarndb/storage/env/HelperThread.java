package org.tarndb.storage.env;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A second thread for one stage of a long operation. Each task gets a thread of its own, so none outlives the call to
 * {@link #join}. Not thread-safe.
 */
public final class HelperThread {
    /** How long writers count as active after a commit. */
    private static final long ACTIVITY_WINDOW_MICROS = TimeUnit.NANOSECONDS.toMicros(TimeSlice.ACTIVITY_WINDOW_NANOS);

    private static final double SATURATED_LOAD = 0.95;

    private final @Nullable Env env;
    private final LongSupplier lastCommitMicros;

    private Threads.@Nullable Handle thread;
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
    public void start(Runnable task) {
        join();
        if (env != null) {
            try {
                thread = env.threads().start("tarn-helper", () -> runAndRecord(task));
                return;
            } catch (OutOfMemoryError e) {
                // The task does not need a thread.
            }
        }
        run(task);
    }

    /** Calls {@link #join}, and runs a task in the calling thread. */
    public void run(Runnable task) {
        join();
        NotInlined.get(() -> runAndRecord(task));
        join();
    }

    private HelperThread runAndRecord(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            failure = e;
        }
        return this;
    }

    /** Waits for the task, and throws its exception. After a failure, every later call throws it again. */
    public void join() {
        awaitEnd();
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw (RuntimeException) failure;
        }
    }

    /** Waits for the task, and ignores its outcome. */
    public void awaitEnd() {
        if (thread != null && env != null) {
            env.waits().awaitUninterruptibly(thread.ended());
            thread = null;
        }
    }
}
