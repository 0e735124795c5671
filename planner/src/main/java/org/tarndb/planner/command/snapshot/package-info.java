/**
 * Statements that manage table snapshots, tags and publications. This package validates their arguments and delegates
 * the work to the snapshot provider.
 */
@NullMarked
package org.tarndb.planner.command.snapshot;

import org.jspecify.annotations.NullMarked;
