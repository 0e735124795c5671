/** Name resolution and the expression binder, which all statements share. Nothing here uses Calcite. */
@NullMarked
package org.tarndb.planner.analyzer;

import org.jspecify.annotations.NullMarked;
