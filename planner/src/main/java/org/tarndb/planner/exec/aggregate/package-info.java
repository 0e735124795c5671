/** Hash aggregation and the aggregate functions. */
@NullMarked
package org.tarndb.planner.exec.aggregate;

import org.jspecify.annotations.NullMarked;
