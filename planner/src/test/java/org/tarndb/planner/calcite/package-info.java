/** Tests of query validation, plan selection and query results. */
@NullMarked
package org.tarndb.planner.calcite;

import org.jspecify.annotations.NullMarked;
