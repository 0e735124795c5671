package org.tarndb.planner.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change to a subscribed table. A row maps the column names, in their order, to the values that {@code
 * ResultSet.getObject} would return.
 *
 * @param columns the names of the table's columns
 * @param before the old row of an update or deletion, whose values keep their old types, and otherwise an empty map
 * @param after the new row of an insertion or update, and otherwise an empty map
 * @param previousNames for a definition, the previous name of each column that is not new, and otherwise an empty map
 */
public record RowChange(
        Kind kind,
        String schema,
        String table,
        List<String> columns,
        Map<String, @Nullable Object> before,
        Map<String, @Nullable Object> after,
        Map<String, String> previousNames) {
    /** The kinds of changes. An update may change the primary key. */
    public enum Kind {
        INSERT,
        UPDATE,
        DELETE,
        /** The table is empty or has lost its name, apart from the insertions that follow. */
        TRUNCATE,
        /** The table has other columns. A new one is NULL in the rows for which no update follows. */
        DEFINITION
    }
}
