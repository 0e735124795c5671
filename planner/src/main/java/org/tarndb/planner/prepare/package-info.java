/** The preparation of statements, independent of any session: choosing a planner, typing parameters and caching plans. */
@NullMarked
package org.tarndb.planner.prepare;

import org.jspecify.annotations.NullMarked;
