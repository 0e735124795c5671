/** The query analyzer, which builds Calcite's relational algebra from the syntax tree and runs the optimizer. */
@NullMarked
package org.tarndb.planner.analyzer.query;

import org.jspecify.annotations.NullMarked;
