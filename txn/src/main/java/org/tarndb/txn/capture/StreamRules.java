package org.tarndb.txn.capture;

/**
 * The rules by which a commit has recorded its operations, and by which the change log follows from its record. Every
 * node and release must derive the same log from a record, so the record states its rules.
 */
public enum StreamRules {
    /** The rules without vacated names, in which a transient row is only one whose key is not committed. */
    ORIGINAL,
    /** The rules of new commits. */
    REVISED
}
