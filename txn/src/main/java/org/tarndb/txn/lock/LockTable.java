package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;

/**
 * The lock manager of a database. Thread-safe, provided that calls for one {@link LockOwner} are not concurrent.
 *
 * <p>The latch order is the {@link WaitGraph}, needed only to begin or end a wait, or the {@link LockedRanges}, and
 * then one {@link LockStripe}. None is held while blocking or running a callback. Callers of {@link #acquire} must not
 * hold a latch.
 */
@ThreadSafe
public final class LockTable {
    private static final int STRIPE_BITS = 6;
    private static final long YIELD_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long BRIEF_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final int FIRST_GATED_ATTEMPT = 3;

    private final Clock clock;
    private final Waits waits;
    private final LockErrors errors;
    private final LockStripe[] stripes;
    private final WaitGraph graph = new WaitGraph();
    private final ClosedRelations closedRelations = new ClosedRelations();
    private final List<Gate> gates = new CopyOnWriteArrayList<>();
    private volatile @Nullable LockedRanges ranges;
    private final LongAdder waitCount = new LongAdder();
    private final LongAdder waitNanos = new LongAdder();
    private final LongAdder deadlockCount = new LongAdder();

    /** Briefly delays requests for some tables, except by the owners that already hold one of them. */
    private record Gate(LockOwner group, Set<Long> tableIds) {}

    /**
     * Creates an empty lock table.
     *
     * @param describer formats a key for error messages; must be thread-safe
     */
    public LockTable(Clock clock, Waits waits, Function<LockKey, String> describer) {
        this.clock = clock;
        this.waits = waits;
        this.errors = new LockErrors(describer);
        this.stripes = new LockStripe[1 << STRIPE_BITS];
        for (int i = 0; i < stripes.length; i++) {
            stripes[i] = new LockStripe();
        }
    }

    public ClosedRelations closedRelations() {
        return closedRelations;
    }

    /**
     * Acquires or upgrades a lock, waiting if necessary. If a grant races with a timeout, cancellation or interrupt,
     * the grant wins. After a failure the owner keeps the locks that it already holds.
     *
     * @param timeoutNanos the maximum wait; 0 to fail immediately, {@link Waits#NO_DEADLINE} for no limit
     * @throws TarnException DEADLOCK_DETECTED, MIGRATION_CONFLICT, LOCK_TIMEOUT, INTERRUPTED (with the interrupt
     *     status set) or the cancellation error
     */
    public void acquire(LockOwner owner, LockKey key, LockMode mode, long timeoutNanos, Cancellation cancellation) {
        cancellation.throwIfCancelled();
        if (key.isRange()) {
            acquireRange(owner, key, timeoutNanos, cancellation);
            return;
        }
        if (isGated(owner, key)) {
            long deadlineNanos = deadline(timeoutNanos);
            awaitGate(owner, key, deadlineNanos, cancellation);
            waitFor(owner, key, mode, timeoutNanos, deadlineNanos, false, cancellation);
            return;
        }
        LockStripe stripe = stripeOf(key);
        // Spin first, since most locks are held briefly. Spinning never overtakes queued requests.
        if (!stripe.tryAcquire(owner, key, mode)
                && (timeoutNanos == 0 || !waits.spin(() -> stripe.tryAcquire(owner, key, mode)))) {
            waitFor(owner, key, mode, timeoutNanos, deadline(timeoutNanos), false, cancellation);
        }
    }

    /** Waits for the holder of each overlapping key in turn. The owner holds no part of the range meanwhile. */
    private void acquireRange(LockOwner owner, LockKey key, long timeoutNanos, Cancellation cancellation) {
        long deadlineNanos = deadline(timeoutNanos);
        int count = owner.heldCount();
        for (LockKey blocker; (blocker = ranges().acquire(owner, key, stripeOf(key))) != null; ) {
            releaseAfter(owner, count);
            cancellation.throwIfCancelled();
            waitFor(owner, blocker, LockMode.EXCLUSIVE, timeoutNanos, deadlineNanos, false, cancellation);
            if (!blocker.equals(key)) { // Two owners that want the same key would otherwise pass it back and forth.
                releaseAfter(owner, count);
            }
        }
    }

