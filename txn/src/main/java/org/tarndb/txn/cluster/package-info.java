/** The interfaces between the engine and a replication extension; see docs/internals/replication.md. */
@NullMarked
package org.tarndb.txn.cluster;

import org.jspecify.annotations.NullMarked;
