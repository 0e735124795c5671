/** The state that the transactions of a database share, and that outlives each of them. */
@NullMarked
package org.tarndb.txn.shared;

import org.jspecify.annotations.NullMarked;
