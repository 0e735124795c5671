/** The system views in {@code information_schema}. Their rows are computed when a query reads them. */
@NullMarked
package org.tarndb.planner.system;

import org.jspecify.annotations.NullMarked;
