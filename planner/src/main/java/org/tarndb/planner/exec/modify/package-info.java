/** Row modification and row locking. {@link org.tarndb.planner.exec.modify.TableModify} is the plan for every statement
 * that writes rows. */
@NullMarked
package org.tarndb.planner.exec.modify;

import org.jspecify.annotations.NullMarked;
