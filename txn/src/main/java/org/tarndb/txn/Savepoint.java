package org.tarndb.txn;

import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.statement.ConstraintModes;

/** An opaque point in a transaction that {@link Transaction#rollbackTo} can restore. */
public final class Savepoint {
    private final Transaction transaction;
    private final Changes changes;
    private final int lockCount;
    private final ConstraintModes constraintModes;

    Savepoint(Transaction transaction, Changes changes, ConstraintModes constraintModes, int lockCount) {
        this.lockCount = lockCount;
        this.constraintModes = constraintModes;
        this.transaction = transaction;
        this.changes = changes;
    }

    /** Estimates the heap size of the changes that this savepoint retains, but a later one has overwritten or spilled. */
    public long bytesNotIn(Savepoint later) {
        return changes.writeSet().bytesNotIn(later.changes.writeSet());
    }

    Transaction transaction() {
        return transaction;
    }

    ConstraintModes constraintModes() {
        return constraintModes;
    }

    Changes changes() {
        return changes;
    }

    int lockCount() {
        return lockCount;
    }
}
