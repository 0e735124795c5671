package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ORDER BY item.
 *
 * @param column the index of the input column
 */
public record SortKey(int column, boolean descending, boolean nullsFirst) {
    // Written out, because the generated methods are slow to link and to interpret.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SortKey that
                && column == that.column
                && descending == that.descending
                && nullsFirst == that.nullsFirst;
    }

    @Override
    public int hashCode() {
        return column;
    }

    @Override
    public String toString() {
        return "$" + column + (descending ? " DESC" : "") + (nullsFirst ? " NULLS FIRST" : " NULLS LAST");
    }

    /** Returns keys that bring rows with equal values in the columns together. */
    public static List<SortKey> grouping(List<Integer> columns) {
        return columns.stream().map(column -> new SortKey(column, false, true)).toList();
    }
}
