/** Backups, the journal archive, restores and salvage; see docs/internals/backup.md. */
@NullMarked
package org.tarndb.txn.backup;

import org.jspecify.annotations.NullMarked;
