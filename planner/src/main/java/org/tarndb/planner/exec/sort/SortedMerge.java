package org.tarndb.planner.exec.sort;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;

/** A node that returns the rows of several sorted inputs in the same order. The inputs have the same column types. */
public record SortedMerge(List<Plan> inputs, List<SortKey> keys) implements Plan.Union {
    public SortedMerge {
        inputs = List.copyOf(inputs);
        keys = List.copyOf(keys);
    }

    @Override
    public String describe(ColumnNames names) {
        return "SortedMerge " + SortKey.describe(keys, names);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new MergeOperator(this, context);
    }

    /** An operator that ends its batch with that of any input, so that it never reads ahead. */
    private static final class MergeOperator implements Operator {
        private final List<BatchCursor> inputs = new ArrayList<>();
        private final List<BatchCursor> drained = new ArrayList<>();
        private final PriorityQueue<BatchCursor> queue;
        private final BatchBuilder output;

        MergeOperator(SortedMerge plan, ExecutionContext context) {
            RowComparator order = new RowComparator(plan.keys, plan.outputTypes());
            this.queue = new PriorityQueue<>((a, b) ->
                    order.compare(a.batch().columns(), a.position(), b.batch().columns(), b.position()));
            this.output = new BatchBuilder(plan.outputTypes());
            try {
                plan.inputs.forEach(input -> inputs.add(new BatchCursor(input.open(context))));
            } catch (RuntimeException e) {
                close();
                throw e;
            }
            drained.addAll(inputs);
        }

        @Override
        public @Nullable Batch next() {
            drained.stream().filter(BatchCursor::hasRow).forEach(queue::add);
            drained.clear();
            while (drained.isEmpty() && !queue.isEmpty() && !output.isFull()) {
                BatchCursor first = queue.remove();
                output.add(first.batch().columns(), first.position());
                first.advance();
                (first.isAtEndOfBatch() ? drained : queue).add(first);
            }
            return output.buildOrNull();
        }

        @Override
        public void close() {
            inputs.forEach(BatchCursor::close);
        }
    }
}
