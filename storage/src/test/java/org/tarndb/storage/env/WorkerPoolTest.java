package org.tarndb.storage.env;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.StubProcessors;
import org.tarndb.storage.testkit.Sweep;

/** Tests {@link WorkerPool} with 16 simulated processors. */
class WorkerPoolTest {
    private final DeterministicScheduler scheduler = new DeterministicScheduler(Sweep.seed());
    private final StubProcessors processors = new StubProcessors();
    private final WorkerPool pool =
            new WorkerPool(new Env(FileSystem.local(), scheduler, scheduler, scheduler, () -> 0, processors));
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger peak = new AtomicInteger();

    WorkerPoolTest() {
        processors.count = 16;
        processors.load = 0;
    }

    @AfterEach
    void closingEndsAllThreads() {
        pool.close();
        assertEquals(0, scheduler.backgroundCount());
        scheduler.close();
    }

    /** Takes a millisecond of virtual time, or a little more for some values, so that tasks overtake each other. */
    private int work(int value) {
        peak.accumulateAndGet(running.incrementAndGet(), Math::max);
        scheduler.awaitUninterruptibly(new Signal(), scheduler.nanoTime() + 1_000_000 + value * 7919L % 500_000);
        running.decrementAndGet();
        return value;
    }

    private void runTasks(int maxWorkers, int count, Runnable afterEach) {
        try (WorkerPool.Tasks<Integer> tasks = pool.newTasks(maxWorkers)) {
            for (int submitted = 0, taken = 0; taken < count; taken++) {
                while (submitted < count && tasks.pendingCount() < tasks.window()) {
                    int value = submitted++;
                    tasks.submit(() -> work(value));
                }
                assertEquals(taken, tasks.take());
                afterEach.run();
            }
        }
    }

    @Test
    void returnsResultsInOrderAndUsesEveryProcessor() {
        runTasks(100, 200, () -> {});
        assertEquals(16, peak.get());
        assertEquals(15, scheduler.backgroundCount());
    }

    @Test
    void obeysTheLimitOfAQueue() {
        runTasks(3, 50, () -> {});
        assertEquals(4, peak.get());
    }

    @Test
    void boundsTheThreadsOfConcurrentAndNestedOperations() {
        for (int i = 0; i < 3; i++) {
            scheduler.actor("caller" + i, () -> {
                try (WorkerPool.Tasks<Integer> outer = pool.newTasks(100)) {
                    for (int j = 0; j < 20; j++) {
                        outer.submit(() -> {
                            runTasks(100, 5, () -> assertTrue(scheduler.backgroundCount() <= 15));
                            return 1;
                        });
                    }
                    while (outer.pendingCount() > 0) {
                        assertEquals(1, outer.take());
                    }
                }
            });
        }
        scheduler.runAll();
        assertEquals(18, peak.get());
    }

    @Test
    void throwsTheFirstFailureInOrderAndWaitsForRunningTasks() {
        try (WorkerPool.Tasks<Integer> tasks = pool.newTasks(8)) {
            tasks.submit(() -> {
                throw new IllegalStateException("first " + work(1));
            });
            tasks.submit(() -> {
                throw new IllegalArgumentException("second");
            });
            for (int i = 0; i < 30; i++) {
                tasks.submit(() -> work(work(50)));
            }
            assertThrows(IllegalStateException.class, tasks::take);
        }
        assertEquals(0, running.get());
    }

    @Test
    void endsIdleThreads() {
        runTasks(4, 20, () -> {});
        scheduler.runUntilIdle();
        scheduler.advance(WorkerPool.IDLE_NANOS);
        scheduler.runUntilIdle();
        assertEquals(0, scheduler.backgroundCount());
    }

    @Test
    void leavesProcessorsToConcurrentCommits() {
        processors.count = 2;
        pool.onCommit();
        runTasks(8, 10, () -> {});
        assertEquals(2, peak.get(), "an earlier commit does not count");
        AtomicInteger taken = new AtomicInteger();
        runTasks(8, 30, () -> {
            pool.onCommit();
            if (taken.incrementAndGet() == 5) {
                peak.set(0);
            }
        });
        assertEquals(1, peak.get());
    }

    @Test
    void runsTasksInTheCallerAfterClosing() {
        pool.close();
        runTasks(8, 10, () -> {});
        assertEquals(1, peak.get());
    }
}
