/** Tests of DDL validation. */
@NullMarked
package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.NullMarked;
