/** The built-in functions, operators and aggregates, and the registry that resolves calls to them. */
@NullMarked
package org.tarndb.planner.function.builtin;

import org.jspecify.annotations.NullMarked;
