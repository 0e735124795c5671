package org.tarndb.storage.testkit;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive right to run, held by one actor or by the controller. Each waiting thread has its own monitor, so a
 * handoff wakes only one thread. A handoff is a happens-before edge, so state accessed only by the holder needs no
 * other lock.
 */
final class Baton {
    /** The running actor, or null for the controller. Written under the recipient's monitor. */
    private volatile @Nullable Actor holder;

    @Nullable
    Actor holder() {
        return holder;
    }

    /** Hands the turn to an actor, or to the controller if {@code to} is null. Does not wait. */
    void pass(@Nullable Actor to) {
        Object monitor = to == null ? this : to.turnMonitor();
        synchronized (monitor) {
            holder = to;
            monitor.notifyAll();
        }
    }

    /** Waits for the actor's turn. Interrupts are deferred until the turn starts. */
    void awaitTurn(Actor actor) {
        Object monitor = actor.turnMonitor();
        synchronized (monitor) {
            while (holder != actor) {
                try {
                    monitor.wait();
                } catch (InterruptedException e) {
                    actor.deferInterrupt();
                }
            }
        }
    }

    /**
     * Waits for the controller's turn.
     *
     * @return false if the timeout, measured in real time, expires first
     */
    synchronized boolean awaitController(long watchdogNanos) {
        long start = System.nanoTime();
        boolean interrupted = false;
        while (holder != null) {
            long remainingNanos = watchdogNanos - (System.nanoTime() - start);
            if (remainingNanos <= 0) {
                return false;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return true;
    }
}
