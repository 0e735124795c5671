/**
 * Locks on tables, rows, unique keys and catalog names, with deadlock detection.
 *
 * <p>A transaction holds its locks until it prepares, or rolls back to a point before it acquired them. Plain reads
 * take no locks. Requests for a key are served in arrival order, except that upgrades go first and that a request for a
 * row or a table yields to later ones while it waits for an old transaction.
 *
 * <p>A request waits for incompatible holders and for earlier incompatible requests. These are the edges of the
 * wait-for graph, which is searched whenever a wait begins. The owner that closes a cycle is the victim. A wait for a
 * request that can yield is not an edge, because it ends when the holders have become old.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>L1: The holders of a key are mutually compatible.
 *   <li>L2: Every waiting request has a blocker.
 *   <li>L3: The wait-for graph is acyclic.
 *   <li>L4: The table is empty when no locks are held.
 * </ul>
 */
@NullMarked
package org.tarndb.txn.lock;

import org.jspecify.annotations.NullMarked;
