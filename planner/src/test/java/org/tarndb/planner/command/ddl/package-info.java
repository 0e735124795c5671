/** Tests of schema changes. */
@NullMarked
package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.NullMarked;
