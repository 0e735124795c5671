package org.tarndb.txn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.ClosedRelations;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.shared.DatabaseContext;

/**
 * The locks that a session holds: advisory locks, LOCK TABLE, and the locks on the sequences that it uses. They
 * never conflict with the locks of the session's own transactions, and take part in deadlock detection together with
 * them. Not thread-safe.
 *
 * <p>A transaction releases its row locks when it prepares. These locks are kept until the commit is confirmed, so
 * that the next holder's queries see its changes. If the session stops waiting for its commit, as after a timeout, the
 * next holder of an advisory lock waits instead (invariant I12).
 */
public final class SessionLocks {
    private static final int MAX_LOCKS_PER_SCOPE = 16_384;

    /** The lifetime of a lock. */
    public enum Scope {
        /** Until the session ends, or has unlocked the key as often as it has locked it. */
        SESSION,
        /** Until the transaction ends or rolls back to an earlier savepoint. */
        TRANSACTION
    }

    private record Request(LockKey key, LockMode mode) {}

    /** The owner of one key in one mode, so that each lock can be released separately. */
    private static final class Holder extends LockOwner {
        private long count;

        Holder(long sessionId, long startNanos) {
            super(sessionId, startNanos);
        }

        @Override
        public String name() {
            return "session " + id();
        }

        @Override
        public String describe() {
            return name();
        }
    }

    private final DatabaseContext context;
    private final Holder leader;
    private final Map<Request, Holder> sessionLocks = new HashMap<>();
    private final Map<Request, Holder> transactionLocks = new HashMap<>();

    /** The keys of {@link #transactionLocks} in the order of acquisition. */
    private final List<Request> transactionOrder = new ArrayList<>();

    private final AtomicInteger advisoryLocks = new AtomicInteger();

    /** The session's latest commit, which need not be confirmed. */
    private long lastCsn;

    SessionLocks(DatabaseContext context, long sessionId) {
        this.context = context;
        this.leader = new Holder(sessionId, 0);
    }

    /** Makes a session that holds no locks yet share those of another owner, on whose thread it runs. */
    public void join(LockOwner other) {
        leader.join(other);
    }

    /** Returns the owner that represents the session and its transactions in deadlock detection. */
    public LockOwner owner() {
        return leader;
    }

    /** Declares that a new transaction belongs to this session. */
    public void attach(Transaction transaction) {
        transaction.state().owner().join(leader);
        transaction.sessionLocks = this;
    }

    void afterPrepare(long csn) {
        lastCsn = csn;
    }

