package org.tarndb.txn.statement;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.shared.DatabaseGroup;

/** A transaction as the owner of its locks, with the activity that other transactions can observe. */
public final class TransactionOwner extends LockOwner {
    private final TransactionState transaction;
    /** Written by the transaction's thread and read by other threads for monitoring. They may see stale values. */
    private String statement = "";

    private @Nullable PendingCommit awaited;

    private long requiredCsn;

    /** The tables whose writers this transaction has excluded. */
    private Set<Long> exclusiveTables = Set.of();

    private long lockTimeoutNanos;

    /** Null while the transaction has few locks. */
    @Nullable
    LockEscalation escalation;

    private @Nullable ServerLocks serverLocks;

    /** Only tested for changes, so it may overflow. */
    private int lockReleases;

    public TransactionOwner(TransactionState transaction, long startNanos) {
        super(transaction.id().number(), startNanos);
        this.transaction = transaction;
    }

    @Override
    protected void onGrant(LockKey key, LockMode mode) {
        requiredCsn = Math.max(requiredCsn, transaction.context().releasedLocks.requiredCsn(key, mode));
    }

    long requiredCsn() {
        return requiredCsn;
    }

    /** Returns and forgets the newest commit that may have held a lock that conflicts with one granted since, or 0. */
    long takeRequiredCsn() {
        long csn = requiredCsn;
        requiredCsn = 0;
        return csn;
    }

    public long lockTimeoutNanos() {
        return lockTimeoutNanos == 0 ? transaction.context().lockTimeoutNanos : lockTimeoutNanos;
    }

    /** Overrides the database's lock timeout for later statements. Zero restores it. */
    public void setLockTimeoutNanos(long nanos) {
        lockTimeoutNanos = nanos;
    }

    public void addExclusiveTable(long tableId) {
        if (exclusiveTables.isEmpty()) {
            exclusiveTables = new HashSet<>();
        }
        exclusiveTables.add(tableId);
        StatementFrame frame = transaction.frame();
        if (frame != null) {
            frame.hasExcludedWriters = true;
        }
        transaction.migration().afterLock(tableId, false);
    }

    /** Returns the IDs of the tables, views, sequences and types whose writers the transaction excludes. */
    public Stream<Long> exclusiveObjectIds() {
        return exclusiveTables.stream()
                .filter(id -> transaction.context().locks.holds(this, LockKey.table(id), LockMode.SHARE));
    }

    /** Announces a prepared commit to the statements that wait for its locks. Must precede their release. */
    public void afterPrepare(PendingCommit commit) {
        if (!exclusiveTables.isEmpty()) {
            transaction.context().exclusiveCommits.add(exclusiveTables, commit.csn());
        }
    }

    LockEscalation escalation() {
        if (escalation == null) {
            escalation = new LockEscalation();
        }
        return escalation;
    }

    /** Releases the locks that were acquired after the first {@code count}. */
    public void releaseLocksAfter(int count) {
        if (heldCount() > count) {
            if (escalation != null) {
                escalation.forgetAfter(count);
            }
            transaction.context().locks.releaseAfter(this, count);
            if (serverLocks != null) {
                serverLocks.releaseAfter(heldCount());
            }
            lockReleases++;
        }
    }

    /** Returns how often a rollback to a savepoint or a restart has released locks. */
    long lockReleases() {
        return lockReleases;
    }

    Set<Long> exclusiveTables() {
        return exclusiveTables;
    }

    /**
     * Extends a lock on a user or a database to the whole server, by also taking it in the main database. The
     * transaction's copy of the shared catalog then includes the changes of all previous holders.
     */
    public void lockInServer(LockKey key, LockMode mode, Cancellation cancellation) {
        DatabaseContext database = transaction.context();
        DatabaseGroup group = database.group;
        if (database != group.main()) {
            if (serverLocks == null) {
                serverLocks = new ServerLocks(this, group.main().locks);
            }
            serverLocks.acquire(key, mode, cancellation);
        }
        group.requireWritable(group.main()); // An undecided commit may have dropped the object.
        group.refresh(database);
    }

    /** Releases the locks that the transaction holds in the main database, if it runs in another one. */
    public void releaseServerLocks() {
        if (serverLocks != null) {
            serverLocks.releaseAll();
        }
    }

    public String statement() {
        return statement;
    }

    public void setStatement(String sql) {
        statement = sql;
    }

    /** Returns the CSN of the prepared commit that the transaction is waiting for, or -1. */
    public long awaitedCsn() {
        PendingCommit commit = awaited;
        return commit == null ? -1 : commit.csn();
    }

    void setAwaited(@Nullable PendingCommit commit) {
        awaited = commit;
    }

    @Override
    public String name() {
        return transaction.id().toString();
    }

    @Override
    public String describe() {
        boolean isHidden = statement.isEmpty() || statement.contains(Catalog.PG_TOAST + ".");
        return "transaction " + name() + (isHidden ? "" : " running " + statement);
    }
}
