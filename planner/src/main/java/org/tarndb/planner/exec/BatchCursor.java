package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;

/** A reader that consumes an operator's output by row or by batch. Not thread-safe. */
public final class BatchCursor implements Operator {
    private static final Batch EMPTY = Batch.of(new ColumnVector[0], 0);

    private final Operator input;
    private Batch batch = EMPTY;
    private int row;
    private boolean exhausted;

    public BatchCursor(Operator input) {
        this.input = input;
    }
    /** Returns whether there is a current row, fetching a batch if necessary. */
    public boolean hasRow() {
        if (row == batch.size() && !exhausted) {
            Batch next = input.next();
            exhausted = next == null;
            batch = next == null ? EMPTY : next;
            row = 0;
        }
        return !exhausted;
    }
    /** Returns the batch that contains the current row. */
    public Batch batch() {
        return batch;
    }

    public int position() {
        return batch.position(row);
    }

    /** Returns whether {@link #hasRow} would fetch a batch. */
    public boolean isAtEndOfBatch() {
        return row == batch.size();
    }

    public void advance() {
        row++;
    }

    /** Consumes at least the current row, and copies rows of the current batch until they have reached a size. */
    public void copyTo(BatchBuilder target, long maxBytes) {
        row += target.addAll(batch, row, maxBytes);
    }

    @Override
    public @Nullable Batch next() {
        return next(Integer.MAX_VALUE);
    }
    /** Consumes up to {@code maxRows} rows of one batch. Returns null at the end. */
    public @Nullable Batch next(int maxRows) {
        if (!hasRow()) {
            return null;
        }
        Batch rows = maxRows == 1 ? batch.copyRow(row) : batch.slice(row, Math.min(maxRows, batch.size() - row));
        row += rows.size();
        return rows;
    }
    /**
     * Consumes rows of one batch while their last column, a BIGINT, is at most {@code bound}. Returns them without that
     * column, or null if there are none.
     */
    public @Nullable Batch nextUpTo(long bound) {
        if (!hasRow()) {
            return null;
        }
        int last = batch.columnCount() - 1;
        long[] numbers = ((LongVector) batch.column(last)).values();
        int from = row;
        while (row < batch.size() && numbers[position()] <= bound) {
            row++;
        }
        return row == from ? null : batch.slice(from, row - from).withoutColumn(last);
    }

    @Override
    public long skip(long rows) {
        return isAtEndOfBatch() ? input.skip(rows) : 0;
    }

    @Override
    public void offerFilter(int column, RuntimeFilter filter) {
        input.offerFilter(column, filter);
    }

    @Override
    public @Nullable List<Morsel> split(long rows) {
        return input.split(rows);
    }

    @Override
    public void close() {
        input.close();
    }
}
