package org.tarndb.txn.sequence;

/** The way in which a statement uses a sequence. */
public enum SequenceAccess {
    /** Reads the position or {@code currval}. */
    READ,
    /** Calls {@code nextval}. */
    DRAW,
    /** Calls {@code setval}. */
    SET
}
