/**
 * Typed scalar expressions and their vectorized evaluators. Compiled expressions are immutable and thread-safe.
 * Per-execution state is passed in an {@link org.tarndb.planner.function.EvaluationContext}.
 *
 * <p>AND, OR, CASE and COALESCE evaluate an operand only for the rows that need it, so a guarded operand cannot raise
 * an error. This also holds for constant operands.
 */
@NullMarked
package org.tarndb.planner.expr;

import org.jspecify.annotations.NullMarked;
