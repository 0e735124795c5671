/**
 * Name and type resolution on the syntax tree, without Calcite. The binder covers literals, parameters, the columns of
 * one table and basic operators. It must produce the same results as the Calcite planner, which handles everything
 * else.
 */
@NullMarked
package org.tarndb.planner.analyzer;

import org.jspecify.annotations.NullMarked;
