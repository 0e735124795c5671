/**
 * A session's part of online migrations: the choice and the planning of stages, and the log from which a migration is
 * replayed if it cannot stay online. See docs/internals/migrations.md.
 */
@NullMarked
package org.tarndb.planner.migration;

import org.jspecify.annotations.NullMarked;
