package org.tarndb.planner.exec.window;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.exec.sort.RowComparator;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The sorted rows of the current window partition, numbered from 0. Rows with equal sort keys form a peer group. A
 * large partition is read from disk.
 */
final class WindowPartition implements AutoCloseable {
    private static final int READERS_PER_CALL = 4;

    private final RowComparator partitionOrder;
    private final RowComparator peerOrder;
    private final int width;
    /** The input rows, each followed by its peer group number. */
    private final RowSpool rows;
    /** The first row of each peer group. */
    private final RowSpool groupStarts;

    private ColumnVector @Nullable [] previous;
    private int previousPosition;

    WindowPartition(Window plan, ExecutionContext context) {
        List<SqlType> types = plan.input().outputTypes();
        int readers = READERS_PER_CALL * plan.calls().size();
        this.partitionOrder = new RowComparator(SortKey.grouping(plan.partition()), types);
        this.peerOrder = new RowComparator(plan.order(), types);
        this.width = types.size();
        this.rows = new RowSpool(BatchBuilder.withNumber(types), context.memory(), readers);
        this.groupStarts = new RowSpool(List.of(SqlType.BIGINT), context.memory(), readers);
    }
    /** Discards the rows, so that {@link #read} starts the next partition. */
    void reset() {
        rows.clear();
        groupStarts.clear();
        previous = null;
    }

    /**
     * Reads whole peer groups until there are enough rows or the partition ends. The last column of the sorted input
     * receives the group numbers.
     */
    void read(BatchCursor input, long enough) {
        for (; input.hasRow(); input.advance()) {
            ColumnVector[] row = input.batch().columns();
            int position = input.position();
            if (previous != null && partitionOrder.compare(previous, previousPosition, row, position) != 0) {
                break;
            }
            if (previous == null || peerOrder.compare(previous, previousPosition, row, position) != 0) {
                if (rows.size() >= enough) {
                    break;
                }
                groupStarts.add(new Object[] {rows.size()});
            }
            ((LongVector) row[width]).values()[position] = groupStarts.size() - 1;
            rows.add(row, position);
            previous = row;
            previousPosition = position;
        }
        if (rows.size() >= Integer.MAX_VALUE) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "window partition has too many rows");
        }
    }

    int size() {
        return (int) rows.size();
    }
    /** Returns the batch that contains a row at its {@link #position}. */
    Batch batch(int row) {
        return rows.page(row).rows();
    }

    ColumnVector vector(int row, int column) {
        return batch(row).column(column);
    }

    int position(int row) {
        return rows.page(row).position(row);
    }

    @Nullable
    Object value(int row, int column) {
        return vector(row, column).get(position(row));
    }

    boolean isNull(int row, int column) {
        return vector(row, column).isNull(position(row));
    }

    int group(int row) {
        return number(rows, row, width);
    }

    int groups() {
        return (int) groupStarts.size();
    }
    /** Returns the first row of a peer group, or the partition size if {@code group} equals the group count. */
    int groupStart(int group) {
        return group == groups() ? size() : number(groupStarts, group, 0);
    }

    int groupEnd(int group) {
        return groupStart(group + 1);
    }

    static int number(RowSpool spool, int row, int column) {
        RowSpool.Page page = spool.page(row);
        return (int) ((LongVector) page.rows().column(column)).values()[page.position(row)];
    }

    @Override
    public void close() {
        rows.close();
        groupStarts.close();
    }
}
