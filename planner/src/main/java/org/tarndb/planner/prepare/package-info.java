/** The preparation of statements, independent of any session: query planners, parameter types and cached plans. */
@NullMarked
package org.tarndb.planner.prepare;

import org.jspecify.annotations.NullMarked;
