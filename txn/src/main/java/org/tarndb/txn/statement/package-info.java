/**
 * The internal state of a running transaction and statement, shared by row operations, foreign key enforcement and DDL.
 * Only {@link org.tarndb.txn.statement.RowEvaluator} and {@link org.tarndb.txn.statement.RowCheck} are for use by other
 * modules.
 */
@NullMarked
package org.tarndb.txn.statement;

import org.jspecify.annotations.NullMarked;
