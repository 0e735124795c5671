/** Hash joins, nested loop joins and correlated joins. */
@NullMarked
package org.tarndb.planner.exec.join;

import org.jspecify.annotations.NullMarked;
