/** Collection utilities that know nothing about SQL. */
@NullMarked
package org.tarndb.planner.collect;

import org.jspecify.annotations.NullMarked;
