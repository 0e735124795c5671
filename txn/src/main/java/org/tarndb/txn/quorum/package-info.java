/** The interface through which replicas acknowledge synchronous commits, and helpers for implementing it. */
@NullMarked
package org.tarndb.txn.quorum;

import org.jspecify.annotations.NullMarked;
