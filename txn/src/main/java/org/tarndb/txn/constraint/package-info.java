/**
 * Foreign key enforcement: checks and referential actions.
 *
 * <p>Validated foreign keys hold in every version, without any row check under the commit latch. A transaction that
 * adds a reference locks the referenced row FOR KEY SHARE, and one that removes the key holds the conflicting KEY WRITE
 * lock. Both hold the lock from before the check until they have prepared, so the later transaction sees the earlier
 * one's changes in the tip. If those changes roll back, it is aborted. Checks read the tip rather than the read
 * snapshot, so they work at every isolation level.
 *
 * <p>Deferred checks are derived from the write set at commit, so rolling back to a savepoint needs no bookkeeping.
 * Only a NOT VALID key lists its checks, in the transaction's changes. Recovery does not repeat the checks.
 */
@NullMarked
package org.tarndb.txn.constraint;

import org.jspecify.annotations.NullMarked;
