package org.tarndb.storage.env;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    @Test
    void joiningExitingThreadObservesDeadline() {
        Signal ended = new Signal();
        Signal exiting = new Signal();
        Threads.daemon().start("test", () -> {
            ended.deferUntilExit();
            ended.set();
            exiting.set();
            waits.awaitUninterruptibly(release);
        });
        waits.awaitUninterruptibly(exiting);
        try {
            assertFalse(assertTimeoutPreemptively(
                    Duration.ofSeconds(30),
                    () -> waits.await(ended, Clock.system().deadlineAfter(1_000_000))));
        } finally {
            release.set();
        }
        waits.awaitUninterruptibly(ended);
    }

    @Test
    void scopeStopsWaitingForBlockedThread() {
        Env system = Env.system();
        List<Long> deadlines = new ArrayList<>();
        Waits expiring = (signal, deadlineNanos) -> {
            assertNotEquals(Waits.NO_DEADLINE, deadlineNanos);
            deadlines.add(deadlineNanos);
            return false;
        };
        ThreadScope scope = new ThreadScope(
                new Env(system.files(), new ManualClock(), expiring, system.threads(), system.entropy()));
        scope.start("test", () -> waits.awaitUninterruptibly(release));
        scope.join();
        release.set();
        assertEquals(List.of(Duration.ofSeconds(5).toNanos()), deadlines);
    }

    @Test
    void scopeDoesNotWaitForCaller() {
        ThreadScope scope = new ThreadScope(Env.system());
        CompletableFuture<Boolean> joined = new CompletableFuture<>();
        scope.start("test", () -> {
            waits.awaitUninterruptibly(release);
            joined.complete(scope.join(System.nanoTime()));
        });
        release.set();
        assertTrue(joined.join());
    }
}
