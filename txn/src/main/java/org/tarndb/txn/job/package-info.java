/**
 * Online jobs, which build indexes, add constraints and change tables. They run in the background while the table is
 * being modified. The design is based on Tarantool's RFC "Index Build 4.x" and is described in
 * {@code docs/internals/online-jobs.md}.
 *
 * <ol>
 *   <li>A <em>registration</em> commit adds an empty index. From then on, every commit maintains the index for the rows
 *       up to the <em>build cursor</em>.
 *   <li>Each <em>step</em> indexes a range of rows from an immutable version, catches up with concurrent changes, and
 *       commits the tree together with the advanced cursor. If an earlier prepared transaction rolls back, the step
 *       rolls back too and is retried. Steps are not journaled.
 *   <li>An <em>activation</em> commit makes the index public once the cursor has reached the end.
 * </ol>
 *
 * <p>A job that changes a table builds its checks and its copy as hidden indexes, and ends in a <em>cut-over</em>.
 *
 * <p>A writer is rejected if its unique key is already in the index. The job fails on a duplicate only if both rows
 * are confirmed.
 *
 * <p>{@code Jobs} is the entry point. {@code IndexBuilder} implements single attempts, which tests can call
 * directly, and {@code JobWorker} runs them on a background thread.
 */
@NullMarked
package org.tarndb.txn.job;

import org.jspecify.annotations.NullMarked;
