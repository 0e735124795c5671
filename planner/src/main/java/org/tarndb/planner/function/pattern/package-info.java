/** LIKE, SIMILAR TO and regular expressions. Matching takes polynomial time and can be canceled. */
@NullMarked
package org.tarndb.planner.function.pattern;

import org.jspecify.annotations.NullMarked;
