package org.tarndb.storage.env;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ThreadsTest {
    private final Waits waits = Waits.parking(Clock.system());
    private final Signal release = new Signal();

    @Test
    void threadIsNotAliveAfterItHasEnded() {
        CompletableFuture<Thread> started = new CompletableFuture<>();
        Threads.Handle handle = Threads.daemon().start("test", () -> {
            started.complete(Thread.currentThread());
            waits.awaitUninterruptibly(release);
        });
        Thread thread = started.join();
        // A thread needs its own monitor to terminate, and only Thread.join releases the monitor here.
        synchronized (thread) {
            release.set();
            waits.awaitUninterruptibly(handle.ended());
            assertFalse(thread.isAlive());
        }
    }

    @Test
    void doesNotWaitForUncaughtExceptionHandler() {
        Threads.Handle handle = Threads.daemon().start("test", () -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> waits.awaitUninterruptibly(release));
            throw new IllegalStateException();
        });
        waits.awaitUninterruptibly(handle.ended());
        release.set();
    }
}
