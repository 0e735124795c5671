/** Executor tests and their shared fixtures. */
@NullMarked
package org.tarndb.planner.exec;

import org.jspecify.annotations.NullMarked;
