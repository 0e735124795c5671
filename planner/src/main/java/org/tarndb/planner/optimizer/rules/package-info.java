/**
 * The rewrites of the optimizer's second stage, most of them by Calcite's rules. Only costly queries load this package.
 *
 * <p>{@link org.tarndb.planner.optimizer.rules.RuleGuards} decides what a rule may see, and {@link
 * org.tarndb.planner.optimizer.rules.RuleRunner} hides everything else from it.
 */
@NullMarked
package org.tarndb.planner.optimizer.rules;

import org.jspecify.annotations.NullMarked;
