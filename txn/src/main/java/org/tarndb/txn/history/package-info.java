/**
 * The version history for time travel. Versions are immutable, so retaining one costs only the tree nodes that it does
 * not share with its successor.
 */
@NullMarked
package org.tarndb.txn.history;

import org.jspecify.annotations.NullMarked;
