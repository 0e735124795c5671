package org.tarndb.txn.job;

/** The phase of an online job, as shown in {@code information_schema.tarn_jobs}. */
public enum JobPhase {
    /** Adding the job to the catalog. */
    REGISTERING,
    /** Storing the value of a volatile default with each existing row. */
    FILLING,
    /** Reading rows. Entries that exceed the sort memory are spilled to temporary files. */
    SCANNING,
    /** Sorting the new entries and merging them with those of earlier steps into a tree. */
    SORTING,
    /** Applying the changes that writers have made since the scan started. */
    CATCHING_UP,
    /** Waiting for a prepared transaction whose outcome determines whether a duplicate key exists. */
    WAITING_FOR_DUPLICATE,
    /** Checking existing rows against a foreign key, which is already enforced for new commits. */
    VALIDATING,
    /** Committing the catalog change that activates the index or foreign key, or that is the cut-over. */
    ACTIVATING,
    /** Waiting for the transaction of a provisional job to commit. */
    READY,
    PAUSED,
    DONE,
    FAILED,
    CANCELED
}
