package org.tarndb.planner.exec.window;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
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
 * A node that evaluates window functions with a common PARTITION BY and ORDER BY. It appends one column per call.
 *
 * @param presorted whether the input is already grouped by partition and ordered. Otherwise the node sorts it.
 */
public record Window(
        Plan input, List<Integer> partition, List<SortKey> order, List<WindowCall> calls, boolean presorted)
        implements Plan.Unary, Plan.Blocking {
    public Window {
        partition = List.copyOf(partition);
        order = List.copyOf(order);
        calls = List.copyOf(calls);
    }

    public Window(Plan input, List<Integer> partition, List<SortKey> order, List<WindowCall> calls) {
        this(input, partition, order, calls, false);
    }

    /** Returns whether a row's results depend on nothing beyond the next row and that row's peers. */
    public boolean isIncremental() {
        return calls.stream()
                .allMatch(call -> !call.ignoreNulls()
                        && switch (call.function()) {
                            case ROW_NUMBER, RANK, DENSE_RANK -> true;
                            case PERCENT_RANK, CUME_DIST, NTILE -> false;
                            case LAG, LEAD -> call.arguments().size() == 1;
                            case FIRST_VALUE, LAST_VALUE, NTH_VALUE, AGGREGATE ->
                                call.frame().end().kind() == WindowFrame.BoundKind.CURRENT_ROW;
                        });
    }

    @Override
    public List<SqlType> outputTypes() {
        List<SqlType> types = new ArrayList<>(input.outputTypes());
        calls.forEach(call -> types.add(call.type()));
        return List.copyOf(types);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return Lists.concat(names.row(), Lists.map(calls, call -> call.describe(names)));
    }

    @Override
    public String describe(ColumnNames names) {
        return "Window partition " + names.columns(partition) + " order " + SortKey.describe(order, names) + " "
                + Lists.map(calls, call -> call.describe(names)) + (presorted ? " presorted" : "");
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new WindowOperator(this, context);
    }

    /** An operator that sorts its input and evaluates one partition at a time. */
    private static final class WindowOperator implements Operator {
        /** Batches of a presorted input start small, because a limit may need only a few rows. */
        private static final int FIRST_BATCH = 16;

        private final Window plan;
        private final ExecutionContext context;
        private final BatchCursor sorted;
        private final WindowPartition partition;
        private final List<CallEvaluator> evaluators = new ArrayList<>();
        private final BatchBuilder output;
        private final long lookahead;
        private int batchRows;
        private int row;

        WindowOperator(Window plan, ExecutionContext context) {
            this.plan = plan;
            this.context = context;
            this.partition = new WindowPartition(plan, context);
            this.output = new BatchBuilder(plan.outputTypes());
            this.lookahead = plan.presorted && plan.isIncremental() ? 2 : Integer.MAX_VALUE;
            this.batchRows = plan.presorted ? FIRST_BATCH : Batch.CAPACITY;
            List<SortKey> keys = new ArrayList<>(SortKey.grouping(plan.partition));
            keys.addAll(plan.order);
            Operator input = plan.input.open(context);
            Operator rows = keys.isEmpty() || plan.presorted
                    ? input
                    : new ExternalSort(plan.input.outputTypes(), keys, context).sort(input);
            this.sorted = new BatchCursor(rows.map(batch -> batch.withColumn(new LongVector(batch.positions()))));
        }

        @Override
        public @Nullable Batch next() {
            context.cancellation().throwIfCancelled();
            for (; !output.isFull() && output.size() < batchRows && hasRow(); row++) {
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
            batchRows = Math.min(2 * batchRows, Batch.CAPACITY);
            return output.buildOrNull();
        }

        private boolean hasRow() {
            if (row > 0 && lookahead < Integer.MAX_VALUE && partition.size() < row + lookahead) {
                partition.read(sorted, row + lookahead);
            }
            return row < partition.size() || nextPartition();
        }

        private boolean nextPartition() {
            row = 0;
            partition.reset();
            partition.read(sorted, lookahead);
            boolean found = partition.size() > 0;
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
