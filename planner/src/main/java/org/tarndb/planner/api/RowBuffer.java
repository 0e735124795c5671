package org.tarndb.planner.api;

import org.jspecify.annotations.Nullable;

/** A result to which rows can be added. It moves to a temporary file when memory is short. Not thread-safe. */
public interface RowBuffer extends ScrollableRows {
    /** Appends a row of boxed values. Throws OUT_OF_MEMORY, DISK_FULL or IO_ERROR. */
    void add(@Nullable Object[] row);
}
