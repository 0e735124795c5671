package org.tarndb.txn;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.statement.StatementFrame;
import org.tarndb.txn.statement.TransactionState;

/** An opaque point in a transaction that {@link Transaction#rollbackTo} can restore. */
public final class Savepoint {
    private final Transaction transaction;
    private final TransactionState.Mark mark;
    private final int lockCount;
    private final long lockedReadCount;
    private final @Nullable StatementFrame frame;
    private final boolean inMigration;

    Savepoint(Transaction transaction, TransactionState.Mark mark, int lockCount) {
        this.transaction = transaction;
        this.mark = mark;
        this.lockCount = lockCount;
        ReadSet reads = transaction.state().views().reads();
        this.lockedReadCount = reads == null ? 0 : reads.lockedCount();
        this.frame = transaction.state().frame();
        this.inMigration = transaction.state().migration().isActive();
    }

    /** Estimates the heap size of the changes that this savepoint retains, but a later one has overwritten or spilled. */
    public long bytesNotIn(Savepoint later) {
        return mark.changes().writeSet().bytesNotIn(later.mark.changes().writeSet());
    }

    /** Returns whether the savepoint belongs to a transaction and to the statement, if any, that it is running. */
    boolean isValidIn(Transaction other) {
        return other == transaction && other.state().frame() == frame;
    }

    TransactionState.Mark mark() {
        return mark;
    }

    boolean isInMigration() {
        return inMigration;
    }

    int lockCount() {
        return lockCount;
    }

    long lockedReadCount() {
        return lockedReadCount;
    }
}
