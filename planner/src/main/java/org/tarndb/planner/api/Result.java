package org.tarndb.planner.api;

import org.jspecify.annotations.Nullable;

/**
 * The result of executing a statement.
 *
 * @param rows the rows of a query, which the caller must close; null for other statements
 * @param updateCount the number of rows changed by DML, 0 for a command, or -1 for a query
 */
public record Result(@Nullable Rows rows, long updateCount) {
    private static final Result ZERO_COUNT = new Result(null, 0);

    public static Result ofRows(Rows rows) {
        return new Result(rows, -1);
    }

    public static Result ofCount(long updateCount) {
        return updateCount == 0 ? ZERO_COUNT : new Result(null, updateCount);
    }
}
