package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.status.TransactionId;

/** The decoded content of a journal record. */
public sealed interface JournalEntry {
    /**
     * A prepared commit.
     *
     * @param id the transaction, or null for a catalog change by an online build
     * @param awaitsDecision whether the commit takes effect only if a {@link Confirm} follows
     */
    record Commit(@Nullable TransactionId id, boolean awaitsDecision, Changes changes) implements JournalEntry {}

    /** The decision to confirm all synchronous commits up to a CSN that have not been rolled back. */
    record Confirm(long upToCsn) implements JournalEntry {}

    /** The rollback of all commits in an inclusive range of CSNs. The range may contain unused CSNs. */
    record Rollback(long fromCsn, long toCsn) implements JournalEntry {}
}
