/** Utility statements: transaction control, session settings, maintenance commands and EXPLAIN. */
@NullMarked
package org.tarndb.planner.command;

import org.jspecify.annotations.NullMarked;
