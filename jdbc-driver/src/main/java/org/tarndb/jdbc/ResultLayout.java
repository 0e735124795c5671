package org.tarndb.jdbc;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.ArrayValue;
import org.tarndb.jdbc.convert.ColumnReader;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The column readers and label index of a result. A statement reuses them across executions while its columns stay the
 * same. Not thread-safe.
 */
final class ResultLayout {
    private final List<ResultColumn> columns;
    private final ColumnReader[] readers;
    private @Nullable Map<String, Integer> indexByLabel;

    private ResultLayout(TarnConnection connection, List<ResultColumn> columns) {
        this.columns = columns;
        this.readers = new ColumnReader[columns.size()];
        ArrayValue.Owner owner = connection.valueOwner();
        for (int i = 0; i < readers.length; i++) {
            readers[i] = ColumnReader.of(columns.get(i).type(), owner);
        }
    }

    /** Returns {@code cached} if it was created for the same column list, or else a new instance. */
    static ResultLayout of(TarnConnection connection, List<ResultColumn> columns, @Nullable ResultLayout cached) {
        return cached != null && cached.columns == columns ? cached : new ResultLayout(connection, columns);
    }

    List<ResultColumn> columns() {
        return columns;
    }

    ColumnReader[] readers() {
        return readers;
    }

    /**
     * Returns the 1-based index of the first column with a label, preferring a case-sensitive match.
     *
     * @throws SQLException if no column has the label
     */
    int find(@Nullable String label) throws SQLException {
        Map<String, Integer> cached = indexByLabel;
        if (cached == null) {
            cached = index();
            indexByLabel = cached;
        }
        Integer found = cached.get(label);
        return found != null ? found : findIgnoringCase(cached, label);
    }

    private Map<String, Integer> index() {
        Map<String, Integer> index = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            index.putIfAbsent(columns.get(i).label(), i + 1);
        }
        return index;
    }

    private int findIgnoringCase(Map<String, Integer> cached, @Nullable String label) throws SQLException {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).label().equalsIgnoreCase(label)) {
                cached.put(String.valueOf(label), i + 1);
                return i + 1;
            }
        }
        String labels =
                String.join(", ", columns.stream().map(ResultColumn::label).toList());
        throw SqlErrors.of(
                new TarnException(ErrorCode.UNDEFINED_COLUMN, "column \"" + label + "\" does not exist in the result")
                        .withHint("Available columns: " + labels + "."));
    }
}
