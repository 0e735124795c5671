package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.status.TransactionId;

/**
 * A monitoring snapshot of a prepared commit.
 *
 * @param transaction the transaction, or null for a commit by an online build
 * @param local whether this is a {@linkplain Preparation#isLocal local change}
 * @param ageNanos the time since the commit was prepared
 * @param rows the number of changed rows
 */
public record LimboEntry(
        long csn, @Nullable TransactionId transaction, boolean local, long ageNanos, long rows, WaitReason waitReason) {
    /** The reason why a commit is not confirmed yet. The first applicable reason is reported. */
    public enum WaitReason {
        /** The commit record is not durable. */
        JOURNAL,
        /** A majority of the cluster has not stored the commit record yet. */
        QUORUM,

        /** An earlier commit is still in the limbo. */
        EARLIER_COMMIT
    }
}
