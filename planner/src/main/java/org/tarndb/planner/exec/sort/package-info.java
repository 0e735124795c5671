/** ORDER BY, OFFSET and LIMIT, and the external sort through which hash tables spill. */
@NullMarked
package org.tarndb.planner.exec.sort;

import org.jspecify.annotations.NullMarked;
