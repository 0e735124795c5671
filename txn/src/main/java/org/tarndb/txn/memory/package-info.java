/**
 * Memory accounting for write sets, locks, index sorts, queries and the version history, which share one limit. History is
 * evicted first. If that is not enough, only the statement that needs the memory fails.
 */
@NullMarked
package org.tarndb.txn.memory;

import org.jspecify.annotations.NullMarked;
