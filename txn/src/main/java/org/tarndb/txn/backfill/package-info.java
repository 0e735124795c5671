/**
 * The stages in which a migration changes rows without excluding writers, and the rounds that repair their results. See
 * docs/internals/backfills.md.
 */
@NullMarked
package org.tarndb.txn.backfill;

import org.jspecify.annotations.NullMarked;
