/**
 * Built-in scalar functions and the rules for comparing values. Implementations process one row at a time and are
 * stateless. Session state is passed to them in an {@code EvaluationContext}.
 */
@NullMarked
package org.tarndb.planner.function;

import org.jspecify.annotations.NullMarked;
