/** Adapters that carry Tarn's types, tables, expressions and operators through Calcite's relational algebra. */
@NullMarked
package org.tarndb.planner.algebra;

import org.jspecify.annotations.NullMarked;
