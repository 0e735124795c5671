package org.tarndb.storage.testkit;

import org.tarndb.storage.env.Processors;

/**
 * Idle processors whose count is a scheduling point. A worker pool reads it around every task, so workers take turns
 * with the thread that submits the tasks. Create it on the scheduler's controller thread.
 */
public final class InterleavedProcessors implements Processors {
    private final DeterministicScheduler scheduler;
    private final int count;
    private final Thread controller = Thread.currentThread();
    private int workerTurns;

    public InterleavedProcessors(DeterministicScheduler scheduler, int count) {
        this.scheduler = scheduler;
        this.count = count;
    }

    @Override
    public int count() {
        if (Thread.currentThread() == controller) {
            scheduler.runOne();
        } else {
            workerTurns += Thread.currentThread().getName().contains("tarn-worker") ? 1 : 0;
            scheduler.yieldTurn();
        }
        return count;
    }

    @Override
    public double load() {
        return 0;
    }

    /** Returns how often workers have looked for a task since the previous call. */
    public int takeWorkerTurns() {
        int turns = workerTurns;
        workerTurns = 0;
        return turns;
    }
}
