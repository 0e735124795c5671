/**
 * Isolation levels and the read validation that implements SERIALIZABLE. The method is backward validation from H. T.
 * Kung and J. T. Robinson, "On Optimistic Methods for Concurrency Control", ACM TODS 6(2), 1981.
 *
 * <p>A transaction reads a snapshot. At prepare, every key and range that it read, including absent rows, must be
 * unchanged in the tip. It would therefore have behaved identically had it run entirely at that point, so CSN order is
 * a serial order. A transaction without changes serializes at its snapshot and needs no validation.
 *
 * <p>Validation compares two versions with {@link org.tarndb.storage.store.SortedStore#changesSince}, so it
 * needs no log of other transactions. Most of it runs outside the commit latch.
 *
 * <p>Read sets are bounded by widening ranges. This can cause false conflicts but never hides a real one.
 */
@NullMarked
package org.tarndb.txn.isolation;

import org.jspecify.annotations.NullMarked;
