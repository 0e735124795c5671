package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.status.TransactionId;

/**
 * A monitoring snapshot of a prepared commit.
 *
 * @param transaction the transaction, or null for a commit by an online build
 * @param synchronous whether the commit needs the quorum
 * @param step whether the commit is an index build step, which is not journaled
 * @param ageNanos the time since the commit was prepared
 * @param rows the number of changed rows
 */
public record LimboEntry(
        long csn,
        @Nullable TransactionId transaction,
        boolean synchronous,
        boolean step,
        long ageNanos,
        long rows,
        WaitReason waitReason) {
    /** The reason why a commit is not confirmed yet. The first applicable reason is reported. */
    public enum WaitReason {
        /** The commit record is not durable. */
        JOURNAL,
        /** The quorum has not acknowledged the commit. */
        QUORUM,
        /** The record of the quorum's decision is not durable. */
        DECISION,
        /** An earlier commit is still in the limbo. */
        EARLIER_COMMIT
    }
}
