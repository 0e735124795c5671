package org.tarndb.txn.recovery;

import java.util.function.Predicate;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;

/** The trigger for the dumps and compactions of a running database. Thread-safe. */
public interface MaintenanceScheduler extends AutoCloseable {
    /** The size to report for a commit whose effect on the stores is unknown, such as DDL on a table with runs. */
    long UNKNOWN_BYTES = Integer.MAX_VALUE;

    /** Starts any work that is due after a commit with the estimated heap size. Usually very cheap. */
    void afterCommit(long bytes);

    /** Deletes the runs that a rolled-back transaction has left, unless a background thread does so. */
    default void afterRollback() {}

    /** Writes all confirmed changes of LSM tables to runs, and waits for that. */
    void dump();

    /** Merges all layers of the selected tables and their indexes, and waits for that. */
    void compact(Predicate<TableDef> tables, Cancellation cancellation);

    /** Ends all work and closes the runs. */
    @Override
    void close();
}
