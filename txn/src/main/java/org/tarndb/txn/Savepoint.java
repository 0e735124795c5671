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
