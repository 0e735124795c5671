package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** An exclusive lock across threads and processes. Waiters poll with exponential backoff. */
final class DirectoryLock {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Env env;
    private final Path directory;

    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    DirectoryLock(Env env, Path directory) {
        this.env = env;
        this.directory = directory;
    }

    /**
     * Runs an action while holding the lock.
     *
     * @throws NotWrittenException if the lock cannot be acquired, or if the action throws it
     */
    <T> T withLock(Action<T> action) throws IOException {
        try (FileLease lease = acquire()) {
            return action.run();
        } catch (TarnException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private FileLease acquire() throws NotWrittenException {
        try {
            env.files().createDirectories(directory);
            return await();
        } catch (TarnException e) {
            throw new NotWrittenException(String.valueOf(e.getMessage()), e);
        }
    }

    private FileLease await() throws NotWrittenException {
        long deadlineNanos = env.clock().deadlineAfter(TIMEOUT_NANOS);
        long pauseNanos = FIRST_PAUSE_NANOS;
        while (true) {
            try {
                return env.files().lock(directory.resolve("lock"), "manifest store writer");
            } catch (TarnException e) {
                if (e.code() != ErrorCode.DATABASE_IN_USE) {
                    throw e;
                }
                if (env.clock().nanoTime() - deadlineNanos >= 0) {
                    throw new NotWrittenException(
                            "could not lock manifest store \"" + directory + "\" within "
                                    + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS) + " s",
                            e);
                }
            }
            env.waits().awaitUninterruptibly(new Signal(), env.clock().deadlineAfter(pauseNanos));
            pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
        }
    }
}
