/**
 * The internal state of a running transaction and statement, shared by row operations, foreign key enforcement and DDL.
 */
@NullMarked
package org.tarndb.txn.statement;

import org.jspecify.annotations.NullMarked;
