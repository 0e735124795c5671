/** Tests of the join operators. */
@NullMarked
package org.tarndb.planner.exec.join;

import org.jspecify.annotations.NullMarked;
