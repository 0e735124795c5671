package org.tarndb.txn.activity;

/** An activity counter. Those up to {@link #ROWS_DELETED} also exist for each table and index. */
public enum Counter {
    SEQUENTIAL_SCANS,
    SEQUENTIAL_ROWS,
    INDEX_SCANS,
    /** The index entries that scans have read without fetching a row. */
    INDEX_ONLY_ENTRIES,
    /** The table rows that index scans have fetched. */
    INDEX_ROWS,
    ROWS_INSERTED,
    ROWS_UPDATED,
    ROWS_DELETED,

    COMMITS,
    ROLLBACKS,
    SESSIONS,
    SESSIONS_ABANDONED,
    SESSIONS_FATAL,
    SESSIONS_KILLED,
    SESSION_MICROS,
    ACTIVE_MICROS,
    IDLE_IN_TRANSACTION_MICROS;

    static final int PER_RELATION = ROWS_DELETED.ordinal() + 1;
}
