/**
 * Runs: immutable files that store the entries of one tree in key order, similar to SSTables. A run is written
 * sequentially and read through a block index, and every byte is checksummed. Keys and values are opaque.
 */
@NullMarked
package org.tarndb.storage.run;

import org.jspecify.annotations.NullMarked;
