/**
 * The bridge to Apache Calcite. It translates Tarn's syntax tree to Calcite's, validates it, converts it to relational
 * algebra and runs the optimizer. {@link org.tarndb.planner.calcite.QueryPlanner} is the entry point, and no Calcite
 * class is loaded until it is first used.
 */
@NullMarked
package org.tarndb.planner.calcite;

import org.jspecify.annotations.NullMarked;
