/**
 * Isolation tests that run concurrent transactions through JDBC while indexes are built and checkpoints are written,
 * and then check what the clients observed.
 *
 * <p>These tests use real threads, so a failure cannot be replayed from a seed; it prints the history instead. The
 * deterministic equivalents are in the {@code txn} module.
 */
@NullMarked
package org.tarndb.jdbc.history;

import org.jspecify.annotations.NullMarked;