    /** Returns the ranges, which are created on first use because most databases have no exclusion constraint. */
    private LockedRanges ranges() {
        if (ranges == null) {
            synchronized (this) {
                ranges = ranges == null ? new LockedRanges() : ranges;
            }
        }
        return Objects.requireNonNull(ranges);
    }

    private void release(Grant grant) {
        LockKey key = grant.entry().key();
        if (key.isRange()) {
            ranges().release(key);
        }
        stripeOf(key).release(grant);
    }

    /**
     * Locks several tables, or none if it fails like {@link #acquire}. The timeout applies to the whole call.
     *
     * <p>Only the wait for the first table can be long. If another is not available soon, the owner releases the ones
     * that this call has locked and waits for that one first. These locks therefore cause no deadlock.
     *
     * <p>Writers that use the tables in opposite orders could defeat every attempt. From the third on, a {@link Gate}
     * therefore keeps out new writers while the present ones finish.
     */
    public void acquireTables(
            LockOwner owner, long firstId, Map<Long, LockMode> modes, long timeoutNanos, Cancellation cancellation) {
        long deadlineNanos = deadline(timeoutNanos);
        int count = owner.heldCount();
        Gate gate = new Gate(owner.group(), Set.copyOf(modes.keySet()));
        long next = firstId;
        for (int attempt = 1; ; attempt++) {
            cancellation.throwIfCancelled();
            LockMode firstMode = Objects.requireNonNull(modes.get(next));
            waitFor(owner, LockKey.table(next), firstMode, timeoutNanos, deadlineNanos, false, cancellation);
            long briefDeadlineNanos = deadline(Math.min(attempt * BRIEF_WAIT_NANOS, remaining(deadlineNanos)));
            try {
                // The first pass only waits for the present holders of each table, and holds no other meanwhile.
                for (boolean drains : attempt < FIRST_GATED_ATTEMPT ? List.of(false) : List.of(true, false)) {
                    if (drains) {
                        gates.add(gate);
                    }
                    for (Map.Entry<Long, LockMode> table : modes.entrySet()) {
                        if (drains) {
                            releaseAfter(owner, count);
                        }
                        next = table.getKey();
                        LockMode mode = table.getValue();
                        waitFor(owner, LockKey.table(next), mode, timeoutNanos, briefDeadlineNanos, true, cancellation);
                    }
                }
                return;
            } catch (TarnException e) {
                releaseAfter(owner, count);
                if (e.code() != ErrorCode.LOCK_TIMEOUT || remaining(deadlineNanos) == 0) {
                    throw e;
                }
            } finally {
                gates.remove(gate);
            }
        }
    }

