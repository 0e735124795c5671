package org.tarndb.storage.env;

import com.google.errorprone.annotations.ThreadSafe;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A one-shot event that threads wait for through {@link Waits}. Thread-safe.
 *
 * <p>Actions before {@link #set()} happen-before actions that follow a true result from {@link #isSet()}.
 */
@ThreadSafe
public final class Signal {
    /** Created by the first waiter, because most signals have none. */
    private volatile @Nullable Queue<Thread> waiters;

    private volatile boolean set;

    private volatile @Nullable Thread exitingThread;

    /** Sets the signal and wakes all waiters. Idempotent and non-blocking. */
    public void set() {
        set = true;
        Queue<Thread> queue = waiters;
        for (Thread waiter; queue != null && (waiter = queue.poll()) != null; ) {
            LockSupport.unpark(waiter);
        }
    }

    public boolean isSet() {
        if (!set) {
            return false;
        }
        Thread exiting = exitingThread;
        return exiting == null || !exiting.isAlive();
    }

    /** Delays the effect of {@link #set} until the calling thread has terminated. That thread must not block again. */
    void deferUntilExit() {
        exitingThread = Thread.currentThread();
    }

    /** Returns the thread that a waiter must join instead of parking, or null. */
    @Nullable
    Thread exitingThread() {
        return exitingThread;
    }

    void addWaiter(Thread thread) {
        waiters().add(thread);
    }

    void removeWaiter(Thread thread) {
        waiters().remove(thread);
    }

    private synchronized Queue<Thread> waiters() {
        Queue<Thread> queue = waiters;
        if (queue == null) {
            queue = new ConcurrentLinkedQueue<>();
            waiters = queue;
        }
        return queue;
    }
}
