package org.tarndb.storage.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;

/**
 * A thread controlled by a {@link DeterministicScheduler}. It runs only during its turn, which ends when it waits,
 * yields or runs out of actions. Only the thread whose turn it is may access the actor's state.
 */
public final class Actor {
    /** An action without a result. */
    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    private final DeterministicScheduler scheduler;
    private final Baton baton;
    private final Object turnMonitor = new Object();
    private final String name;
    private final boolean background;
    private final Thread thread;
    private final Signal ended = new Signal();
    private final Queue<Call<?>> pending = new ArrayDeque<>();
    private final List<Call<?>> calls = new ArrayList<>();

    private @Nullable Signal waitingFor;
    private long deadlineNanos = Waits.NO_DEADLINE;
    private boolean yielded;
    private boolean working;
    private boolean held;
    private boolean stopRequested;
    private volatile boolean pendingInterrupt;

    Actor(DeterministicScheduler scheduler, Baton baton, String name, boolean background) {
        this.scheduler = scheduler;
        this.baton = baton;
        this.name = name;
        this.background = background;
        this.thread = new Thread(this::runActions, name);
        this.thread.setDaemon(true);
    }

    // Methods for the controller thread

    /** Queues an action without running it. */
    public <T extends @Nullable Object> Call<T> submit(Callable<? extends T> action) {
        Call<T> call = new Call<>(this, action);
        pending.add(call);
        calls.add(call);
        return call;
    }

    /** Queues an action that has no result. */
    public Call<@Nullable Void> submit(Action action) {
        return this.<@Nullable Void>submit(() -> {
            action.run();
            return null;
        });
    }

    /** Queues an action and calls {@link #proceed()}. */
    public <T extends @Nullable Object> Call<T> call(Callable<? extends T> action) {
        Call<T> call = submit(action);
        proceed();
        return call;
    }

    /** Queues an action that has no result and calls {@link #proceed()}. */
    public Call<@Nullable Void> call(Action action) {
        Call<@Nullable Void> call = submit(action);
        proceed();
        return call;
    }

    /**
     * Runs this actor, and background actors whenever it waits, until it finishes or none of them can run. Does not
     * advance time.
     */
    public void proceed() {
        scheduler.proceed(this);
    }

    /** Gives this actor one turn if it is runnable. Does not advance time. */
    public void proceedOnce() {
        scheduler.proceedOnce(this);
    }

    /**
     * Excludes this actor from automatic scheduling. It then runs only through {@link #proceed()},
     * {@link #proceedOnce()} or {@link DeterministicScheduler#runUntilBlocked}.
     */
    public void hold() {
        held = true;
    }

    /** Returns this actor to automatic scheduling. */
    public void release() {
        held = false;
    }

    /** Returns whether the actor is waiting and cannot run yet. */
    public boolean isBlocked() {
        return waitingFor != null && !canRun();
    }

    /** Returns whether all queued actions have finished. */
    public boolean isIdle() {
        return ended.isSet() || (!working && pending.isEmpty());
    }

    /** Returns the {@link Call#result()} of the last action. */
    public Object result() {
        return lastCall().result();
    }

    /** Returns the exception thrown by the last action, or null. */
    public @Nullable Throwable failure() {
        return lastCall().failure();
    }

    public String name() {
        return name;
    }

    /** Interrupts the actor, which makes it runnable if it is waiting. */
    public void interrupt() {
        deferInterrupt();
    }

    private Call<?> lastCall() {
        if (calls.isEmpty()) {
            throw new AssertionError(this + " has no actions");
        }
        return calls.get(calls.size() - 1);
    }

    List<Call<?>> calls() {
        return calls;
    }

    boolean isBackground() {
        return background;
    }

    boolean isHeld() {
        return held;
    }

    Signal ended() {
        return ended;
    }

    long deadlineNanos() {
        return waitingFor == null ? Waits.NO_DEADLINE : deadlineNanos;
    }

    boolean canRun() {
        if (waitingFor != null) {
            return waitingFor.isSet() || isInterrupted() || scheduler.isPast(deadlineNanos);
        }
        return !ended.isSet() && (yielded || !pending.isEmpty());
    }

    void start() {
        thread.start();
    }

    void requestStop() {
        stopRequested = true;
    }

    Object turnMonitor() {
        return turnMonitor;
    }

    boolean isThread(Thread other) {
        return thread == other;
    }

    /** Records an interrupt for delivery on the actor's next turn. Thread-safe. */
    void deferInterrupt() {
        pendingInterrupt = true;
    }

    // Methods for the actor's own thread

    private void runActions() {
        baton.awaitTurn(this);
        restoreInterrupt();
        try {
            while (!stopRequested && !(background && pending.isEmpty())) {
                Call<?> next = pending.poll();
                if (next == null) {
                    endTurn();
                } else {
                    working = true;
                    next.run();
                    working = false;
                }
            }
        } finally {
            ended.set();
            baton.pass(null);
        }
    }

    boolean await(Signal signal, long deadline) throws InterruptedException {
        stopIfRequested();
        restoreInterrupt();
        while (!signal.isSet()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (scheduler.isPast(deadline)) {
                return false;
            }
            waitingFor = signal;
            deadlineNanos = deadline;
            endTurn();
            waitingFor = null;
            stopIfRequested();
        }
        return true;
    }

    void yieldTurn() {
        stopIfRequested();
        yielded = true;
        endTurn();
        yielded = false;
        stopIfRequested();
    }

    private void endTurn() {
        baton.pass(null);
        baton.awaitTurn(this);
        restoreInterrupt();
    }

    private void restoreInterrupt() {
        if (pendingInterrupt) {
            pendingInterrupt = false;
            thread.interrupt();
        }
    }

    private boolean isInterrupted() {
        // Baton.awaitTurn holds this monitor while it moves the interrupt status to pendingInterrupt.
        synchronized (turnMonitor) {
            return pendingInterrupt || thread.isInterrupted();
        }
    }

    private void stopIfRequested() {
        if (stopRequested) {
            throw new ActorStoppedError(name);
        }
    }

    // Diagnostics

    String describeState() {
        if (ended.isSet()) {
            return "ended";
        }
        if (waitingFor == null) {
            return isIdle() ? "idle" : "runnable";
        }
        String until = deadlineNanos == Waits.NO_DEADLINE ? "without deadline" : "until " + deadlineNanos + " ns";
        return (canRun() ? "runnable after waiting " : "waits ") + until;
    }

    void describeTo(StringBuilder report) {
        report.append("\n  ").append(this).append(": ").append(describeState()).append(held ? ", held" : "");
        for (StackTraceElement frame : thread.getStackTrace()) {
            report.append("\n      at ").append(frame);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
