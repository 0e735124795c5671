package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph and its deadlock detector.
 *
 * <p>Waits begin and end under this object's monitor, while locks are granted and released without it. Detection is
 * still exact although it reads one stripe at a time. No wait begins or is abandoned during a search, and a waiting
 * owner releases nothing, so an edge to a waiting owner cannot disappear. Every cycle found is therefore real, and
 * every cycle is found by the wait that closes it.
 *
 * <p>The victim is the owner that closes the cycle. If others have a lower {@linkplain LockOwner#deadlockRank
 * rank}, the victim is the last of those with the lowest. A wait that backs off ranks lowest, followed by a
 * statement whose restart breaks the cycle.
 *
 * <p>The latch order is this object, then a stripe.
 */
@ThreadSafe
final class WaitGraph {
    private static final int BACK_OFF_RANK = -2;
    private static final int RESTART_RANK = -1;

    @GuardedBy("this")
    private final Map<LockOwner, Wait> waits = new HashMap<>();

    /**
     * A queued request and the stripe that guards it.
     *
     * @param backsOff whether the owner can retry later, so that it gives up the wait before any other owner fails
     */
    record Wait(LockStripe stripe, LockRequest request, boolean backsOff) {}

    /** Returns the rank of the wait at a position in a cycle. */
    private static int rankIn(List<Wait> cycle, int position) {
        Wait wait = cycle.get(position);
        LockOwner owner = wait.request().owner();
        LockRequest blocked =
                cycle.get(Math.floorMod(position - 1, cycle.size())).request();
        return wait.backsOff() ? BACK_OFF_RANK : owner.restartUnblocks(blocked) ? RESTART_RANK : owner.deadlockRank();
    }

    /**
     * Acquires the lock or registers a wait for it.
     *
     * @return the wait, which must be passed to {@link #end}, or null if the lock was acquired
     * @throws DeadlockException if the owner is the victim of a cycle and cannot back off; the wait is not registered
     */
    synchronized @Nullable Wait begin(LockStripe stripe, LockOwner owner, LockKey key, LockMode mode, boolean backsOff)
            throws DeadlockException {
        LockRequest request = stripe.acquireOrEnqueue(owner, key, mode);
        if (request == null) {
            return null;
        }
        boolean registered = false;
        try {
            Wait wait = new Wait(stripe, request, backsOff);
            waits.put(owner.group(), wait);
            owner.setWaiting(true);
            for (List<Wait> cycle; !(cycle = findPath(wait, owner)).isEmpty(); ) {
                int victim = 0;
                for (int i = cycle.size() - 1; i > 0; i--) {
                    if (rankIn(cycle, i) < rankIn(cycle, victim)) {
                        victim = i;
                    }
                }
                Collections.rotate(cycle, -victim);
                List<LockRequest> requests = cycle.stream().map(Wait::request).toList();
                if (victim == 0 && !backsOff) {
                    throw new DeadlockException(requests);
                }
                requests.get(0).lose(requests);
                if (victim == 0) {
                    break;
                }
            }
            registered = true;
            return wait;
        } finally {
            if (!registered) {
                removeWait(stripe, request);
            }
        }
    }

    /** Removes a wait from the queue and the graph. Does not allocate. */
    @GuardedBy("this")
    private void removeWait(LockStripe stripe, LockRequest request) {
        stripe.drop(request);
        request.owner().setWaiting(false);
        waits.remove(request.owner().group());
    }

    /** Ends a wait and returns the remaining blockers, or an empty list if the lock was granted. */
    synchronized List<LockOwner> end(Wait wait) {
        try {
            return wait.stripe().withdraw(wait.request());
        } finally {
            removeWait(wait.stripe(), wait.request());
        }
    }

    synchronized int waitingCount() {
        return waits.size();
    }

    synchronized boolean waitsFor(LockOwner waiter, LockOwner holder) {
        Wait wait = waits.get(waiter.group());
        return wait != null && !findPath(wait, holder).isEmpty();
    }

    /** Returns the start of the oldest wait for an owner, or {@code now} if there is none. */
    synchronized Instant earliestWaitFor(LockOwner holder, Instant now) {
        Instant earliest = now;
        for (Wait wait : waits.values()) {
            Instant start = wait.request().owner().waitStart();
            if (start != null
                    && start.isBefore(earliest)
                    && !findPath(wait, holder).isEmpty()) {
                earliest = start;
            }
        }
        return earliest;
    }

    /** Returns the waits on the shortest path from {@code start} to an owner, or an empty list if there is none. */
    @GuardedBy("this")
    private List<Wait> findPath(Wait start, LockOwner target) {
        Map<Wait, Wait> reachedFrom = new HashMap<>();
        Queue<Wait> frontier = new ArrayDeque<>(List.of(start));
        for (Wait wait; (wait = frontier.poll()) != null; ) {
            for (LockOwner blocker : wait.stripe().blockersOf(wait.request(), true)) {
                if (blocker.group() == target.group()) {
                    return pathTo(wait, reachedFrom);
                }
                Wait next = waits.get(blocker.group());
                if (next != null
                        && next != start
                        && next.request().lostCycle().isEmpty()
                        && reachedFrom.putIfAbsent(next, wait) == null) {
                    frontier.add(next);
                }
            }
        }
        return List.of();
    }

    private static List<Wait> pathTo(Wait last, Map<Wait, Wait> reachedFrom) {
        List<Wait> path = new ArrayList<>();
        for (Wait wait = last; wait != null; wait = reachedFrom.get(wait)) {
            path.add(0, wait);
        }
        return path;
    }

    /** Signals that a wait would close a cycle. */
    static final class DeadlockException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient List<LockRequest> cycle;

        private DeadlockException(List<LockRequest> cycle) {
            super("deadlock", null, false, false);
            this.cycle = cycle;
        }

        /** Returns the requests in the cycle, starting with the victim's. Each waits for the owner of the next. */
        List<LockRequest> cycle() {
            return cycle;
        }
    }
}
