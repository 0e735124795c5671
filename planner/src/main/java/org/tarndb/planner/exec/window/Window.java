package org.tarndb.planner.exec.window;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.ExternalSort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;

/**
 * A node that evaluates window functions with a common PARTITION BY and ORDER BY. It sorts its input and appends one
 * column per call.
 */
public record Window(Plan input, List<Integer> partition, List<SortKey> order, List<WindowCall> calls)
        implements Plan.Unary {
    public Window {
        partition = List.copyOf(partition);
        order = List.copyOf(order);
        calls = List.copyOf(calls);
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

    /** An operator that sorts its input and evaluates one partition at a time. */
    private static final class WindowOperator implements Operator {
        private final Window plan;
        private final ExecutionContext context;
        private final BatchCursor sorted;
        private final WindowPartition partition;
        private final List<CallEvaluator> evaluators = new ArrayList<>();
        private final BatchBuilder output;
        private int row;

        WindowOperator(Window plan, ExecutionContext context) {
            this.plan = plan;
            this.context = context;
            this.partition = new WindowPartition(plan, context);
            this.output = new BatchBuilder(plan.outputTypes());
            List<SortKey> keys = new ArrayList<>(SortKey.grouping(plan.partition));
            keys.addAll(plan.order);
            Operator input = plan.input.open(context);
            Operator rows =
                    keys.isEmpty() ? input : new ExternalSort(plan.input.outputTypes(), keys, context).sort(input);
            this.sorted = new BatchCursor(rows.map(batch -> batch.withColumn(new LongVector(batch.positions()))));
        }

        @Override
        public @Nullable Batch next() {
            context.cancellation().throwIfCancelled();
            for (; !output.isFull() && (row < partition.size() || nextPartition()); row++) {
                ColumnVector[] columns = output.columns();
                int width = columns.length - evaluators.size();
                for (int i = 0; i < width; i++) {
                    columns[i].copy(output.size(), partition.vector(row, i), partition.position(row));
                }
                for (int i = width; i < columns.length; i++) {
                    evaluators.get(i - width).evaluate(row, columns[i], output.size());
                }
                output.endRow();
            }
            return output.buildOrNull();
        }

        private boolean nextPartition() {
            row = 0;
            boolean found = partition.load(sorted);
            if (found && evaluators.isEmpty()) {
                plan.calls.forEach(call -> evaluators.add(newEvaluator(call)));
            }
            return found;
        }

        private CallEvaluator newEvaluator(WindowCall call) {
            FrameBounds frames = new FrameBounds(call.frame(), partition, plan, context);
            return call.aggregate() == null
                    ? new WindowEvaluator(call, partition, frames, context)
                    : new FrameAggregate(call.aggregate(), plan.input.outputTypes(), partition, frames, context);
        }

        @Override
        public void close() {
            sorted.close();
            partition.close();
            evaluators.forEach(CallEvaluator::release);
        }
    }
}
