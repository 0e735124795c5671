package org.tarndb.txn.anomaly;

/** A transaction's outcome as reported to its client. */
public enum Outcome {
    COMMITTED,
    ROLLED_BACK,
    /** The checker infers the outcome from the final lists. */
    UNKNOWN
}
