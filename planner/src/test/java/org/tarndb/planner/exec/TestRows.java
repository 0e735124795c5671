package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * A plan node that produces fixed rows.
 *
 * @param gaps whether to put an unselected position after each row, to catch operators that ignore the selection
 */
public record TestRows(List<SqlType> outputTypes, List<@Nullable Object[]> rows, int batchSize, boolean gaps)
        implements Plan {
    public static TestRows of(List<SqlType> types, List<@Nullable Object[]> rows) {
        return new TestRows(types, rows, Batch.CAPACITY, false);
    }

    @Override
    public String describe(ColumnNames names) {
        return "TestRows";
    }

    @Override
    public double estimatedRows() {
        return rows.size();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new Operator() {
            private int next;

            @Override
            public @Nullable Batch next() {
                int count = Math.min(batchSize, rows.size() - next);
                if (count == 0) {
                    return null;
                }
                Batch batch = batch(next, count);
                next += count;
                return batch;
            }

            @Override
            public void close() {}
        };
    }

    private Batch batch(int from, int count) {
        int step = gaps ? 2 : 1;
        ColumnVector[] columns = new ColumnVector[outputTypes.size()];
        for (int c = 0; c < columns.length; c++) {
            columns[c] = ColumnVector.of(outputTypes.get(c).representation(), count * step);
            for (int i = 0; i < count; i++) {
                columns[c].set(i * step, rows.get(from + i)[c]);
            }
        }
        Batch batch = Batch.of(columns, count * step);
        if (!gaps) {
            return batch;
        }
        int[] selection = new int[count];
        for (int i = 0; i < count; i++) {
            selection[i] = i * 2;
        }
        return batch.select(selection, count);
    }
}
