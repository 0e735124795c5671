/** Adapters that expose Tarn's types, tables, system views and table snapshots to Calcite. */
@NullMarked
package org.tarndb.planner.calcite.schema;

import org.jspecify.annotations.NullMarked;
