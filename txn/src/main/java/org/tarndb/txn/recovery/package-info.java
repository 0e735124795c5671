/** Crash recovery and checkpoints: the conversions between a confirmed version and files. */
@NullMarked
package org.tarndb.txn.recovery;

import org.jspecify.annotations.NullMarked;
