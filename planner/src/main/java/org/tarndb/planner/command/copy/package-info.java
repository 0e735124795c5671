/** The COPY statement, with PostgreSQL's text, CSV and binary formats. */
@NullMarked
package org.tarndb.planner.command.copy;

import org.jspecify.annotations.NullMarked;
