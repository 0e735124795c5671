package org.tarndb.parser.ast;

/** The DURABILITY mode, which determines when a commit is forced to disk. */
public enum TransactionDurability {
    SYNC,
    INTERVAL,
    OFF
}
