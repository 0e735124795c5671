package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.index.KeyHints;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionStatus;

/**
 * The total order of commits: the confirmed version, the tip, and the limbo between them. See the package documentation
 * for the protocol.
 *
 * <p>Thread-safe. Application threads prepare commits, and the journal's writer confirms them or rolls them back, all
 * under the commit latch. The tip and the confirmed version are read without the latch.
 */
public final class CommitPipeline implements Journal.Listener {
    /** The size of the unconfirmed records above which the committers of a replicated database wait. */
    static final long MAX_LIMBO_BYTES = 16 << 20;

    private final CommitLatch latch = new CommitLatch();
    private final Clock clock;
    private final long timeoutNanos;
    private final @Nullable Journal journal;
    private final boolean replicated;
    private final Set<ActiveTransaction> activeTransactions = ConcurrentHashMap.newKeySet();
    private final Map<Long, KeyHints> keyHints = new ConcurrentHashMap<>();
    private final Map<Long, Runnable> runningSteps = new ConcurrentHashMap<>();
    private final List<WriteDelay> writeDelays = new CopyOnWriteArrayList<>();
    private final List<Runnable> roleListeners = new CopyOnWriteArrayList<>();
    private final LongUnaryOperator deadlines = this::deadlineNanos;

    /** When the replicated log last advanced. */
    private volatile long progressNanos = Long.MIN_VALUE;

    /** Guarded by the latch, except for its volatile fields. */
    private final CommitOrder order;

    /** Whether the holder of the latch is preparing the first commits of a new leader. Guarded by the latch. */
    private boolean promoting;

    /**
     * Creates a pipeline that continues from a confirmed state and takes ownership of its outcomes.
     *
     * @param journal the journal, which the caller must start, or null for an in-memory database
     * @param epoch the epoch of new transactions, or {@link TransactionId#FOLLOWER_EPOCH} for a replicated database
     * @param timeoutNanos how long a committer waits for a replicated journal that makes no progress
     * @param onConfirmed called under the latch with each confirmed version in order; must be fast. If it throws
     *     OutOfMemoryError, the call is repeated; it must throw nothing else. A local change repeats the previous CSN.
     */
    public CommitPipeline(
            ConfirmedState initial,
            @Nullable Journal journal,
            Clock clock,
            long epoch,
            long timeoutNanos,
            Consumer<DatabaseVersion> onConfirmed) {
        this.order = new CommitOrder(initial, journal, epoch, activeTransactions, onConfirmed);
        this.journal = journal;
        this.replicated = epoch == TransactionId.FOLLOWER_EPOCH;
        this.clock = clock;
        this.timeoutNanos = timeoutNanos;
    }

    /** Returns the newest prepared version. */
    public DatabaseVersion tip() {
        return order.tip();
    }

    /** Returns the newest confirmed version. */
    public DatabaseVersion confirmed() {
        return order.confirmed();
    }

    /** Returns why writes are rejected, or null if they are accepted. */
    public @Nullable TarnException writeError() {
        return order.writeError();
    }

    /** Registers a transaction so that a cascading rollback or a shutdown can abort it. */
    public void register(ActiveTransaction transaction) {
        activeTransactions.add(transaction);
    }

    public void unregister(ActiveTransaction transaction) {
        activeTransactions.remove(transaction);
        if (transaction.isDisclosed()) {
            underLatch(() -> {
                if (mayCommit(transaction) && order.tip().transactions() != null) {
                    order.disclosed().remove(transaction.id().xid());
                    updateTransactions(transaction.xid());
                }
            });
        }
    }

    /**
     * Fixes the ID of a registered transaction, which snapshots report as running from now on. If the tip already
     * counts its ID as ended, the transaction gets a new one. Transactions that disclose no ID thus need no tracking.
     */
    public void disclose(ActiveTransaction transaction, Supplier<TransactionId> newIds) {
        underLatch(() -> {
            TransactionId id = transaction.id();
            TransactionSnapshot tip = order.tip().transactions();
            if (tip != null && mayCommit(transaction)) {
                id = id.xid() < tip.xmax() ? newIds.get() : id;
                transaction.setDisclosedId(id);
                order.disclosed().add(id.xid());
            } else {
                transaction.setDisclosedId(id);
            }
        });
    }

