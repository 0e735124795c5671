package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** The operator for FETCH ... WITH TIES. Its input must be sorted. */
final class TiesOperator implements Operator {
    private final Operator input;
    private final List<SqlType> types;
    private final RowComparator order;
    private long toSkip;
    private long remaining;
    private @Nullable Batch last;
    private boolean done;

    TiesOperator(Operator input, List<SqlType> types, List<SortKey> keys, long offset, long fetch) {
        this.input = input;
        this.types = types;
        this.order = new RowComparator(keys, types);
        this.toSkip = offset;
        this.remaining = fetch;
        this.done = fetch == 0;
    }

    @Override
    public @Nullable Batch next() {
        while (!done) {
            Batch batch = input.next();
            if (batch == null) {
                return null;
            }
            Batch kept = keep(batch);
            if (kept.size() > 0) {
                return kept;
            }
        }
        return null;
    }

    private Batch keep(Batch batch) {
        int[] selection = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < batch.size() && !done; row++) {
            int position = batch.position(row);
            if (toSkip > 0) {
                toSkip--;
            } else if (remaining > 0) {
                selection[count++] = position;
                if (--remaining == 0) {
                    last = copy(batch, position);
                }
            } else if (equalsLast(batch, position)) {
                selection[count++] = position;
            } else {
                done = true;
            }
        }
        return batch.select(selection, count);
    }

    private Batch copy(Batch batch, int position) {
        BatchBuilder builder = new BatchBuilder(types, 1);
        builder.copyColumns(0, batch, position);
        builder.endRow();
        return builder.build();
    }

    private boolean equalsLast(Batch batch, int position) {
        for (int key = 0; last != null && key < order.keyCount(); key++) {
            int column = order.column(key);
            if (order.compare(key, last.column(column), 0, batch.column(column), position) != 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        input.close();
    }
}
