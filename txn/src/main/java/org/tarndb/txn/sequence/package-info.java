/** The non-transactional counters behind sequences. */
@NullMarked
package org.tarndb.txn.sequence;

import org.jspecify.annotations.NullMarked;
