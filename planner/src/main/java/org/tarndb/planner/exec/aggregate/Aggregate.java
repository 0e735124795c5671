package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;

/**
 * A hash aggregation. The output has the grouping columns followed by one column per aggregate call. A grouping column
 * is NULL in rows whose grouping set does not include it.
 *
 * @param groupColumns the input columns to group by
 * @param groupingSets lists of indexes into {@code groupColumns}. An empty set aggregates all rows and produces one row
 *     even if the input is empty.
 */
public record Aggregate(
        Plan input,
        List<Integer> groupColumns,
        List<List<Integer>> groupingSets,
        List<AggregateCall> calls,
        double estimatedRows)
        implements Plan {
    public Aggregate {
        groupColumns = List.copyOf(groupColumns);
        groupingSets = groupingSets.stream().map(List::copyOf).toList();
        calls = List.copyOf(calls);
    }

    /** Creates a plain GROUP BY, which has a single grouping set. */
    public static Aggregate of(
            Plan input, List<Integer> groupColumns, List<AggregateCall> calls, double estimatedRows) {
        List<Integer> all = IntStream.range(0, groupColumns.size()).boxed().toList();
        return new Aggregate(input, groupColumns, List.of(all), calls, estimatedRows);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        List<SqlType> inputTypes = input.outputTypes();
        List<SqlType> types = new ArrayList<>();
        groupColumns.forEach(column -> types.add(inputTypes.get(column)));
        calls.forEach(call -> types.add(call.type()));
        return List.copyOf(types);
    }

    @Override
    public String describe() {
        return "Aggregate by " + groupColumns + (groupingSets.size() == 1 ? "" : " sets " + groupingSets) + " " + calls;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new AggregateOperator(this, context);
    }

    /** An operator that aggregates all grouping sets in one pass over the input and then emits each set in turn. */
    private static final class AggregateOperator implements Operator {
        private final Aggregate plan;
        private final List<SqlType> types;
        private final ExecutionContext context;
        private final Operator input;
        private final List<GroupTable> tables = new ArrayList<>();
        private boolean inputConsumed;
        private int currentSet;
        private int nextGroup;

        AggregateOperator(Aggregate plan, ExecutionContext context) {
            this.plan = plan;
            this.types = plan.outputTypes();
            this.context = context;
            for (List<Integer> set : plan.groupingSets()) {
                context.cancellation().throwIfCancelled();
                tables.add(new GroupTable(plan, set, context));
            }
            this.input = plan.input().open(context);
        }

        @Override
        public @Nullable Batch next() {
            if (!inputConsumed) {
                inputConsumed = true;
                readInput();
            }
            while (currentSet < tables.size()) {
                context.cancellation().throwIfCancelled();
                GroupTable table = tables.get(currentSet);
                int count = Math.min(Batch.CAPACITY, table.groups() - nextGroup);
                if (count > 0) {
                    Batch batch = batch(table, count);
                    nextGroup += count;
                    return batch;
                }
                currentSet++;
                nextGroup = 0;
            }
            return null;
        }

        private void readInput() {
            Batch batch;
            while ((batch = input.next()) != null) {
                for (GroupTable table : tables) {
                    context.cancellation().throwIfCancelled();
                    table.add(batch);
                }
            }
        }

        private Batch batch(GroupTable table, int count) {
            List<Integer> set = plan.groupingSets().get(currentSet);
            int groupColumns = plan.groupColumns().size();
            ColumnVector[] columns =
                    new ColumnVector[groupColumns + plan.calls().size()];
            for (int i = 0; i < columns.length; i++) {
                columns[i] = ColumnVector.of(types.get(i).representation(), count);
                if (i >= groupColumns) {
                    writeCall(table, i - groupColumns, count, columns[i]);
                } else if (set.contains(i)) {
                    table.writeKeyColumn(set.indexOf(i), nextGroup, count, columns[i]);
                } else {
                    columns[i].setAllNull();
                }
            }
            return Batch.of(columns, count);
        }

        private void writeCall(GroupTable table, int index, int count, ColumnVector destination) {
            AggregateCall call = plan.calls().get(index);
            if (call.function() == AggregateFunction.GROUPING) {
                Arrays.fill(((LongVector) destination).values(), grouping(call));
            } else {
                table.writeResults(index, nextGroup, count, destination);
            }
        }

        /** Computes GROUPING: a bit is set if its column is not in the current set. The last argument is the lowest bit. */
        private long grouping(AggregateCall call) {
            List<Integer> set = plan.groupingSets().get(currentSet);
            long bits = 0;
            for (int column : call.arguments()) {
                int position = plan.groupColumns().indexOf(column);
                bits = bits << 1 | (set.contains(position) ? 0 : 1);
            }
            return bits;
        }

        @Override
        public void close() {
            input.close();
            tables.forEach(GroupTable::close);
            tables.clear();
        }
    }
}
