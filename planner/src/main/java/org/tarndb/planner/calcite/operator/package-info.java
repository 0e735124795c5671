/**
 * Declarations of Tarn's operators and functions for Calcite's validator. A function that is not declared here is
 * reported as undefined.
 */
@NullMarked
package org.tarndb.planner.calcite.operator;

import org.jspecify.annotations.NullMarked;
