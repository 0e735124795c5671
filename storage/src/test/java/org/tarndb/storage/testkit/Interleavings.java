package org.tarndb.storage.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A harness that repeats a small concurrent scenario to exercise different thread interleavings.
 *
 * <p>By default the scenario runs on ordinary threads. With the Maven profile {@code fray}, an {@link Explorer}
 * controls the schedule at every lock, volatile access and park, and detects deadlocks. Use this class for low-level
 * synchronization that {@link DeterministicScheduler} cannot intercept.
 */
public final class Interleavings {
    /** The JUnit tag that selects tests for the {@code fray} profile. */
    public static final String TAG = "interleaving";

    private static final int REAL_RUNS = 100 * Sweep.BUDGET;

    /** A scheduling strategy, loaded through {@link ServiceLoader}. */
    public interface Explorer {
        /** Runs the scenario repeatedly and propagates its first failure. */
        void explore(Runnable scenario);
    }

    /** A task that can throw checked exceptions. */
    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    private Interleavings() {}

    /**
     * Runs a scenario repeatedly.
     *
     * @param scenario a task that creates fresh state, calls {@link #inParallel} and checks the result
     */
    public static void explore(Action scenario) {
        Runnable unchecked = () -> runUnchecked(scenario);
        ServiceLoader.load(Explorer.class)
                .findFirst()
                .orElse(Interleavings::onRealThreads)
                .explore(unchecked);
    }

    private static void onRealThreads(Runnable scenario) {
        for (int i = 0; i < REAL_RUNS; i++) {
            scenario.run();
        }
    }

    private static void runUnchecked(Action action) {
        try {
            action.run();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Runs each action on its own thread and waits for all of them.
     *
     * @throws AssertionError if an action throws; the first failure is the cause and the others are suppressed
     */
    public static void inParallel(Action... actions) throws InterruptedException {
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        List<Thread> threads = new ArrayList<>();
        for (Action action : actions) {
            Thread thread = new Thread(() -> {
                try {
                    action.run();
                } catch (Throwable e) {
                    failures.add(e);
                }
            });
            thread.setDaemon(true);
            threads.add(thread);
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        Throwable first = failures.poll();
        if (first != null) {
            AssertionError error = new AssertionError(first.toString(), first);
            failures.forEach(error::addSuppressed);
            throw error;
        }
    }
}
