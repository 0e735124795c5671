/** Access path analysis: extraction of key bounds and index matching. Nothing here uses Calcite. */
@NullMarked
package org.tarndb.planner.optimizer.predicate;

import org.jspecify.annotations.NullMarked;
