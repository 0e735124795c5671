/** Tests of the aggregate operators. */
@NullMarked
package org.tarndb.planner.exec.aggregate;

import org.jspecify.annotations.NullMarked;
