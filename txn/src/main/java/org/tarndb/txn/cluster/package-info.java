/** The configuration, status and administration of a cluster; see docs/internals/replication.md. */
@NullMarked
package org.tarndb.txn.cluster;

import org.jspecify.annotations.NullMarked;
