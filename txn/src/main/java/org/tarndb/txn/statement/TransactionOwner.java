package org.tarndb.txn.statement;

import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.status.TransactionId;

/** The identity of a transaction in the lock table, with the activity that other transactions can observe. */
public final class TransactionOwner extends LockOwner {
    private final TransactionId transactionId;
    /** Written by the transaction's thread and read by other threads for monitoring. They may see stale values. */
    private String statement = "";

    private long awaitedCsn = -1;

    TransactionOwner(TransactionId transactionId, long startNanos) {
        super(transactionId.number(), startNanos);
        this.transactionId = transactionId;
    }

    public String statement() {
        return statement;
    }

    public void setStatement(String sql) {
        statement = sql;
    }

    /** Returns the CSN of the prepared commit that the transaction is waiting for, or -1. */
    public long awaitedCsn() {
        return awaitedCsn;
    }

    void setAwaitedCsn(long csn) {
        awaitedCsn = csn;
    }

    @Override
    public String name() {
        return transactionId.toString();
    }

    @Override
    public String describe() {
        return "transaction " + transactionId + (statement.isEmpty() ? "" : " running " + statement);
    }
}
