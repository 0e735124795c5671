package org.tarndb.txn.view;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.TransactionSnapshot;

/**
 * The immutable state that a statement reads: a database version merged with the transaction's own changes. Thread-safe
 * unless it {@linkplain #tracksReads tracks reads}.
 */
public interface ReadView {
    /** Returns the CSN of the underlying version. */
    long csn();

    /** Returns the transactions that had ended in the underlying version, or null if they are unknown. */
    default @Nullable TransactionSnapshot transactions() {
        return null;
    }

    /** Returns the catalog, including the transaction's changes. An unchanged catalog keeps its identity. */
    Catalog catalog();

    /**
     * Returns whether reads are recorded for serializable validation. If so, reading ahead can cause unnecessary
     * conflicts, and the view is not thread-safe.
     */
    default boolean tracksReads() {
        return false;
    }

    /** Returns the view of a table from {@link #catalog()}. */
    TableView table(TableDef table);

    /**
     * Returns a view for estimates. Unlike {@link #table}, it records no reads, and accepts a table whose cut-over is
     * still deferred.
     */
    default TableView statistics(TableDef table) {
        return table(table);
    }

    /** Returns the number of rows according to the {@link #statistics}. */
    default long estimateRows(TableDef table) {
        return statistics(table).estimate(KeyRange.all());
    }
}
