/** Plan nodes that read tables, indexes, table snapshots, system views, set-returning functions and VALUES lists. */
@NullMarked
package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.NullMarked;
