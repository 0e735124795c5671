package org.tarndb.txn.commit;

import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;

/**
 * An additional uniqueness check for an index that is being built. Rows beyond the build cursor have no entries yet, so
 * their keys must be looked up in the prepared commits.
 */
@FunctionalInterface
public interface KeyGuard {
    /** Accepts every key. Used when there are no prepared commits to check. */
    KeyGuard NONE = (table, index, key, rowKey, ownChanges) -> {};

    /**
     * Checks that no prepared row other than {@code rowKey} has the key.
     *
     * @param ownChanges the writer's changes to the table; these rows are ignored
     * @throws org.tarndb.storage.error.TarnException UNIQUE_VIOLATION
     */
    void check(TableDef table, IndexEntries index, byte[] key, byte[] rowKey, SortedStore ownChanges);
}
