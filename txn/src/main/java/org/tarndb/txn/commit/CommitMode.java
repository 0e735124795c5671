package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.journal.Durability;

/**
 * The guarantees that a transaction requests for its commit.
 *
 * @param durability when the journal record counts as durable
 * @param synchronous whether to wait for the quorum, or null to follow the table and database options
 */
public record CommitMode(Durability durability, @Nullable Boolean synchronous) {
    /** Follows the table and database options. */
    public static final CommitMode DEFAULT = new CommitMode(Durability.DEFAULT, null);

    public CommitMode withDurability(Durability changed) {
        return new CommitMode(changed, synchronous);
    }

    public CommitMode withSynchronous(@Nullable Boolean changed) {
        return new CommitMode(durability, changed);
    }
}
