package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;

/** A collector for a result that must be complete before the client reads it. Its size is limited like a query's. */
public final class ResultBuffer {
    private static final int ROW_BYTES = 24;
    private static final int REFERENCE_BYTES = 8;

    private final List<ResultColumn> columns;
    private final List<@Nullable Object[]> rows = new ArrayList<>();
    private final MemoryBudget memory;

    public ResultBuffer(List<ResultColumn> columns, MemoryBudget memory) {
        this.columns = columns;
        this.memory = memory;
    }

    /** Adds a row without copying it. Throws OUT_OF_MEMORY. */
    public void add(@Nullable Object[] row) {
        long bytes = ROW_BYTES;
        for (int i = 0; i < row.length; i++) {
            bytes += REFERENCE_BYTES + HeapSize.of(columns.get(i).type(), row[i]);
        }
        memory.reserve(bytes, "The result");
        rows.add(row);
    }

    public Result toResult() {
        return Result.ofRows(new ListRows(columns, rows));
    }
}
