package org.tarndb.txn.commit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.tarndb.storage.env.HeapReserve;

/**
 * The reentrant, eventually fair lock that serializes commits.
 *
 * <p>Arriving threads may overtake waiting ones, because waking a parked thread costs more than a typical critical
 * section. To prevent starvation, once a thread has waited for {@link #FAIRNESS_THRESHOLD_NANOS}, all arriving threads
 * queue behind it. The idea comes from WebKit's {@code ParkingLot} (F. Pizlo, "Locking in WebKit", 2016).
 *
 * <p>Waiting is uninterruptible, preserves the interrupt status, and survives an exhausted heap.
 */
final class CommitLatch {
    static final long FAIRNESS_THRESHOLD_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    /** Roughly ten microseconds of spinning, or two to three critical sections. */
    private static final int SPINS = Runtime.getRuntime().availableProcessors() > 1 ? 200 : 0;

    private final ReentrantLock lock = new ReentrantLock(true);
    private final AtomicInteger starving = new AtomicInteger();

    void lock() {
        while (true) {
            try {
                if (!tryWithoutQueue() && !tryInQueue()) {
                    acquireWhileStarving();
                }
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.release(); // Joining the queue allocates.
            }
        }
    }

    private void acquireWhileStarving() {
        starving.incrementAndGet();
        try {
            lock.lock();
        } finally {
            starving.decrementAndGet();
        }
    }

    void unlock() {
        lock.unlock();
    }

    /** Returns the number of holds by the current thread. */
    int holdCount() {
        return lock.getHoldCount();
    }

    /** Returns the number of threads that have waited longer than {@link #FAIRNESS_THRESHOLD_NANOS}. */
    int starvingThreads() {
        return starving.get();
    }

    private boolean tryWithoutQueue() {
        for (int i = 0; i <= SPINS && starving.get() == 0; i++) {
            if (lock.tryLock()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    private boolean tryInQueue() {
        try {
            return lock.tryLock(FAIRNESS_THRESHOLD_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
