/** Logical rewrites: filter pushdown, join ordering, column pruning and decorrelation. */
@NullMarked
package org.tarndb.planner.optimizer.rewrite;

import org.jspecify.annotations.NullMarked;
