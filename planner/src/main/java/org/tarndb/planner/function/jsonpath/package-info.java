/** The evaluation of SQL/JSON paths (PostgreSQL manual, section 9.16.2). */
@NullMarked
package org.tarndb.planner.function.jsonpath;

import org.jspecify.annotations.NullMarked;
