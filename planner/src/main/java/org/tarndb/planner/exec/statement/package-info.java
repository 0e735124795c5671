/**
 * The interfaces of executable statements and their execution context. Plans are immutable and shared between sessions,
 * so they must not capture a transaction, a session or a parameter value.
 */
@NullMarked
package org.tarndb.planner.exec.statement;

import org.jspecify.annotations.NullMarked;
