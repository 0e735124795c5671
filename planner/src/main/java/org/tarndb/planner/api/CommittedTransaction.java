package org.tarndb.planner.api;

import java.time.Instant;

/**
 * The changes of one transaction to the subscribed tables. They are read on demand, so they can be iterated only
 * once, and only until the listener returns.
 */
public interface CommittedTransaction extends Iterable<RowChange> {
    /** Returns the position after the transaction. Positions increase in commit order. */
    long position();

    Instant commitTime();

    /** Returns whether this is the initial snapshot, which truncates each table and inserts its rows. */
    boolean isSnapshot();
}
