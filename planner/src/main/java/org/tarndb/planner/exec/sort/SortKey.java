package org.tarndb.planner.exec.sort;

/**
 * An ORDER BY item.
 *
 * @param column the index of the input column
 */
public record SortKey(int column, boolean descending, boolean nullsFirst) {
    @Override
    public String toString() {
        return "$" + column + (descending ? " DESC" : "") + (nullsFirst ? " NULLS FIRST" : " NULLS LAST");
    }
}
