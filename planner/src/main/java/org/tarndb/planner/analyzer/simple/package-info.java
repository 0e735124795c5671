/**
 * The fast path for key lookups, simple scans, {@code INSERT ... VALUES}, and UPDATE or DELETE by key. These statements
 * are planned without loading Calcite. Their results, types and errors must match those of the Calcite planner.
 */
@NullMarked
package org.tarndb.planner.analyzer.simple;

import org.jspecify.annotations.NullMarked;
