/**
 * Calcite's row expressions as ours, and what of them keys can be searched by.
 */
@NullMarked
package org.tarndb.planner.optimizer.predicate;

import org.jspecify.annotations.NullMarked;
