/**
 * An external merge sort. Entries are packed into slabs, spilled as sorted runs when the memory budget is reached, and
 * merged at the end. No object is allocated per entry, which keeps garbage collection pauses short for concurrent
 * writers.
 *
 * <p>Spill files are never forced and are deleted when the sort ends. Files left by a crash are deleted at startup or,
 * for in-memory databases, by the next process that spills.
 */
@NullMarked
package org.tarndb.storage.sort;

import org.jspecify.annotations.NullMarked;
