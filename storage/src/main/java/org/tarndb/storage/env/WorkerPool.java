package org.tarndb.storage.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads that share the work of large operations. Thread-safe.
 *
 * <p>An operation submits short tasks to a {@link Tasks} queue, and takes their results in order. It runs the tasks
 * that no worker has started itself, so it finishes even if the pool is busy or closed. A worker never waits for an
 * operation, so an operation that pauses holds no worker.
 *
 * <p>The pool has at most one thread fewer than there are processors. Threads start on demand and end when idle. While
 * transactions commit, workers use only the processors that those leave free.
 */
public final class WorkerPool implements Workers, AutoCloseable {
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A pool without workers. */
    public static final WorkerPool NONE = new WorkerPool(Env.system().withProcessors(Processors.idle()));

    private final Env env;
    private final ThreadScope threads;

    /** The queues with tasks that have not started, in the order in which they get workers. */
    @GuardedBy("this")
    private final List<Tasks<?>> ready = new ArrayList<>();

    /** The signals that wake the idle workers. The most recent one is last. */
    @GuardedBy("this")
    private final Deque<Signal> idle = new ArrayDeque<>();

    /** The number of threads that are not idle. */
    @GuardedBy("this")
    private int active;

    @GuardedBy("this")
    private boolean closed;

    /** Changes with each commit. Concurrent updates may be lost. */
    private volatile int commits;

    /** Creates a pool without starting a thread. */
    public WorkerPool(Env env) {
        this.env = env;
        this.threads = new ThreadScope(env);
    }

    /** Returns the maximum number of workers. It is 0 on a single processor. */
    public int size() {
        return env.processors().count() - 1;
    }

    /** Reports a commit, so that the workers leave room for further ones. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void onCommit() {
        commits++;
    }

    @Override
    public <T extends @Nullable Object> Tasks<T> newTasks(int maxWorkers) {
        return new Tasks<>(maxWorkers);
    }

    private static final class Task<T extends @Nullable Object> {
        private final Tasks<T> queue;
        private final Signal done = new Signal();
        private @Nullable Supplier<T> body;
        private @Nullable T result;
        private @Nullable Throwable failure;

        Task(Tasks<T> queue, Supplier<T> body) {
            this.queue = queue;
            this.body = body;
        }

        void run() {
            try {
                result = body == null ? null : body.get();
            } catch (RuntimeException | Error e) {
                failure = e;
            } finally {
                body = null;
                done.set();
            }
        }
    }

    /**
     * The tasks of one operation, which start and deliver their results in the order of their submission. A task should
     * take milliseconds, and must not wait for a lock or for its submitter. One thread at a time may use the queue.
     */
    public final class Tasks<T extends @Nullable Object> implements AutoCloseable {
        private final int maxWorkers;
        private final Deque<Task<T>> pending = new ArrayDeque<>();

        // The pool's monitor guards the following fields.
        private final Deque<Task<T>> unstarted = new ArrayDeque<>();
        private int workers;
        private int peakWorkers;
        private int seenCommits = commits;
        private boolean hasSeenCommit;
        private long lastCommitNanos;

        private Tasks(int maxWorkers) {
            this.maxWorkers = maxWorkers;
        }

        /** Returns the number of pending tasks that keeps all threads busy. */
        public int window() {
            int others = Math.min(maxWorkers, size());
            return others <= 0 ? 1 : 2 * (others + 1);
        }

        /** Returns whether the commits of other transactions currently leave a processor for a worker. */
        public boolean hasWorker() {
            Capacity capacity = capacity();
            synchronized (WorkerPool.this) {
                return !closed && maxWorkers > 0 && limit(capacity, active) > 0;
            }
        }

        /** Returns the number of tasks whose results have not been taken. */
        public int pendingCount() {
            return pending.size();
        }

        /** Returns the largest number of workers that have run tasks of this queue at the same time. */
        public int peakWorkers() {
            synchronized (WorkerPool.this) {
                return peakWorkers;
            }
        }

        /** Adds a task. Never blocks, so the caller must limit the number of pending tasks. */
        public void submit(Supplier<T> body) {
            Task<T> task = new Task<>(this, body);
            Capacity capacity = capacity();
            synchronized (WorkerPool.this) {
                if (unstarted.isEmpty()) {
                    ready.add(this);
                }
                unstarted.add(task);
                pending.add(task);
                if (!closed && workers < maxWorkers && active < limit(capacity, active)) {
                    activateWorker();
                }
            }
        }

