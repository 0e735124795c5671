package org.tarndb.txn;

import org.tarndb.txn.statement.TransactionState;

/** An opaque point in a transaction that {@link Transaction#rollbackTo} can restore. */
public final class Savepoint {
    private final Transaction transaction;
    private final TransactionState.Mark mark;
    private final int lockCount;

    Savepoint(Transaction transaction, TransactionState.Mark mark, int lockCount) {
        this.transaction = transaction;
        this.mark = mark;
        this.lockCount = lockCount;
    }

    /** Estimates the heap size of the changes that this savepoint retains, but a later one has overwritten or spilled. */
    public long bytesNotIn(Savepoint later) {
        return mark.changes().writeSet().bytesNotIn(later.mark.changes().writeSet());
    }

    Transaction transaction() {
        return transaction;
    }

    TransactionState.Mark mark() {
        return mark;
    }

    int lockCount() {
        return lockCount;
    }
}
