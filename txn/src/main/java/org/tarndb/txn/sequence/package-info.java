/** The non-transactional counters behind sequences and object IDs. */
@NullMarked
package org.tarndb.txn.sequence;

import org.jspecify.annotations.NullMarked;
