package org.tarndb.storage.env;

import org.jspecify.annotations.Nullable;

/** The part of a {@link WorkerPool} that an operation may use. Thread-safe. */
public interface Workers {
    /** The limit that permits all workers. It is the default of {@code max_parallel_workers_per_gather}. */
    int ALL = 1024;

    /** Creates a queue whose tasks run on the caller's thread and on at most {@code maxWorkers} others. */
    <T extends @Nullable Object> WorkerPool.Tasks<T> newTasks(int maxWorkers);

    /** Returns these workers with a limit for each queue. */
    default Workers limitedTo(int limit) {
        Workers all = this;
        return new Workers() {
            @Override
            public <T extends @Nullable Object> WorkerPool.Tasks<T> newTasks(int maxWorkers) {
                return all.newTasks(Math.min(limit, maxWorkers));
            }
        };
    }
}
