/** Wrappers that carry Tarn's expressions, aggregates and operators through Calcite's algebra. */
@NullMarked
package org.tarndb.planner.calcite.operator;

import org.jspecify.annotations.NullMarked;
