package org.tarndb.cli.shell.output;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a result that pass a filter. */
public final class ResultRows {
    /** A condition on the current row of a result set. */
    @FunctionalInterface
    public interface Filter {
        boolean accepts(ResultSet row) throws SQLException;
    }

    private final ResultSet result;
    private final Filter filter;
    private final List<String> labels = new ArrayList<>();
    private final List<Boolean> numeric = new ArrayList<>();
    private long count;

    public ResultRows(ResultSet result, Filter filter) throws SQLException {
        this.result = result;
        this.filter = filter;
        ResultSetMetaData columns = result.getMetaData();
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            labels.add(columns.getColumnLabel(column));
            numeric.add(isNumericType(columns.getColumnType(column)));
        }
    }

    static boolean isNumericType(int jdbcType) {
        return switch (jdbcType) {
            case Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.DECIMAL, Types.REAL, Types.DOUBLE ->
                true;
            default -> false;
        };
    }

    List<String> labels() {
        return labels;
    }

    /** Returns whether a zero-based column holds numbers. */
    boolean isNumeric(int column) {
        return numeric.get(column);
    }

    boolean next() throws SQLException {
        while (result.next()) {
            if (filter.accepts(result)) {
                count++;
                return true;
            }
        }
        return false;
    }

    /** Returns the text of a zero-based column in the current row. */
    @Nullable
    String text(int column) throws SQLException {
        return result.getString(column + 1);
    }

    ResultSet current() {
        return result;
    }

    /** Returns the number of rows read so far. */
    long count() {
        return count;
    }
}
