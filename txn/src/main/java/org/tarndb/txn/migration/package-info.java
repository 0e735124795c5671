/**
 * Migrations: the locks on their reads, the stages in which they change rows without excluding writers, and the rounds
 * that repair the results. See docs/internals/migrations.md.
 */
@NullMarked
package org.tarndb.txn.migration;

import org.jspecify.annotations.NullMarked;