    /** Returns whether a transaction began in the current period of leadership, and the journal still works. */
    private boolean mayCommit(ActiveTransaction transaction) {
        return order.writeError() == null && transaction.id().epoch() == epoch();
    }

    /** Lets the tip report the transactions that have rolled back, so that pollers need not wait for a commit. */
    private void updateTransactions(long endedXid) {
        TransactionSnapshot tip = order.tip().transactions();
        TransactionSnapshot next = order.disclosed().next(tip, endedXid);
        if (!Objects.equals(tip, next)) {
            prepare(new TransactionsChange(next), null);
        }
    }

    private record TransactionsChange(@Nullable TransactionSnapshot next) implements Preparation {
        @Override
        public DatabaseVersion applyTo(DatabaseVersion tip) {
            return tip;
        }

        @Override
        public @Nullable TransactionSnapshot transactions(@Nullable TransactionSnapshot tip) {
            return next;
        }

        @Override
        public boolean isLocal() {
            return true;
        }
    }

    /** Returns the number of registered transactions. */
    public int activeTransactionCount() {
        return activeTransactions.size();
    }

    /**
     * Returns the tip and records that the registered transaction depends on it. The transaction is aborted if that
     * version is rolled back.
     */
    public DatabaseVersion tipFor(ActiveTransaction transaction) {
        while (true) {
            long before = order.rollbackSequence();
            if ((before & 1) != 0) {
                latch.lock();
                latch.unlock();
                continue;
            }
            DatabaseVersion version = order.tip();
            transaction.dependOn(version.csn());
            // A concurrent rollback either saw the dependency or has changed the sequence.
            if (order.rollbackSequence() == before) {
                return version;
            }
        }
    }

    /**
     * Applies a preparation to the tip and adds the commit to the limbo. On return the journal has buffered the record,
     * if any, but it may not be durable yet.
     *
     * @param transaction the committing transaction, which must then call {@link #flush}, or null
     * @throws TarnException the preparation's error, DEPENDENCY_ROLLED_BACK, DATABASE_READ_ONLY or DATABASE_CLOSED
     */
    public PendingCommit prepare(Preparation preparation, @Nullable ActiveTransaction transaction) {
        latch.lock();
        try {
            throwIfPresent(preparation.isLocal() || promoting ? order.failure() : order.writeError());
            if (transaction != null) {
                requireCurrentEpoch(transaction);
                transaction.abortSignal().throwIfCancelled();
            }
            long nowNanos = clock.nanoTime();
            DatabaseVersion changed = preparation.applyTo(order.tip());
            PendingCommit commit = order.add(preparation, changed, nowNanos, clock, deadlines, transaction);
            if (transaction != null) {
                transaction.setPendingDdl(List.of());
            }
            return commit;
        } finally {
            latch.unlock();
        }
    }

    /** Writes the record of a prepared transaction, which should first release its locks. See {@link Journal#flush}. */
    public void flush() {
        if (journal != null) {
            journal.flush();
        }
    }

    /**
     * Acquires the commit latch until the same thread calls {@link #releaseLatch}. An index build uses this to catch up
     * with fast writers, and holds the latch for less than a millisecond at a time.
     */
    public void holdLatch() {
        latch.lock();
    }

    /** Returns whether the current thread holds the latch. */
    public boolean holdsLatch() {
        return latch.holdCount() > 0;
    }

    public void releaseLatch() {
        latch.unlock();
    }

    /** Prepares a transaction's changes. See {@link ChangesPreparation#prepare}. */
    public PendingCommit prepare(Changes changes, Durability durability, @Nullable ActiveTransaction transaction) {
        return ChangesPreparation.prepare(this, changes, durability, transaction, null, null, true);
    }

    /** Prepares a commit of its own for a transaction that continues. It uses the transaction's temporary space. */
    public PendingCommit prepareFor(ActiveTransaction transaction, Changes changes) {
        requireWritable();
        transaction.abortSignal().throwIfCancelled();
        try {
            return ChangesPreparation.prepare(this, changes, Durability.DEFAULT, transaction, null, null, false);
        } finally {
            flush();
        }
    }

    boolean isJournaled() {
        return journal != null;
    }

    public boolean isReplicated() {
        return replicated;
    }

    /** Returns the hints of the running unique index builds by index ID. A build adds and removes its own. */
    public Map<Long, KeyHints> keyHints() {
        return keyHints;
    }

