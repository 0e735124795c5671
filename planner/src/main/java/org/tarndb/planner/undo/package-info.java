/**
 * The generator of the script that reverses a migration. It merges the versions before and after the migration with
 * the current one. See docs/internals/migrations.md.
 */
@NullMarked
package org.tarndb.planner.undo;

import org.jspecify.annotations.NullMarked;
