/** Tests of the scan operators. */
@NullMarked
package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.NullMarked;