    /** Returns, by index ID, the actions that wait for the running step of a job without waiting for its rate limit. */
    public Map<Long, Runnable> runningSteps() {
        return runningSteps;
    }

    /** Returns the delays that committers must observe. A job adds and removes its own. */
    public List<WriteDelay> writeDelays() {
        return writeDelays;
    }

    @Override
    public void durable(long csn) {
        latch.lock();
        try {
            order.markDurable(csn);
        } finally {
            latch.unlock();
        }
    }

    /** Prepares a {@linkplain Preparation#isLocal local change}. Throws DATABASE_READ_ONLY or DATABASE_CLOSED. */
    public PendingCommit prepareLocal(UnaryOperator<DatabaseVersion> change) {
        return prepare(new LocalChange(change), null);
    }

    private record LocalChange(UnaryOperator<DatabaseVersion> change) implements Preparation {
        @Override
        public DatabaseVersion applyTo(DatabaseVersion tip) {
            return change.apply(tip);
        }

        @Override
        public boolean isLocal() {
            return true;
        }
    }

    @Override
    public void failed(long fromCsn, boolean permanent, TarnException cause) {
        latch.lock();
        try {
            order.handleJournalFailure(fromCsn, permanent, cause);
            if (order.writeError() == null) {
                updateTransactions(0);
            }
        } finally {
            latch.unlock();
        }
    }

    /** Returns whether this database may commit. Always true if it is not replicated. */
    public boolean isLeader() {
        return epoch() != TransactionId.FOLLOWER_EPOCH;
    }

    /** Returns the epoch of new transactions, which differs for each period of leadership. */
    public long epoch() {
        return order.epoch();
    }

    /** Adds a listener that runs under the latch whenever {@link #isLeader} has changed. It must not block. */
    public void addRoleListener(Runnable listener) {
        roleListeners.add(listener);
    }

    /** A check that runs under the latch before a commit enters the limbo, and rejects it by throwing. */
    public interface Limit {
        void check(DatabaseVersion before, DatabaseVersion after);
    }

    public void setLimit(Limit limit) {
        underLatch(() -> order.setLimit(limit));
    }

    /**
     * Starts accepting commits. The caller must have applied all committed records.
     *
     * @param firstCommits prepares commits while the node still counts as a follower, so that every thread that finds
     *     it leading also finds them in the tip. If this throws, the caller must step down within its hold of the latch.
     */
    public void promote(long epoch, Runnable firstCommits) {
        underLatch(() -> {
            promoting = true;
            try {
                prepare(new TransactionsChange(TransactionId.snapshotAtStart(epoch)), null);
                firstCommits.run();
            } finally {
                promoting = false;
            }
            order.promote(epoch);
            roleListeners.forEach(Runnable::run);
        });
    }

    /** Steps down with an unknown outcome for all prepared commits. */
    public void stepDown(TarnException writeError) {
        stepDown(writeError, Long.MAX_VALUE);
    }

    /**
     * Resets the tip to the confirmed version and aborts the writers. A follower only replaces its error.
     *
     * @param writeError the error for later writes
     * @param unsentCsn the first CSN that cannot be in any node's log; earlier commits fail with OUTCOME_UNKNOWN
     */
    public void stepDown(TarnException writeError, long unsentCsn) {
        underLatch(() -> {
            boolean wasLeader = isLeader();
            order.stepDown(writeError, unsentCsn);
            if (wasLeader) {
                roleListeners.forEach(Runnable::run);
            }
        });
    }

    /** Confirms a version that a follower derived from the tip, under the latch, by executing a committed record. */
    public void applyCommitted(DatabaseVersion version, @Nullable TransactionId id) {
        underLatch(() -> order.applyCommitted(version, id));
    }

    /** Replaces a follower's state with another node's checkpoint. */
    public void install(ConfirmedState state) {
        underLatch(() -> order.install(state));
    }

    /** Returns the position of the confirmed version in the replicated log, or null if there is no such log. */
    public @Nullable LogPosition position() {
        return order.position();
    }

    /** Records progress of the replicated log. Call in the same hold of the latch that confirms the entry's commits. */
    public void setPosition(LogPosition position) {
        order.setPosition(position);
        progressNanos = clock.nanoTime();
    }

