/** The compiler and interpreter of PL/pgSQL. */
@NullMarked
package org.tarndb.planner.command.plpgsql;

import org.jspecify.annotations.NullMarked;
