package org.tarndb.storage.testkit;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;

/**
 * A scheduler that runs threads one at a time on virtual time, in a scripted or seeded order. Pass it to the code under
 * test as its {@link Waits}, {@link Threads} and {@link Clock}.
 *
 * <p>The thread that creates the scheduler is the <em>controller</em>. Each {@link Actor} runs on its own thread until
 * it waits for a {@link Signal}, calls {@link #yieldTurn()} or finishes, and then control returns to the controller.
 * Threads started through {@link Threads} become background actors. When the controller waits for a signal, it runs
 * actors until the signal is set. Real time is used only by a watchdog that detects actors blocked outside the
 * scheduler.
 *
 * <pre>{@code
 * try (var scheduler = new DeterministicScheduler(seed)) {
 *     Actor t1 = scheduler.actor("T1");
 *     Actor t2 = scheduler.actor("T2");
 *     t1.call(() -> locks.acquire(...)).result();
 *     Call<?> second = t2.call(() -> locks.acquire(...)); // runs until it finishes or blocks
 *     assertTrue(second.isBlocked());
 *     t1.call(() -> locks.releaseAll(...)).result();
 *     scheduler.runAll();
 *     second.result();
 * }
 * }</pre>
 */
public final class DeterministicScheduler implements Waits, Threads, Clock, AutoCloseable {
    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");
    private static final long WATCHDOG_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int MAX_TURNS = 5_000_000;
    private static final int MAX_TURNS_TO_STOP = 1_000;
    private static final int TRACE_LENGTH = 40;

    private final long seed;
    private final Random random;
    private final Thread controller = Thread.currentThread();
    private final Baton baton = new Baton();
    private final List<Actor> actors = new ArrayList<>();
    private final Deque<String> trace = new ArrayDeque<>();

    private Predicate<String> heldFromStart = name -> false;
    private int turns;
    private boolean abandoned;
    private final AtomicLong nowNanos = new AtomicLong();

