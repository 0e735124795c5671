package org.tarndb.planner.exec.window;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.storage.type.SqlType;

/**
 * The rows of a partition that a window function counts, numbered from 0: those with a non-NULL argument under IGNORE
 * NULLS, and otherwise all rows.
 */
final class CountedRows implements AutoCloseable {
    /** The number of read positions: both ends of the frame, both ends of the excluded rows, and the current row. */
    private static final int READERS = 5;

    private final WindowCall call;
    private final WindowPartition partition;
    private final ExecutionContext context;
    private final RowSpool countsBefore;
    private final RowSpool rows;

    CountedRows(WindowCall call, WindowPartition partition, ExecutionContext context) {
        this.call = call;
        this.partition = partition;
        this.context = context;
        this.countsBefore = new RowSpool(List.of(SqlType.BIGINT), context.memory(), READERS);
        this.rows = new RowSpool(List.of(SqlType.BIGINT), context.memory(), READERS);
    }

    /** Numbers the rows of a new partition. */
    void load() {
        if (!call.ignoreNulls() || call.arguments().isEmpty()) {
            return;
        }
        countsBefore.clear();
        rows.clear();
        for (int row = 0; row < partition.size(); row++) {
            context.cancellation().throwIfCancelled();
            countsBefore.add(new Object[] {rows.size()});
            if (!partition.isNull(row, call.arguments().get(0))) {
                rows.add(new Object[] {(long) row});
            }
        }
    }

    int size() {
        return call.ignoreNulls() ? (int) rows.size() : partition.size();
    }

    /** Returns the number of counted rows before a row or before the end of the partition. */
    int before(int row) {
        if (row == partition.size()) {
            return size();
        }
        return call.ignoreNulls() ? WindowPartition.number(countsBefore, row, 0) : row;
    }

    /** Converts a counted row's number to its position in the partition. */
    int row(int number) {
        return call.ignoreNulls() ? WindowPartition.number(rows, number, 0) : number;
    }

    @Override
    public void close() {
        countsBefore.close();
        rows.close();
    }
}