    /** Runs an action atomically with respect to commits and checkpoints. */
    public void underLatch(Runnable action) {
        latch.lock();
        try {
            action.run();
        } finally {
            latch.unlock();
        }
    }

    /** The timeout restarts with each log entry, so that it does not limit the size of a transaction. */
    private long deadlineNanos(long preparedNanos) {
        return replicated ? Math.max(preparedNanos, progressNanos) + timeoutNanos : Waits.NO_DEADLINE;
    }

    /** Waits until the limbo of a replicated database has room. Throws COMMIT_ROLLED_BACK after the timeout. */
    public void awaitCapacity(Waits waits) {
        while (replicated && journal != null && journal.queuedBytes() > MAX_LIMBO_BYTES) {
            PendingCommit last = lastPendingUpTo(Long.MAX_VALUE);
            if (last == null) {
                return;
            }
            if (!last.awaitWithinTimeout(waits)) {
                throw new TarnException(
                        ErrorCode.COMMIT_ROLLED_BACK,
                        "transaction was rolled back: too many commits are waiting for a quorum");
            }
        }
    }

    /** Throws DEPENDENCY_ROLLED_BACK if the leader has changed since a transaction began. */
    public void requireCurrentEpoch(ActiveTransaction transaction) {
        if (transaction.id().epoch() != epoch()) {
            throw ActiveTransaction.leaderChangedError();
        }
    }

    /** Rejects further writes and aborts active transactions. Prepared commits keep waiting for the journal. */
    public void close(TarnException reason) {
        latch.lock();
        try {
            order.close(reason);
            activeTransactions.forEach(transaction -> transaction.abortSignal().cancel(reason));
        } finally {
            latch.unlock();
        }
    }

    /** Throws DATABASE_READ_ONLY, DATABASE_CLOSED or, on a follower, READ_ONLY_TRANSACTION if writes are rejected. */
    public void requireWritable() {
        throwIfPresent(order.writeError());
    }

    private static void throwIfPresent(@Nullable TarnException reason) {
        if (reason != null) {
            throw reason.wrap(reason.code(), reason.primaryMessage());
        }
    }

    /** Returns the newest commit in the limbo with a CSN of at most {@code csn}, or null. */
    public @Nullable PendingCommit lastPendingUpTo(long csn) {
        latch.lock();
        try {
            PendingCommit last = null;
            for (PendingCommit commit : order.limbo()) {
                if (commit.csn() > csn) {
                    break;
                }
                last = commit;
            }
            return last;
        } finally {
            latch.unlock();
        }
    }

    /** Returns all versions from the confirmed version to the tip. */
    public List<DatabaseVersion> openVersions() {
        latch.lock();
        try {
            List<DatabaseVersion> versions = new ArrayList<>();
            versions.add(order.confirmed());
            order.limbo().forEach(commit -> versions.add(commit.version()));
            if (versions.get(versions.size() - 1) != order.tip()) {
                throw TarnException.internal("limbo does not end at the tip");
            }
            return versions;
        } finally {
            latch.unlock();
        }
    }

    /** Returns the number of prepared, unconfirmed commits. */
    public int limboSize() {
        latch.lock();
        try {
            return order.limbo().size();
        } finally {
            latch.unlock();
        }
    }

    /** Returns a monitoring snapshot of the limbo in CSN order. */
    public List<LimboEntry> limbo() {
        latch.lock();
        try {
            return order.describe(clock.nanoTime());
        } finally {
            latch.unlock();
        }
    }

    /** Returns the registered transactions. */
    public List<ActiveTransaction> activeTransactions() {
        return List.copyOf(activeTransactions);
    }

    /** Records the commit of a transaction without changes for {@link #status}. The outcome is not journaled. */
    public void recordEmptyCommit(TransactionId id) {
        if (isLeader()) {
            underLatch(() -> order.recordEmptyCommit(id));
        }
    }

    /**
     * Returns the status of a transaction.
     *
     * @param lastNumber the last transaction number assigned in the current epoch
     */
    public TransactionStatus status(TransactionId id, long lastNumber) {
        latch.lock();
        try {
            return order.status(id, lastNumber);
        } finally {
            latch.unlock();
        }
    }

    /** Returns a snapshot of the confirmed version and the matching transaction outcomes. */
    public ConfirmedState confirmedState() {
        latch.lock();
        try {
            return order.state();
        } finally {
            latch.unlock();
        }
    }
}
