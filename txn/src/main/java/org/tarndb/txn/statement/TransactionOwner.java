package org.tarndb.txn.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;

/** The identity of a transaction in the lock table, with the activity that other transactions can observe. */
public final class TransactionOwner extends LockOwner {
    private final TransactionState transaction;
    /** Written by the transaction's thread and read by other threads for monitoring. They may see stale values. */
    private String statement = "";

    private @Nullable PendingCommit awaited;

    private long requiredCsn;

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
        return "transaction " + name() + (statement.isEmpty() ? "" : " running " + statement);
    }
}
