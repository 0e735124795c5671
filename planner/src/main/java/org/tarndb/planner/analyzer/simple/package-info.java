/** The fast path, which plans key lookups and simple scans without loading Calcite. */
@NullMarked
package org.tarndb.planner.analyzer.simple;

import org.jspecify.annotations.NullMarked;