    /** Locks a table like {@link #acquire}, but returns false if the wait times out or becomes part of a deadlock. */
    public boolean acquireTableBriefly(
            LockOwner owner, LockKey key, LockMode mode, long timeoutNanos, Cancellation cancellation) {
        try {
            waitFor(owner, key, mode, timeoutNanos, deadline(timeoutNanos), true, cancellation);
            return true;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.LOCK_TIMEOUT) {
                throw e;
            }
            return false;
        }
    }

    private boolean isGated(LockOwner owner, LockKey key) {
        return key.kind() == LockKey.Kind.TABLE
                && !gates.isEmpty()
                && gates.stream()
                        .anyMatch(gate -> gate.group() != owner.group()
                                && gate.tableIds().contains(key.objectId())
                                && gate.tableIds().stream()
                                        .noneMatch(id -> holds(owner, LockKey.table(id), LockMode.ACCESS_SHARE)));
    }

    private void awaitGate(LockOwner owner, LockKey key, long deadlineNanos, Cancellation cancellation) {
        try {
            while (isGated(owner, key) && remaining(deadlineNanos) > 0) {
                waits.await(new Signal(), deadline(Math.min(YIELD_POLL_NANOS, remaining(deadlineNanos))));
                cancellation.throwIfCancelled();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The wait for the lock reports it.
        }
    }

    /** Acquires a lock under a wait policy. Returns false only if it is unavailable and the policy is SKIP LOCKED. */
    public boolean acquire(
            LockOwner owner,
            LockKey key,
            LockMode mode,
            LockWait wait,
            long defaultTimeoutNanos,
            Cancellation cancellation) {
        switch (wait.rule()) {
            case DEFAULT -> acquire(owner, key, mode, defaultTimeoutNanos, cancellation);
            case AT_MOST -> acquire(owner, key, mode, wait.nanos(), cancellation);
            case NOWAIT -> acquireNow(owner, key, mode);
            case SKIP_LOCKED -> {
                return tryAcquire(owner, key, mode);
            }
        }
        return true;
    }

    /** Acquires or upgrades a lock if that is possible without waiting, and returns whether it succeeded. */
    public boolean tryAcquire(LockOwner owner, LockKey key, LockMode mode) {
        return key.isRange()
                ? ranges().acquire(owner, key, stripeOf(key)) == null
                : !isGated(owner, key) && stripeOf(key).tryAcquire(owner, key, mode);
    }

    /**
     * Acquires a lock without waiting.
     *
     * @throws TarnException LOCK_NOT_AVAILABLE, listing the blockers
     */
    public void acquireNow(LockOwner owner, LockKey key, LockMode mode) {
        List<LockOwner> blockers = stripeOf(key).acquireOrBlockers(owner, key, mode);
        if (!blockers.isEmpty()) {
            throw errors.notAvailable(key, blockers);
        }
    }

    /** Releases the locks that the owner acquired after its first {@code count}. The owner must not be waiting. */
    public void releaseAfter(LockOwner owner, int count) {
        for (Grant newest; owner.heldCount() > count && (newest = owner.takeNewest()) != null; ) {
            release(newest);
        }
    }

    /** Returns whether the owner holds the key in this mode or a stronger one. */
    public boolean holds(LockOwner owner, LockKey key, LockMode mode) {
        return stripeOf(key).holds(owner, key, mode);
    }

    /** Releases all of the owner's locks. The owner must not be waiting. */
    public void releaseAll(LockOwner owner) {
        if (owner.isWaiting()) {
            throw TarnException.internal("cannot release the locks of " + owner.describe() + " while it is waiting");
        }
        for (Grant grant = owner.takeAll(); grant != null; ) {
            Grant older = grant.older();
            release(grant);
            grant = older;
        }
    }

    /** Returns the number of granted locks, counting each holder and mode separately. */
    public long heldCount() {
        return Stream.of(stripes).mapToLong(LockStripe::heldCount).sum();
    }

    public void registerMetrics(Metrics metrics) {
        metrics.gauge("locks.held", "locks", "Granted locks", this::heldCount);
        metrics.gauge("locks.waiting", "requests", "Lock requests that are waiting", this::waitingCount);
        metrics.counter("locks.waits", "waits", "Completed lock waits", waitCount::sum);
        metrics.counter("locks.wait.time", Metrics.NANOSECONDS, "Duration of the completed lock waits", waitNanos::sum);
        metrics.counter("locks.deadlocks", "deadlocks", "Detected deadlocks", deadlockCount::sum);
    }

    /** Returns the number of waiting owners. */
    public int waitingCount() {
        return graph.waitingCount();
    }

    /** Returns whether an owner waits for another, directly or through further owners. */
    public boolean waitsFor(LockOwner waiter, LockOwner holder) {
        return graph.waitsFor(waiter, holder);
    }

    /** Returns how long the oldest request has been waiting for an owner, directly or through further owners. */
    public Duration longestWaitFor(LockOwner holder) {
        Instant now = clock.now();
        return Duration.between(graph.earliestWaitFor(holder, now), now);
    }

    /** Returns whether a request for the key waits for the owner. */
    public boolean isAwaited(LockOwner owner, LockKey key) {
        return stripeOf(key).describe(key).stream()
                .anyMatch(lock -> lock.waitsFor().contains(owner));
    }

    /** Returns all held and requested locks. The result is consistent per key, but not across keys. */
    public List<LockInfo> snapshot() {
        List<LockInfo> infos = new ArrayList<>();
        for (LockStripe stripe : stripes) {
            stripe.describeTo(infos);
        }
        return infos;
    }

    /** Returns the number of keys that are held or requested. */
    int keyCount() {
        return IntStream.range(0, stripes.length)
                .map(i -> stripes[i].keyCount())
                .sum();
    }

    /** Waits for a lock. If the owner backs off, a deadlock ends the wait like a timeout. */
    private void waitFor(
            LockOwner owner,
            LockKey key,
            LockMode mode,
            long timeoutNanos,
            long deadlineNanos,
            boolean backsOff,
            Cancellation cancellation) {
        owner.setWaitStart(clock.now());
        WaitGraph.Wait wait = begin(owner, key, mode, backsOff);
        if (wait == null) {
            return;
        }
        long startNanos = clock.nanoTime();
        InterruptedException interrupt = null;
        List<LockOwner> blockers = List.of();
        try (Cancellation.Registration registration =
                cancellation.onCancel(wait.request().signal()::set)) {
            await(wait, startNanos, deadlineNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            interrupt = e;
        } finally {
            blockers = graph.end(wait);
            waitCount.increment();
            waitNanos.add(clock.nanoTime() - startNanos);
        }
        if (blockers.isEmpty()) {
            return;
        }
        blockers.forEach(blocker -> blocker.onAbandonedWait(clock.nanoTime() - startNanos));
        if (interrupt != null) {
            throw errors.interrupted(key, blockers, interrupt);
        }
        cancellation.throwIfCancelled();
        if (!backsOff && !wait.request().lostCycle().isEmpty()) {
            deadlockCount.increment();
            throw errors.deadlock(wait.request().lostCycle());
        }
        throw errors.timeout(key, mode, timeoutNanos, blockers);
    }

    private void await(WaitGraph.Wait wait, long startNanos, long deadlineNanos) throws InterruptedException {
        LockRequest request = wait.request();
        while (request.canYield()) {
            long nowNanos = clock.nanoTime();
            wait.stripe().updateYielding(request, startNanos, nowNanos);
            if ((deadlineNanos != Waits.NO_DEADLINE && deadlineNanos - nowNanos <= YIELD_POLL_NANOS)
                    || waits.await(request.signal(), nowNanos + YIELD_POLL_NANOS)) {
                break;
            }
        }
        waits.await(request.signal(), deadlineNanos);
    }

    private WaitGraph.@Nullable Wait begin(LockOwner owner, LockKey key, LockMode mode, boolean backsOff) {
        try {
            return graph.begin(stripeOf(key), owner, key, mode, backsOff);
        } catch (WaitGraph.DeadlockException e) {
            deadlockCount.increment();
            throw errors.deadlock(e.cycle());
        }
    }

    private long deadline(long timeoutNanos) {
        return timeoutNanos >= Waits.NO_DEADLINE / 2 ? Waits.NO_DEADLINE : clock.nanoTime() + timeoutNanos;
    }

    private long remaining(long deadlineNanos) {
        return deadlineNanos == Waits.NO_DEADLINE ? Long.MAX_VALUE : Math.max(0, deadlineNanos - clock.nanoTime());
    }

    /** Selects a stripe from the high bits of a Fibonacci hash, because the stripe's map uses the low bits. */
    private LockStripe stripeOf(LockKey key) {
        return stripes[(key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - STRIPE_BITS)];
    }
}
