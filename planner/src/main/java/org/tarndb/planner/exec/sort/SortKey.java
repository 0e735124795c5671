package org.tarndb.planner.exec.sort;

import java.util.List;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;

/**
 * An ORDER BY item.
 *
 * @param column the index of the input column
 */
public record SortKey(int column, boolean descending, boolean nullsFirst) {

    public static List<String> describe(List<SortKey> keys, ColumnNames names) {
        return Lists.map(keys, key -> key.describe(names));
    }

    private String describe(ColumnNames names) {
        return names.column(column) + (descending ? " DESC" : "") + (nullsFirst ? " NULLS FIRST" : " NULLS LAST");
    }

    /** Returns keys that bring rows with equal values in the columns together. */
    public static List<SortKey> grouping(List<Integer> columns) {
        return columns.stream().map(column -> new SortKey(column, false, true)).toList();
    }
}
