package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CommitLatchTest {
    private final CommitLatch latch = new CommitLatch();
    private final List<String> acquisitions = new CopyOnWriteArrayList<>();

    /** Starts a thread that waits for the latch, and returns once it has waited past the fairness threshold. */
    private Thread startStarvingThread() {
        Thread thread = new Thread(
                () -> {
                    latch.lock();
                    acquisitions.add("waiter");
                    assertEquals(1, latch.holdCount());
                    latch.unlock();
                },
                "waiter");
        thread.start();
        while (thread.getState() != Thread.State.WAITING) { // The state is TIMED_WAITING until the threshold.
            Thread.onSpinWait();
        }
        return thread;
    }

    /** Repeats the race, because the waiter could win a single round by chance. */
    @Test
    void doesNotOvertakeStarvingThread() throws InterruptedException {
        for (int round = 0; round < 60; round++) {
            acquisitions.clear();
            latch.lock();
            Thread waiter = startStarvingThread();
            latch.unlock();
            latch.lock();
            acquisitions.add("newcomer");
            latch.unlock();
            waiter.join();
            assertEquals(List.of("waiter", "newcomer"), acquisitions, "round " + round);
        }
    }

    @Test
    void isReentrantWhileOthersWait() throws InterruptedException {
        latch.lock();
        Thread waiter = startStarvingThread();
        latch.lock();
        assertEquals(2, latch.holdCount());
        latch.unlock();
        assertTrue(acquisitions.isEmpty());
        latch.unlock();
        waiter.join();
        assertEquals(List.of("waiter"), acquisitions);
        assertEquals(0, latch.starvingThreads());
    }

    @Test
    void keepsWaitingAndPreservesInterruptStatus() throws InterruptedException {
        latch.lock();
        boolean[] interrupted = new boolean[1];
        Thread waiter = new Thread(() -> {
            Thread.currentThread().interrupt();
            latch.lock();
            interrupted[0] = Thread.currentThread().isInterrupted();
            latch.unlock();
        });
        waiter.start();
        while (latch.starvingThreads() == 0) {
            Thread.onSpinWait();
        }
        assertFalse(interrupted[0]);
        latch.unlock();
        waiter.join();
        assertTrue(interrupted[0]);
    }

    @Test
    void providesMutualExclusion() throws InterruptedException {
        int[] count = new int[1];
        Thread[] threads = new Thread[4];
        for (int i = 0; i < threads.length; i++) {
            threads[i] = new Thread(() -> {
                for (int j = 0; j < 20_000; j++) {
                    latch.lock();
                    count[0]++;
                    latch.unlock();
                }
            });
            threads[i].start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertEquals(80_000, count[0]);
    }
}
