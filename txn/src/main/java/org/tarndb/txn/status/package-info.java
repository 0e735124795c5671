/** Transaction IDs and a bounded, durable record of outcomes, so that a client can look up an uncertain commit. */
@NullMarked
package org.tarndb.txn.status;

import org.jspecify.annotations.NullMarked;