    /**
     * Creates a scheduler at time 0.
     *
     * @param seed the seed for choosing among runnable actors; included in failure reports
     */
    public DeterministicScheduler(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    // Creating actors

    /** Creates an idle actor. */
    public Actor actor(String name) {
        return add(name, false);
    }

    /** Creates an actor and queues an action without running it. */
    public Actor actor(String name, Actor.Action action) {
        Actor actor = add(name, false);
        actor.submit(action);
        return actor;
    }

    /** Creates an actor and queues an action without running it. */
    public Actor actor(String name, Callable<? extends @Nullable Object> action) {
        Actor actor = add(name, false);
        actor.submit(action);
        return actor;
    }

    /** Returns the most recently started background actor whose name contains the string. */
    public Actor background(String namePart) {
        for (int i = actors.size() - 1; i >= 0; i--) {
            Actor actor = actors.get(i);
            if (actor.isBackground() && actor.name().contains(namePart)) {
                return actor;
            }
        }
        throw new AssertionError("No background thread has a name containing \"" + namePart + "\"" + report());
    }

    /** Returns the number of background actors that have not ended. */
    public long backgroundCount() {
        return actors.stream()
                .filter(actor -> actor.isBackground() && !actor.ended().isSet())
                .count();
    }

    /** Applies {@link Actor#hold()} to future background actors with matching names. */
    public void holdFutureActors(Predicate<String> names) {
        heldFromStart = names;
    }

    @Override
    public Handle start(String name, Runnable body) {
        Actor actor = add(name, true);
        actor.submit(body::run);
        if (heldFromStart.test(name)) {
            actor.hold();
        }
        return new Handle() {
            @Override
            public Signal ended() {
                return actor.ended();
            }

            @Override
            public boolean isSuspended() {
                return actor.isHeld();
            }
        };
    }

    private Actor add(String name, boolean background) {
        currentActor();
        Actor actor = new Actor(this, baton, name, background);
        actors.add(actor);
        actor.start();
        return actor;
    }

    // Running actors (controller thread only)

    /** Runs only this actor until it blocks or finishes. Does not advance time. */
    public void runUntilBlocked(Actor actor) {
        while (actor.canRun()) {
            runTurn(actor);
        }
    }

    void proceedOnce(Actor actor) {
        if (actor.canRun()) {
            runTurn(actor);
        }
    }

    void proceed(Actor actor) {
        while (!actor.isIdle()) {
            Actor next = actor.canRun() ? actor : pick(Actor::isBackground);
            if (next == null) {
                return;
            }
            runTurn(next);
        }
    }

    /**
     * Gives one turn to a random runnable actor.
     *
     * @return false if no actor is runnable
     */
    public boolean runOne() {
        Actor next = pick(actor -> true);
        if (next == null) {
            return false;
        }
        runTurn(next);
        return true;
    }

    /** Runs actors until none is runnable. Does not advance time. */
    public void runUntilIdle() {
        while (runOne()) {
            // Each iteration runs one turn.
        }
    }

    /**
     * Runs until all foreground actors have finished and no background actor is runnable. Whenever all actors are
     * blocked, time advances to the next deadline.
     *
     * @throws AssertionError on deadlock, with the stack trace of every actor
     */
    public void runAll() {
        runUntilIdle();
        while (actors.stream().anyMatch(actor -> !actor.isBackground() && !actor.isIdle())) {
            if (!jumpTo(earliestDeadline())) {
                throw new AssertionError("Stalled: no actor is runnable and no wait has a deadline" + report());
            }
            runUntilIdle();
        }
    }

    /** Advances virtual time. Actors whose deadlines expire become runnable but are not run. */
    public void advance(long nanos) {
        nowNanos.addAndGet(nanos);
    }

    private @Nullable Actor pick(Predicate<Actor> filter) {
        List<Actor> candidates = actors.stream()
                .filter(filter)
                .filter(actor -> !actor.isHeld() && actor.canRun())
                .toList();
        return candidates.isEmpty() ? null : candidates.get(random.nextInt(candidates.size()));
    }

    private void runTurn(Actor actor) {
        if (Thread.currentThread() != controller) {
            throw new IllegalStateException("Only the thread that created the scheduler may run actors");
        }
        if (++turns > MAX_TURNS) {
            throw new AssertionError("Still running after " + MAX_TURNS + " turns" + report());
        }
        trace.addLast(actor.name());
        if (trace.size() > TRACE_LENGTH) {
            trace.removeFirst();
        }
        baton.pass(actor);
        if (!baton.awaitController(WATCHDOG_NANOS)) {
            abandoned = true;
            throw new AssertionError(
                    actor + " did not end its turn: it is looping or blocked outside Waits" + report());
        }
    }

    private long earliestDeadline() {
        return actors.stream()
                .filter(actor -> !actor.isHeld())
                .mapToLong(Actor::deadlineNanos)
                .min()
                .orElse(NO_DEADLINE);
    }

    private boolean jumpTo(long deadlineNanos) {
        if (deadlineNanos == NO_DEADLINE) {
            return false;
        }
        nowNanos.accumulateAndGet(deadlineNanos, Math::max);
        return true;
    }

    // Waits and Clock implementation

    /** Ends the calling actor's turn. Does nothing on the controller thread. */
    public void yieldTurn() {
        Actor actor = currentActor();
        if (actor != null) {
            actor.yieldTurn();
        }
    }

    @Override
    public boolean await(Signal signal, long deadlineNanos) throws InterruptedException {
        Actor actor = currentActor();
        return actor == null ? awaitAsController(signal, deadlineNanos) : actor.await(signal, deadlineNanos);
    }

    private boolean awaitAsController(Signal signal, long deadlineNanos) throws InterruptedException {
        while (!signal.isSet()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (isPast(deadlineNanos)) {
                return false;
            }
            if (!runOne() && !jumpTo(Math.min(deadlineNanos, earliestDeadline()))) {
                throw new AssertionError("Stalled: the controller is waiting and no actor is runnable" + report());
            }
        }
        return true;
    }

    boolean isPast(long deadlineNanos) {
        return deadlineNanos != NO_DEADLINE && nowNanos.get() - deadlineNanos >= 0;
    }

    /** Returns the calling actor, or null for the controller. */
    private @Nullable Actor currentActor() {
        Actor holder = baton.holder();
        Thread self = Thread.currentThread();
        if (holder == null ? self == controller : holder.isThread(self)) {
            return holder;
        }
        throw new IllegalStateException("Thread " + self.getName() + " is running while "
                + (holder == null ? "the test" : holder) + " has the turn; start threads through the scheduler");
    }

    @Override
    public long nanoTime() {
        return nowNanos.get();
    }

    @Override
    public Instant now() {
        return EPOCH.plusNanos(nowNanos.get());
    }

    // Shutdown

    /**
     * Unwinds waiting actors and stops all threads.
     *
     * @throws AssertionError if an action failed and the test never inspected the failure
     */
    @Override
    public void close() {
        if (abandoned) {
            return;
        }
        for (int i = 0; i < actors.size(); i++) {
            stop(actors.get(i));
        }
        for (Actor actor : actors) {
            for (Call<?> call : actor.calls()) {
                Throwable failure = call.unobservedFailure();
                if (failure != null) {
                    throw new AssertionError(
                            actor + " has an unobserved failure, seed " + seed + ": " + failure, failure);
                }
            }
        }
    }

    private void stop(Actor actor) {
        actor.requestStop();
        for (int i = 0; !actor.ended().isSet(); i++) {
            if (i == MAX_TURNS_TO_STOP) {
                abandoned = true;
                throw new AssertionError(actor + " is still running after its scheduler was closed" + report());
            }
            runTurn(actor);
        }
    }

    private String report() {
        StringBuilder report = new StringBuilder("; seed ")
                .append(seed)
                .append(", time ")
                .append(nowNanos)
                .append(" ns, last turns ")
                .append(trace);
        actors.forEach(actor -> actor.describeTo(report));
        return report.toString();
    }
}
