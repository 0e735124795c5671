/** The decision which parts of a plan run in parallel. */
@NullMarked
package org.tarndb.planner.exec.parallel;

import org.jspecify.annotations.NullMarked;
