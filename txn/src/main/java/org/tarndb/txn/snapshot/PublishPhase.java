package org.tarndb.txn.snapshot;

/** The phase of a table within a publication run. */
public enum PublishPhase {
    /** Waiting for earlier tables of the same run. */
    WAITING,
    /** Finding the changes since the previous snapshot. */
    COMPARING,
    /** Sorting rows by partition and sort order. */
    SORTING,
    /** Writing data files. */
    WRITING,
    /** Locating deleted rows in published files and writing delete files. */
    DELETING,
    /** Committing the new version. */
    COMMITTING,
    DONE,
    FAILED,
    CANCELED
}
