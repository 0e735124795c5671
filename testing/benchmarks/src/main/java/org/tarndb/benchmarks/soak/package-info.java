/**
 * The soak test, which checks that a long run with kills loses no data and leaks no resources. A supervisor runs a
 * worker JVM on a directory database with synced commits. The test also fails if the worker hangs, or gets an error
 * other than a transaction conflict.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each of four writers moves money between two accounts in a partitioned table, inserts a
 *       payment, and deletes the oldest payment. A PL/pgSQL trigger maintains sums in a memory table. The mix includes
 *       three isolation levels, foreign keys, large values, rollbacks, savepoints, and queries with new literals.
 *       Writers reconnect after 100 commits. Latency counts from the scheduled start, and includes retries.
 *   <li><b>Maintenance.</b> In each cycle, the worker drops and rebuilds a plain, a unique, an inverted and two vector
 *       indexes, three columns, a check and a foreign key. It backfills one column and changes the type of another
 *       twice. It also creates, checks and restores an incremental backup, publishes all tables to Iceberg, and expires
 *       old versions. It overwrites one column and drops another by mistake, undoes that, and checks their values. The
 *       journal is archived continuously, and restore points expire after five minutes.
 *   <li><b>Change stream.</b> A subscription in the worker copies the balances, and compares them with the streamed
 *       commit counts after each transaction. Each life starts with a new snapshot.
 *   <li><b>Kills.</b> The supervisor sends SIGKILL at seeded times, each aimed at a different maintenance step. A
 *       restart hides leaks in the process, so one <i>life</i> of the worker takes half of the run.
 *   <li><b>Verification.</b> The number of commits of each writer determines all rows, so the supervisor computes them
 *       without Tarn. After each kill, it compares every row with a recovered copy of the database, a restored backup
 *       and the table snapshots, and runs {@code CHECK TABLE} and {@code CHECK BACKUPS}. The database must contain all
 *       acknowledged commits, and a backup or table snapshot those that were acknowledged before it began. One more
 *       commit per writer may be in doubt.
 *   <li><b>Growth.</b> The worker takes a sample after each cycle, so the samples omit peaks during a rewrite or a
 *       restore. {@code Timeline.Metric} has the limits.
 * </ul>
 *
 * <p>To search for a leak, use {@code --kills 1 --cycle 0 --rows 2000}, and compare the worker's heap histograms from
 * {@code jcmd PID GC.class_histogram}.
 */
@NullMarked
package org.tarndb.benchmarks.soak;

import org.jspecify.annotations.NullMarked;
