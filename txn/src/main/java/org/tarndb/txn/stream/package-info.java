/** Replication slots, and the decoding of their changes. See docs/internals/change-streams.md. */
@NullMarked
package org.tarndb.txn.stream;

import org.jspecify.annotations.NullMarked;
