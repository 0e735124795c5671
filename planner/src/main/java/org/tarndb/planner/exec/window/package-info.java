/** Window functions and window frames. */
@NullMarked
package org.tarndb.planner.exec.window;

import org.jspecify.annotations.NullMarked;
