package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.storage.type.SqlType;

/** A buffer for a result that must be complete before the client reads it. Its size counts against a memory budget. */
public final class ResultBuffer {

    private final List<ResultColumn> columns;
    private final List<SqlType> types;
    private final List<@Nullable Object[]> rows = new ArrayList<>();
    private final MemoryBudget memory;

    public ResultBuffer(List<ResultColumn> columns, MemoryBudget memory) {
        this.columns = columns;
        this.types = columns.stream().map(ResultColumn::type).toList();
        this.memory = memory;
    }

    /** Adds a row without copying it. Throws OUT_OF_MEMORY. */
    public void add(@Nullable Object[] row) {
        memory.reserve(HeapSize.ofRow(types, row), "The result");
        rows.add(row);
    }

    public Result toResult() {
        return Result.ofRows(new ListRows(columns, rows));
    }
}
