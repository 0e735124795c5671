/**
 * The vectorized executor. A plan is an immutable tree that holds no transaction, session or parameter values, so
 * sessions can share it. Opening a plan creates a tree of operators, each of which pulls batches from its inputs.
 *
 * <p>This package has the core interfaces and shared data structures. Most plan nodes are in the subpackages.
 */
@NullMarked
package org.tarndb.planner.exec;

import org.jspecify.annotations.NullMarked;