        /**
         * Returns the result of the oldest pending task, or throws its exception. Runs tasks until that one is done.
         * Ignores interrupts.
         *
         * @throws NoSuchElementException if no task is pending
         */
        @SuppressWarnings("NullAway") // The result is null only if T is nullable.
        public T take() {
            Task<T> oldest = pending.getFirst();
            while (!oldest.done.isSet()) {
                Task<T> task;
                synchronized (WorkerPool.this) {
                    task = claim();
                }
                if (task == null) {
                    env.waits().awaitUninterruptibly(oldest.done);
                } else {
                    task.run();
                }
            }
            pending.removeFirst();
            if (oldest.failure instanceof Error error) {
                throw error;
            }
            if (oldest.failure != null) {
                throw (RuntimeException) oldest.failure;
            }
            return oldest.result;
        }

        private @Nullable Task<T> claim() {
            Task<T> task = unstarted.poll();
            if (task != null && unstarted.isEmpty()) {
                synchronized (WorkerPool.this) {
                    ready.remove(this);
                }
            }
            return task;
        }

        /** Returns how many workers the whole pool may use for this queue's sake, given that some are running now. */
        private int limit(Capacity capacity, int running) {
            if (commits != seenCommits) {
                seenCommits = commits;
                hasSeenCommit = true;
                lastCommitNanos = capacity.nowNanos();
            }
            if (!hasSeenCommit || capacity.nowNanos() - lastCommitNanos >= TimeSlice.ACTIVITY_WINDOW_NANOS) {
                return capacity.processors() - 1;
            }
            double usedByOthers = Math.max(0, capacity.busyProcessors() - running - 1);
            return (int) (capacity.processors() - 2 - usedByOthers);
        }

        /**
         * Discards the tasks that have not started, waits for the others, and ignores their results and exceptions. The
         * queue can be used again afterwards.
         */
        @Override
        public void close() {
            synchronized (WorkerPool.this) {
                for (Task<T> task; (task = claim()) != null; ) {
                    task.done.set();
                }
            }
            for (Task<T> task; (task = pending.poll()) != null; ) {
                env.waits().awaitUninterruptibly(task.done);
            }
        }
    }

    /** A sample of the environment, which is taken outside the monitor. */
    private record Capacity(int processors, double busyProcessors, long nowNanos) {}

    private Capacity capacity() {
        Processors processors = env.processors();
        int count = processors.count();
        // The load matters only on more than two processors, and its first measurement takes milliseconds.
        return new Capacity(
                count, count > 2 ? count * processors.load() : 0, env.clock().nanoTime());
    }

    @GuardedBy("this")
    private void activateWorker() {
        Signal wake = idle.pollLast();
        if (wake != null) {
            wake.set();
        } else {
            try {
                threads.start("tarn-worker", this::work);
            } catch (OutOfMemoryError e) {
                return; // The submitter runs the task.
            }
        }
        active++;
    }

    private void work() {
        boolean isActive = true;
        try {
            while (isActive) {
                Capacity capacity = capacity();
                Signal wake = new Signal();
                Task<?> task;
                synchronized (this) {
                    task = claimAny(capacity);
                    if (task == null) {
                        if (closed) {
                            return;
                        }
                        idle.add(wake);
                        active--;
                        isActive = false;
                    }
                }
                if (task != null) {
                    task.run();
                    synchronized (this) {
                        task.queue.workers--;
                    }
                } else {
                    env.waits().awaitUninterruptibly(wake, capacity.nowNanos() + IDLE_NANOS);
                    synchronized (this) {
                        isActive = !idle.remove(wake);
                    }
                }
            }
        } catch (OutOfMemoryError e) {
            HeapReserve.release(); // The submitters run the remaining tasks.
        } finally {
            if (isActive) {
                synchronized (this) {
                    active--;
                }
            }
        }
    }

    /** Takes a task from the queues in turn. */
    @GuardedBy("this")
    private @Nullable Task<?> claimAny(Capacity capacity) {
        for (int i = 0; i < ready.size() && !closed; i++) {
            Tasks<?> queue = ready.get(i);
            if (queue.workers < queue.maxWorkers && active <= queue.limit(capacity, active)) {
                ready.add(ready.remove(i));
                queue.peakWorkers = Math.max(queue.peakWorkers, ++queue.workers);
                return queue.claim();
            }
        }
        return null;
    }

    /** Ends the threads after their current tasks, and waits for them. Submitters run all further tasks themselves. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            while (!idle.isEmpty()) {
                activateWorker();
            }
        }
        threads.join();
    }
}
