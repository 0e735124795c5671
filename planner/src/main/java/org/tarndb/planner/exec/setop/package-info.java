/** UNION, INTERSECT, EXCEPT, DISTINCT ON and recursive queries. */
@NullMarked
package org.tarndb.planner.exec.setop;

import org.jspecify.annotations.NullMarked;
