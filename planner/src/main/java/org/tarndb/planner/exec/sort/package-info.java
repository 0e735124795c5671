/** ORDER BY, OFFSET and LIMIT. */
@NullMarked
package org.tarndb.planner.exec.sort;

import org.jspecify.annotations.NullMarked;
