package org.tarndb.txn.job;

/**
 * The condition that a job is waiting for.
 *
 * @param csn the commit sequence number up to which prepared commits must be confirmed or rolled back, or
 *     {@link #NO_CSN} if the job is not waiting for commits
 */
public record JobWait(Reason reason, long csn) {
    public static final long NO_CSN = -1;

    /** The values of the {@code wait_reason} column. */
    public enum Reason {
        /** The commit that registers the job is not confirmed yet. */
        REGISTRATION,
        /** A prepared transaction's outcome determines whether two rows have the same key. */
        DUPLICATE,
        /** A prepared transaction's outcome determines whether a row violates the foreign key. */
        REFERENCE,
        /** The commit that activates the index or foreign key is not confirmed yet. */
        ACTIVATION,
        /** The commit that removes the index of a failed or canceled job is not confirmed yet. */
        REMOVAL,
        /** A prepared transaction drops the index, its table or one of its columns. */
        DROP,
        /** The cut-over waits for the transactions that are writing to its tables. */
        LOCK,
        /** A provisional job waits for its transaction to end. */
        COMMIT,
        /** The job is paused. */
        RESUME,
        /** The scan has reached {@code max_rows_per_second}. */
        RATE_LIMIT,
        /** The entries are being made durable. */
        CHECKPOINT,
        /** This node's copy is complete, but a majority of the nodes is still building. */
        QUORUM,
        /** This node has done its part and waits for the leader's decision. */
        LEADER,
        /** The job failed on this node only, and will be attempted again. */
        RETRY
    }
}
