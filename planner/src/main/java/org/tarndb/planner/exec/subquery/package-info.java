/** Subplans for subquery expressions and materialized common table expressions. */
@NullMarked
package org.tarndb.planner.exec.subquery;

import org.jspecify.annotations.NullMarked;
