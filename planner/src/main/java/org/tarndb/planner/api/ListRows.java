package org.tarndb.planner.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** Rows held in memory, with a cursor that can move to any position. */
public final class ListRows implements ScrollableRows {
    private final List<ResultColumn> columns;
    private List<@Nullable Object[]> rows;
    private int index = -1;

    public ListRows(List<ResultColumn> columns, List<@Nullable Object[]> rows) {
        this.columns = columns;
        this.rows = List.copyOf(rows);
    }

    /** Returns a single value as a one-column result whose cursor is already on the row. */
    public static ListRows ofValue(SqlType type, @Nullable Object value) {
        ListRows result = new ListRows(
                List.of(ResultColumn.of("value", type)), List.<@Nullable Object[]>of(new @Nullable Object[] {value}));
        result.next();
        return result;
    }

    @Override
    public long size() {
        return rows.size();
    }

    @Override
    public boolean moveTo(long row) {
        index = (int) Math.max(-1, Math.min(row, rows.size()));
        return index >= 0 && index < rows.size();
    }

    public static ResultColumn text(String label) {
        return ResultColumn.of(label, SqlType.VARCHAR);
    }

    public static ResultColumn number(String label) {
        return ResultColumn.of(label, SqlType.BIGINT);
    }

    @Override
    public List<ResultColumn> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        return moveTo(index + 1L);
    }

    @Override
    public @Nullable Object get(int column) {
        return rows.get(index)[column];
    }

    @Override
    public void close() {
        rows = List.of();
        index = 0;
    }
}
