/**
 * The cost-based optimizer, which chooses physical operators for a tree of relational algebra.
 *
 * <p>Calcite's Volcano planner is not used, because its rule-driven search adds milliseconds per statement and loads
 * hundreds of classes. The join order is fixed beforehand by {@link org.tarndb.planner.optimizer.rewrite.JoinOrder},
 * and each node has only a few implementations, so a memoized recursive search is sufficient. For a costly query,
 * {@link org.tarndb.planner.optimizer.SecondStage} adds the results of Calcite's rules to that search.
 */
@NullMarked
package org.tarndb.planner.optimizer;

import org.jspecify.annotations.NullMarked;
