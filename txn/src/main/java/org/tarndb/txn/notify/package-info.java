/** The queue behind LISTEN and NOTIFY. */
@NullMarked
package org.tarndb.txn.notify;

import org.jspecify.annotations.NullMarked;
