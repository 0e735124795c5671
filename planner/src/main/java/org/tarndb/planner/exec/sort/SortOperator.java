package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

final class SortOperator implements Operator {
    private static final String NAME = "Sort";

    private final Operator input;
    private final RowBuffer rows;
    private final List<SqlType> types;
    private final List<SortKey> keys;
    private final ExecutionContext context;
    private int @Nullable [] sorted;
    private int emitted;

    SortOperator(Operator input, List<SqlType> types, List<SortKey> keys, ExecutionContext context) {
        this.input = input;
        this.rows = new RowBuffer(types, context.memory(), NAME);
        this.types = types;
        this.keys = keys;
        this.context = context;
    }

    @Override
    public @Nullable Batch next() {
        if (sorted == null) {
            sorted = sortInput();
        }
        context.cancellation().throwIfCancelled();
        int count = Math.min(Batch.CAPACITY, sorted.length - emitted);
        if (count == 0) {
            return null;
        }
        Batch batch = rows.batch(sorted, emitted, count);
        emitted += count;
        return batch;
    }

    private int[] sortInput() {
        Batch batch;
        while ((batch = input.next()) != null) {
            context.cancellation().throwIfCancelled();
            rows.append(batch);
        }
        return new RowSorter(rows, keys, types, context).sort();
    }

    @Override
    public void close() {
        input.close();
        rows.close();
    }
}
