/** UNION, INTERSECT, EXCEPT and recursive queries. */
@NullMarked
package org.tarndb.planner.exec.setop;

import org.jspecify.annotations.NullMarked;
