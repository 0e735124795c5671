/**
 * The database as a replicated state machine. An extension supplies a {@link org.tarndb.txn.replica.ReplicatedLog},
 * which drives a {@link org.tarndb.txn.replica.Replica}. See docs/internals/replication.md.
 */
@NullMarked
package org.tarndb.txn.replica;

import org.jspecify.annotations.NullMarked;
