package org.tarndb.planner.exec.window;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.exec.sort.RowComparator;
import org.tarndb.planner.exec.sort.RowSorter;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.type.SqlType;

/**
 * A node that evaluates window functions with a common PARTITION BY and ORDER BY. It sorts its input and appends one
 * column per call.
 */
public record Window(Plan input, List<Integer> partition, List<SortKey> order, List<WindowCall> calls) implements Plan {
    public Window {
        partition = List.copyOf(partition);
        order = List.copyOf(order);
        calls = List.copyOf(calls);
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
        List<SqlType> types = new ArrayList<>(input.outputTypes());
        calls.forEach(call -> types.add(call.type()));
        return List.copyOf(types);
    }

    @Override
    public String describe() {
        return "Window partition " + partition + " order " + order + " " + calls;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new WindowOperator(this, context);
    }

    /** An operator that buffers and sorts its input, evaluates each partition, and emits the rows in sorted order. */
    private static final class WindowOperator implements Operator {
        private static final String NAME = "Window";

        private final Window plan;
        private final ExecutionContext context;
        private final Operator input;
        private final RowBuffer rows;
        private int @Nullable [] sorted;
        /** One result vector per call, in sorted row order. */
        private final ColumnVector[] results;

        private int emitted;

        WindowOperator(Window plan, ExecutionContext context) {
            this.plan = plan;
            this.context = context;
            this.rows = new RowBuffer(plan.input().outputTypes(), context.memory(), NAME);
            this.results = new ColumnVector[plan.calls().size()];
            this.input = plan.input().open(context);
        }

        @Override
        public @Nullable Batch next() {
            if (sorted == null) {
                sorted = evaluate();
            }
            context.cancellation().throwIfCancelled();
            int count = Math.min(Batch.CAPACITY, sorted.length - emitted);
            if (count == 0) {
                return null;
            }
            Batch inputColumns = rows.batch(sorted, emitted, count);
            ColumnVector[] columns = new ColumnVector[inputColumns.columnCount() + results.length];
            for (int c = 0; c < columns.length; c++) {
                columns[c] = c < inputColumns.columnCount()
                        ? inputColumns.column(c)
                        : slice(results[c - inputColumns.columnCount()], count);
            }
            emitted += count;
            return Batch.of(columns, count);
        }

        private ColumnVector slice(ColumnVector from, int count) {
            ColumnVector slice = ColumnVector.of(from.representation(), count);
            for (int i = 0; i < count; i++) {
                slice.copy(i, from, emitted + i);
            }
            return slice;
        }

        private int[] evaluate() {
            Batch batch;
            while ((batch = input.next()) != null) {
                context.cancellation().throwIfCancelled();
                rows.append(batch);
            }
            rows.reserve(9L * rows.size() * results.length);
            for (int i = 0; i < results.length; i++) {
                results[i] = ColumnVector.of(plan.calls().get(i).type().representation(), rows.size());
            }
            List<SortKey> partitionKeys = plan.partition().stream()
                    .map(column -> new SortKey(column, false, true))
                    .toList();
            List<SortKey> keys = new ArrayList<>(partitionKeys);
            keys.addAll(plan.order());
            int[] rowNumbers = new RowSorter(rows, keys, plan.input().outputTypes(), context).sort();
            evaluatePartitions(
                    rowNumbers, new RowComparator(partitionKeys, plan.input().outputTypes()));
            return rowNumbers;
        }

        private void evaluatePartitions(int[] rowNumbers, RowComparator partitionOrder) {
            RowComparator order = new RowComparator(plan.order(), plan.input().outputTypes());
            int from = 0;
            for (int to = 1; to <= rowNumbers.length; to++) {
                if (to == rowNumbers.length || partitionOrder.compare(rows, rowNumbers[to - 1], rowNumbers[to]) != 0) {
                    WindowPartition partition = new WindowPartition(rows, rowNumbers, from, to, order);
                    for (int i = 0; i < results.length; i++) {
                        evaluate(plan.calls().get(i), partition, results[i]);
                    }
                    from = to;
                }
            }
        }

        private void evaluate(WindowCall call, WindowPartition partition, ColumnVector destination) {
            context.cancellation().throwIfCancelled();
            FrameBounds frames = new FrameBounds(call.frame(), partition, plan, context);
            if (call.aggregate() == null) {
                WindowEvaluator evaluator = new WindowEvaluator(call, partition, frames);
                for (int row = 0; row < partition.size(); row++) {
                    pollCancellation(row);
                    evaluator.evaluate(row, destination, partition.sortedIndex(row));
                }
                return;
            }
            FrameAggregate aggregate =
                    new FrameAggregate(call.aggregate(), plan.input().outputTypes(), partition, frames, context);
            try {
                for (int row = 0; row < partition.size(); row++) {
                    pollCancellation(row);
                    aggregate.evaluate(row, destination, partition.sortedIndex(row));
                    reserveResult(call.type(), destination, partition.sortedIndex(row));
                }
            } finally {
                aggregate.release();
            }
        }

        private void pollCancellation(int row) {
            if (row % Batch.CAPACITY == 0) {
                context.cancellation().throwIfCancelled();
            }
        }

        /** Accounts for an aggregate result, such as a running array, unless the previous row shares it. */
        private void reserveResult(SqlType type, ColumnVector vector, int position) {
            Object value = vector instanceof ObjectVector ? vector.get(position) : null;
            if (value != null && (position == 0 || value != vector.get(position - 1))) {
                rows.reserve(type.heapBytes(value));
            }
        }

        @Override
        public void close() {
            input.close();
            rows.close();
        }
    }
}
