/** Tests of statements that are planned without Calcite. */
@NullMarked
package org.tarndb.planner.analyzer.simple;

import org.jspecify.annotations.NullMarked;
