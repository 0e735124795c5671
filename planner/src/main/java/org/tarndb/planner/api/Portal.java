package org.tarndb.planner.api;

import org.jspecify.annotations.Nullable;

/** A statement with parameter values, whose rows can be fetched in several steps. Not thread-safe. */
public interface Portal {
    NamedStatement statement();

    /** Returns whether the client asked for a 0-based column in binary format. */
    boolean isBinary(int column);

    /** Advances to the next row. Returns the cursor that is positioned on it, or null if no rows remain. */
    @Nullable
    Rows nextRow();

    /**
     * Returns the command tag after a number of rows were fetched, such as {@code INSERT 0 1}. It is empty for an empty
     * statement.
     */
    String tag(long fetchedRows);
}
