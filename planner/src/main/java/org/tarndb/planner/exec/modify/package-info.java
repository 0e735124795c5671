/**
 * Execution of INSERT, UPDATE, DELETE and row locking. DML plans read their source one batch at a time, apply store
 * assignment, defaults and NOT NULL checks, and write to a {@link org.tarndb.txn.StatementScope}.
 */
@NullMarked
package org.tarndb.planner.exec.modify;

import org.jspecify.annotations.NullMarked;
