/** Tests of the window operators. */
@NullMarked
package org.tarndb.planner.exec.window;

import org.jspecify.annotations.NullMarked;
