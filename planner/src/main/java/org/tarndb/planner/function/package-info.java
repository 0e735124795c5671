/**
 * The function registry, the coercion rules, and the built-in functions and operators. Applications add functions by
 * implementing {@link org.tarndb.planner.function.FunctionLibrary}.
 */
@NullMarked
package org.tarndb.planner.function;

import org.jspecify.annotations.NullMarked;
