/** The order in which triggers fire, and the queues of their events. The SQL layer runs the functions. */
@NullMarked
package org.tarndb.txn.trigger;

import org.jspecify.annotations.NullMarked;
