/** Tests of query validation, plan selection and query results. */
@NullMarked
package org.tarndb.planner.analyzer.query;

import org.jspecify.annotations.NullMarked;
