package org.tarndb.storage.env;

import com.google.errorprone.annotations.ThreadSafe;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A one-shot event that threads wait for through {@link Waits}. Thread-safe.
 *
 * <p>Actions before {@link #set()} happen-before actions that follow a true result from {@link #isSet()}.
 */
@ThreadSafe
public final class Signal {
    private final ConcurrentLinkedQueue<Thread> waiters = new ConcurrentLinkedQueue<>();
    private volatile boolean set;

    /** Sets the signal and wakes all waiters. Idempotent and non-blocking. */
    public void set() {
        set = true;
        for (Thread waiter; (waiter = waiters.poll()) != null; ) {
            LockSupport.unpark(waiter);
        }
    }

    public boolean isSet() {
        return set;
    }

    void addWaiter(Thread thread) {
        waiters.add(thread);
    }

    void removeWaiter(Thread thread) {
        waiters.remove(thread);
    }
}