    /**
     * Acquires a lock. Returns false only if it is unavailable and the policy is SKIP LOCKED.
     *
     * @throws TarnException OUT_OF_MEMORY if the session holds too many locks, or an error of {@link LockTable#acquire}
     */
    public boolean lock(Scope scope, LockKey key, LockMode mode, LockWait wait, Cancellation cancellation) {
        Map<Request, Holder> held = scope == Scope.SESSION ? sessionLocks : transactionLocks;
        Request request = new Request(key, mode);
        Holder existing = held.get(request);
        if (existing != null) {
            existing.count++;
            return true;
        }
        if (held.size() == MAX_LOCKS_PER_SCOPE) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "too many advisory and table locks")
                    .withDetail("The limit is " + MAX_LOCKS_PER_SCOPE + ".");
        }
        Holder holder = newHolder();
        held.put(request, holder);
        boolean advisory = key.kind() == LockKey.Kind.ADVISORY;
        try {
            if (advisory) {
                advisoryLocks.incrementAndGet(); // Before the check, so that a later step-down finds the lock.
                if (!context.pipeline.isLeader()) {
                    context.pipeline.requireWritable();
                }
            }
            if (scope == Scope.TRANSACTION) {
                transactionOrder.add(request);
            }
            boolean granted = context.locks.acquire(holder, key, mode, wait, context.lockTimeoutNanos, cancellation);
            long requiredCsn = granted ? context.releasedAdvisoryLocks.requiredCsn(key, mode) : 0;
            if (requiredCsn > 0 && context.pipeline.lastPendingUpTo(requiredCsn) != null) {
                if (wait.rule() == LockWait.SKIP_LOCKED.rule()) {
                    return false;
                }
                awaitPreparedCommits(wait, cancellation);
            }
            if (granted && key.kind() == LockKey.Kind.TABLE && mode == LockMode.ACCESS_EXCLUSIVE) {
                closedRelations().add(key.objectId(), holder);
            }
            holder.count += granted ? 1 : 0;
            return granted;
        } finally {
            if (holder.count == 0) {
                if (advisory) {
                    advisoryLocks.decrementAndGet();
                }
                context.locks.releaseAll(holder);
                held.remove(request);
                transactionOrder
                        .subList(transactionLocks.size(), transactionOrder.size())
                        .clear();
            }
        }
    }

    /** Returns whether the session holds or awaits an advisory lock, which only a leader grants. Thread-safe. */
    public boolean hasAdvisoryLocks() {
        return advisoryLocks.get() > 0;
    }

    /** Returns the relations whose queries must wait for a lock. */
    public ClosedRelations closedRelations() {
        return context.locks.closedRelations();
    }

    private Holder newHolder() {
        Holder holder = new Holder(leader.id(), context.env.clock().nanoTime());
        holder.join(leader);
        return holder;
    }

    /** Waits like {@link #awaitPreparedCommits} if one of them has changed an object. */
    public void awaitPreparedDdl(long objectId, LockWait wait, Cancellation cancellation) {
        Catalog prepared = context.pipeline.tip().catalog();
        Catalog confirmed = context.pipeline.confirmed().catalog();
        if (prepared != confirmed && !Objects.equals(prepared.object(objectId), confirmed.object(objectId))) {
            awaitPreparedCommits(wait, cancellation);
        }
    }

    /** Waits for the outcome of all prepared commits, which no longer hold their locks but are not visible yet. */
    public void awaitPreparedCommits(LockWait wait, Cancellation cancellation) {
        awaitCommitsUpTo(context.pipeline.tip().csn(), wait, cancellation);
    }

    /** Records that a client learns of the commits that a statement has read or followed, and returns the newest. */
    public long reveal(StatementScope scope) {
        DatabaseVersion prepared = scope.statement().transaction().views().minimumVersion();
        long csn = Math.max(scope.view().version().csn(), prepared == null ? 0 : prepared.csn());
        context.releasedLocks.reveal(csn);
        return csn;
    }

    /** Returns the newest commit that any client has learned of, or 0 if that commit is confirmed. */
    public long revealedCsn() {
        return context.releasedLocks.revealedCsn();
    }

    /** Returns whether a prepared commit has changed a table. */
    @SuppressWarnings("ReferenceEquality") // Versions share the unchanged tables.
    public boolean hasPreparedChanges(long tableId) {
        return context.pipeline.tip().table(tableId)
                != context.pipeline.confirmed().table(tableId);
    }

    /** Waits for the outcome of the prepared commits up to a CSN. */
    public void awaitCommitsUpTo(long csn, LockWait wait, Cancellation cancellation) {
        long deadlineNanos = context.env
                .clock()
                .deadlineAfter(wait.rule() == LockWait.Rule.AT_MOST ? wait.nanos() : context.lockTimeoutNanos);
        for (PendingCommit last; (last = context.pipeline.lastPendingUpTo(csn)) != null; ) {
            if (!last.awaitDecided(context.env.waits(), deadlineNanos, cancellation)) {
                throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                        .withDetail("The statement was waiting for a prepared transaction to be confirmed.");
            }
        }
    }

    /** Undoes one acquisition of a session-level lock, and returns whether the lock was held. */
    public boolean unlock(LockKey key, LockMode mode) {
        Request request = new Request(key, mode);
        Holder holder = sessionLocks.get(request);
        if (holder != null && --holder.count == 0) {
            sessionLocks.remove(request);
            release(request, holder);
        }
        return holder != null;
    }

    /** Returns the ID of the session to which a lock owner belongs, or null if it has none, like a job. */
    public static @Nullable Long sessionOf(LockOwner owner) {
        return owner.group() instanceof Holder session ? session.id() : null;
    }

    public void releaseSessionLocks() {
        if (!sessionLocks.isEmpty()) {
            sessionLocks.forEach(this::release);
        }
        sessionLocks.clear();
    }

    /** Returns the IDs of the tables whose writers a transaction-level lock excludes. */
    public Stream<Long> exclusiveObjectIds() {
        return transactionLocks.keySet().stream()
                .filter(request -> request.key.kind() == LockKey.Kind.TABLE && request.mode.excludesWriters())
                .map(request -> request.key.objectId());
    }

    public int transactionLockCount() {
        return transactionLocks.size();
    }

    /** Releases the transaction-level locks other than the first {@code count}. */
    public void releaseTransactionLocksAfter(int count) {
        while (transactionOrder.size() > count) {
            Request request = transactionOrder.remove(transactionOrder.size() - 1);
            release(request, Objects.requireNonNull(transactionLocks.remove(request)));
        }
    }

    private void release(Request request, Holder holder) {
        if (request.key.kind() == LockKey.Kind.TABLE && request.mode.excludesWriters()) {
            context.exclusiveCommits.addConfirmed();
            closedRelations().remove(request.key.objectId(), holder);
        }
        if (request.key.kind() == LockKey.Kind.ADVISORY) {
            context.releasedAdvisoryLocks.add(holder, lastCsn);
            advisoryLocks.decrementAndGet();
        }
        context.locks.releaseAll(holder);
    }
}
