package org.tarndb.txn.isolation;

/** The isolation levels of ISO/IEC 9075-2, subclause 4.41.4, from weakest to strongest. */
public enum IsolationLevel {
    /** Each statement reads the newest confirmed version. */
    READ_COMMITTED,
    /** Snapshot isolation: all statements read the version that was confirmed at the first statement. */
    REPEATABLE_READ,
    /** Snapshot isolation with validation of the read set at commit. */
    SERIALIZABLE
}
