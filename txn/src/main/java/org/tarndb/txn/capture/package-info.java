/** The capture of committed changes for replication slots. See docs/internals/change-streams.md. */
@NullMarked
package org.tarndb.txn.capture;

import org.jspecify.annotations.NullMarked;
