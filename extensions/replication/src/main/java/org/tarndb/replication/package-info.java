/** Synchronous replication on Apache Ratis; see docs/internals/replication.md. */
@NullMarked
package org.tarndb.replication;

import org.jspecify.annotations.NullMarked;
