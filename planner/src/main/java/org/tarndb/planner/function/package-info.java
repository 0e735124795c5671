/**
 * The function registry, overload resolution and the coercion rules. Applications add functions by
 * implementing {@link org.tarndb.planner.function.FunctionLibrary}.
 */
@NullMarked
package org.tarndb.planner.function;

import org.jspecify.annotations.NullMarked;
