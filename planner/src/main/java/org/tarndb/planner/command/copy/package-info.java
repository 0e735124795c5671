/** The COPY statement, with PostgreSQL's text and CSV formats. */
@NullMarked
package org.tarndb.planner.command.copy;

import org.jspecify.annotations.NullMarked;
