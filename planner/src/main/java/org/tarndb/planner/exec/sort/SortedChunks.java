package org.tarndb.planner.exec.sort;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * An operator that runs a blocking operator on successive chunks of a sorted input, so that its first rows are
 * available early. Rows with equal keys are in the same chunk. A chunk is either a part of one batch, or has only one
 * key.
 */
public final class SortedChunks implements Operator {
    private final Operator input;
    private final RowComparator order;
    private final UnaryOperator<Operator> operators;

    /** The rows that have been read but belong to no chunk yet. */
    private @Nullable Batch pending;

    private boolean exhausted;
    private @Nullable Operator current;

    /**
     * Creates the operator.
     *
     * @param keys the order of the input
     * @param operators creates the blocking operator for the rows of one chunk
     */
    public SortedChunks(Operator input, List<SqlType> types, List<SortKey> keys, UnaryOperator<Operator> operators) {
        this.input = input;
        this.order = new RowComparator(keys, types);
        this.operators = operators;
    }

    @Override
    public @Nullable Batch next() {
        while (true) {
            Batch batch = current == null ? null : current.next();
            if (batch != null) {
                return batch;
            }
            closeChunk();
            Batch rows = peek();
            if (rows == null) {
                return null;
            }
            current = operators.apply(new Chunk(rows));
        }
    }

    private @Nullable Batch peek() {
        if (pending == null && !exhausted) {
            pending = input.next();
            exhausted = pending == null;
        }
        return pending;
    }

    private void closeChunk() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    @Override
    public void close() {
        closeChunk();
        input.close();
    }

    /** The rows before the last key of a batch or, if there are none, all rows with that key. */
    private final class Chunk implements Operator {
        private final ColumnVector[] lastKey;
        private final boolean hasOneKey;
        private boolean ended;

        Chunk(Batch rows) {
            this.lastKey = RowComparator.copy(rows.columns(), rows.position(rows.size() - 1));
            this.hasOneKey = hasLastKey(rows, 0);
        }

        private boolean hasLastKey(Batch rows, int row) {
            return order.compare(lastKey, 0, rows.columns(), rows.position(row)) == 0;
        }

        @Override
        public @Nullable Batch next() {
            Batch rows = ended ? null : peek();
            if (rows == null) {
                return null;
            }
            int count = 0;
            while (count < rows.size() && hasLastKey(rows, count) == hasOneKey) {
                count++;
            }
            ended = count < rows.size();
            pending = ended ? rows.slice(count, rows.size() - count) : null;
            return count == 0 ? null : rows.slice(0, count);
        }

        @Override
        public void close() {}
    }
}
