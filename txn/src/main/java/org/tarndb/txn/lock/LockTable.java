package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;

/**
 * The lock manager of a database. Thread-safe, provided that calls for one {@link LockOwner} are not concurrent.
 *
 * <p>The latch order is the {@link WaitGraph}, needed only to begin or end a wait, and then one {@link LockStripe}.
 * Neither is held while blocking or running a callback. Callers of {@link #acquire} must not hold a latch.
 */
@ThreadSafe
public final class LockTable {
    private static final int STRIPE_BITS = 6;
    private static final long YIELD_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Clock clock;
    private final Waits waits;
    private final LockErrors errors;
    private final LockStripe[] stripes;
    private final WaitGraph graph = new WaitGraph();
    private final LongAdder waitCount = new LongAdder();
    private final LongAdder waitNanos = new LongAdder();
    private final LongAdder deadlockCount = new LongAdder();

    /**
     * Creates an empty lock table.
     *
     * @param describer formats a key for error messages; must be thread-safe
     */
    public LockTable(Clock clock, Waits waits, Function<LockKey, String> describer) {
        this.clock = clock;
        this.waits = waits;
        this.errors = new LockErrors(describer);
        this.stripes = Stream.generate(LockStripe::new).limit(1L << STRIPE_BITS).toArray(LockStripe[]::new);
    }

    /**
     * Acquires or upgrades a lock, waiting if necessary. If a grant races with a timeout, cancellation or interrupt,
     * the grant wins. After a failure the owner keeps the locks that it already holds.
     *
     * @param timeoutNanos the maximum wait; 0 to fail immediately, {@link Waits#NO_DEADLINE} for no limit
     * @throws TarnException DEADLOCK_DETECTED, LOCK_TIMEOUT, INTERRUPTED (with the interrupt status set) or the
     *     cancellation error
     */
    public void acquire(LockOwner owner, LockKey key, LockMode mode, long timeoutNanos, Cancellation cancellation) {
        cancellation.throwIfCancelled();
        LockStripe stripe = stripeOf(key);
        // Spin first, since most locks are held briefly. Spinning never overtakes queued requests.
        if (!stripe.tryAcquire(owner, key, mode)
                && (timeoutNanos == 0 || !waits.spin(() -> stripe.tryAcquire(owner, key, mode)))) {
            waitFor(stripe, owner, key, mode, timeoutNanos, cancellation);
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
        return stripeOf(key).tryAcquire(owner, key, mode);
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
            stripeOf(newest.entry().key()).release(newest);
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
            stripeOf(grant.entry().key()).release(grant);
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

    private void waitFor(
            LockStripe stripe,
            LockOwner owner,
            LockKey key,
            LockMode mode,
            long timeoutNanos,
            Cancellation cancellation) {
        long deadlineNanos = deadline(timeoutNanos);
        WaitGraph.Wait wait = begin(stripe, owner, key, mode);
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
        if (interrupt != null) {
            throw errors.interrupted(key, blockers, interrupt);
        }
        cancellation.throwIfCancelled();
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

    private WaitGraph.@Nullable Wait begin(LockStripe stripe, LockOwner owner, LockKey key, LockMode mode) {
        try {
            return graph.begin(stripe, owner, key, mode);
        } catch (WaitGraph.DeadlockException e) {
            deadlockCount.increment();
            throw errors.deadlock(e.cycle());
        }
    }

    private long deadline(long timeoutNanos) {
        return timeoutNanos >= Waits.NO_DEADLINE / 2 ? Waits.NO_DEADLINE : clock.nanoTime() + timeoutNanos;
    }

    /** Selects a stripe from the high bits of a Fibonacci hash, because the stripe's map uses the low bits. */
    private LockStripe stripeOf(LockKey key) {
        return stripes[(key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - STRIPE_BITS)];
    }
}
