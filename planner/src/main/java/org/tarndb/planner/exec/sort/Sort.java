package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A stable in-memory sort. */
public record Sort(Plan input, List<SortKey> keys) implements Plan {
    public Sort {
        keys = List.copyOf(keys);
    }

    @Override
    public double estimatedRows() {
        return input.estimatedRows();
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes();
    }

    @Override
    public String describe() {
        return "Sort " + keys;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new SortOperator(input.open(context), input.outputTypes(), keys, context);
    }

    static final class SortOperator implements Operator {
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
}
