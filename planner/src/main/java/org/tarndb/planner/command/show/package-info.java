/** Statements that describe the catalog, and the DDL generator behind {@code SHOW CREATE} and {@code tarn dump}. */
@NullMarked
package org.tarndb.planner.command.show;

import org.jspecify.annotations.NullMarked;
