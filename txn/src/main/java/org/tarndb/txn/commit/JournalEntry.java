package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.txn.status.TransactionId;

/**
 * The decoded content of a journal record.
 *
 * @param id the transaction, or null for a commit by an online build or a sequence
 */
public record JournalEntry(@Nullable TransactionId id, Changes changes) {}
