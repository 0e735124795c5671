/** Table statistics, selectivity and cardinality estimation. */
@NullMarked
package org.tarndb.planner.optimizer.statistics;

import org.jspecify.annotations.NullMarked;
