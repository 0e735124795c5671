/**
 * The columnar format that operators exchange. A batch holds about a thousand rows, with one array of values and
 * optional null flags per column.
 */
@NullMarked
package org.tarndb.planner.vector;

import org.jspecify.annotations.NullMarked;
