/** Architecture tests for the planner module. */
@NullMarked
package org.tarndb.planner;

import org.jspecify.annotations.NullMarked;
