/**
 * The commit pipeline, which prepares, confirms and rolls back commits.
 *
 * <p>A transaction is <em>prepared</em> under the commit latch: its changes are applied to the <em>tip</em> (the newest
 * prepared version), it receives the next commit sequence number (CSN), it joins the <em>limbo</em> (the queue of
 * unconfirmed commits), and its record is appended to the journal. Commits are <em>confirmed</em> in CSN order once
 * their records are durable, which in a cluster means durable on a majority. A local change, such as an index build
 * step, waits only for earlier commits.
 *
 * <p>If the journal fails or the leader steps down, the affected commit and all later ones are rolled back, newest
 * first, and the previous tip is restored.
 *
 * <p>No thread may block or perform I/O while holding the commit latch. The invariants I1 to I8 are defined in
 * docs/internals/transactions.md.
 */
@NullMarked
package org.tarndb.txn.commit;

import org.jspecify.annotations.NullMarked;
