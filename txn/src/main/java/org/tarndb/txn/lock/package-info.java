/**
 * Locks on tables, rows, unique keys and catalog names, with deadlock detection.
 *
 * <p>A transaction holds its locks until it prepares or rolls back. Rolling back to a savepoint or restarting a
 * statement keeps them. Plain reads take no locks. Requests for a key are served in arrival order, except that upgrades
 * go first.
 *
 * <p>A request waits for incompatible holders and for earlier incompatible requests. These are the edges of the
 * wait-for graph, which is searched whenever a wait begins. The owner that closes a cycle is the victim.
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
