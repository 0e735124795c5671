package org.tarndb.planner.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of executing a statement.
 *
 * @param rows the rows of a query, which the caller must close; null for other statements
 * @param updateCount the number of rows changed by DML, 0 for a command, or -1 for a query
 * @param following the results of the second and later statements of a script, whose rows must also be closed
 * @param tag the command tag if it is not the usual one for the statement, or null
 */
public record Result(
        @Nullable Rows rows,
        long updateCount,
        List<Result> following,
        @Nullable String tag) {
    private static final Result ZERO_COUNT = new Result(null, 0, List.of());
    private static final Result ONE_COUNT = new Result(null, 1, List.of());

    public Result(@Nullable Rows rows, long updateCount, List<Result> following) {
        this(rows, updateCount, following, null);
    }

    public static Result ofTag(String tag) {
        return new Result(null, 0, List.of(), tag);
    }

    public static Result ofRows(Rows rows) {
        return new Result(rows, -1, List.of());
    }

    public static Result ofCount(long updateCount) {
        return updateCount == 0 ? ZERO_COUNT : updateCount == 1 ? ONE_COUNT : new Result(null, updateCount, List.of());
    }

    /** Closes the rows, if there are any, without affecting the following results. */
    public void discard() {
        if (rows != null) {
            rows.close();
        }
    }
}
