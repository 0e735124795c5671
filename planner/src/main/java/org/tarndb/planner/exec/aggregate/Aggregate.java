package org.tarndb.planner.exec.aggregate;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Reducer;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.exec.RuntimeFilter.Offer;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.SortedChunks;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * A hash aggregation. The output has the grouping columns followed by one column per aggregate call. A grouping column
 * is NULL in rows whose grouping set does not include it.
 *
 * @param groupColumns the input columns to group by
 * @param groupingSets lists of indexes into {@code groupColumns}. An empty set aggregates all rows and produces one row
 *     even if the input is empty.
 * @param presorted the order of the input, by some of the columns of a single grouping set. If it is not empty, each
 *     group is returned as soon as it is complete, in that order.
 */
public record Aggregate(
        Plan input,
        List<Integer> groupColumns,
        List<List<Integer>> groupingSets,
        List<AggregateCall> calls,
        List<SortKey> presorted,
        double estimatedRows)
        implements Plan.Unary, Plan.Blocking {
    public Aggregate {
        groupColumns = List.copyOf(groupColumns);
        groupingSets = Lists.map(groupingSets, List::copyOf);
        calls = List.copyOf(calls);
    }

    public Aggregate(
            Plan input,
            List<Integer> groupColumns,
            List<List<Integer>> groupingSets,
            List<AggregateCall> calls,
            double estimatedRows) {
        this(input, groupColumns, groupingSets, calls, List.of(), estimatedRows);
    }

    public Aggregate withPresorted(List<SortKey> keys) {
        return new Aggregate(input, groupColumns, groupingSets, calls, keys, estimatedRows);
    }

    /** Creates a plain GROUP BY, which has a single grouping set. */
    public static Aggregate of(
            Plan input, List<Integer> groupColumns, List<AggregateCall> calls, double estimatedRows) {
        List<Integer> all = Lists.range(groupColumns.size());
        return new Aggregate(input, groupColumns, List.of(all), calls, estimatedRows);
    }

    @Override
    public List<SqlType> outputTypes() {
        List<SqlType> inputTypes = input.outputTypes();
        SqlType[] types = new SqlType[groupColumns.size() + calls.size()];
        for (int i = 0; i < types.length; i++) {
            types[i] = i < groupColumns.size()
                    ? inputTypes.get(groupColumns.get(i))
                    : calls.get(i - groupColumns.size()).type();
        }
        return List.of(types);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return Lists.concat(names.columns(groupColumns), Lists.map(calls, call -> call.describe(names)));
    }

    @Override
    public String describe(ColumnNames names) {
        return "Aggregate by " + names.columns(groupColumns)
                + (groupingSets.size() == 1 ? "" : " sets " + Lists.map(groupingSets, names::columns)) + " "
                + Lists.map(calls, call -> call.describe(names))
                + (presorted.isEmpty() ? "" : " presorted by " + SortKey.describe(presorted, names));
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return presorted.isEmpty()
                ? new AggregateOperator(this, () -> input.openForAllRows(context), context)
                : new SortedChunks(
                        input.open(context),
                        input.outputTypes(),
                        presorted,
                        chunk -> new AggregateOperator(this, () -> chunk, context));
    }

    /** An operator that aggregates all grouping sets in one pass over the input and then emits each set in turn. */
    private static final class AggregateOperator implements Operator {
        private final Aggregate plan;
        private final ExecutionContext context;
        private final Operator input;
        private final Deque<GroupTable> tables = new ArrayDeque<>();
        private final BatchBuilder output;

        /** The filters on the input. It may apply them to only some rows, which would leave incomplete groups. */
        private final List<Offer> offers = new ArrayList<>();

        private boolean inputConsumed;

        /** Whether there is memory for merging the groups of morsels, and that has been cheaper than adding rows. */
        private boolean mergesMorsels = true;

        AggregateOperator(Aggregate plan, Supplier<Operator> input, ExecutionContext context) {
            this.plan = plan;
            this.context = context;
            this.output = new BatchBuilder(plan.outputTypes());
            for (List<Integer> set : plan.groupingSets()) {
                context.cancellation().throwIfCancelled();
                tables.add(new GroupTable(plan, set, context));
            }
            this.input = input.get();
        }

        @Override
        public @Nullable Batch next() {
            if (!inputConsumed) {
                inputConsumed = true;
                readInput();
            }
            context.cancellation().throwIfCancelled();
            Batch whole = tables.isEmpty() ? null : tables.element().emitBatch();
            if (whole != null) {
                return whole;
            }
            while (!output.isFull() && !tables.isEmpty()) {
                if (!tables.element().emit(output)) {
                    tables.remove().close();
                }
            }
            return output.buildOrNull();
        }

        /** Lets the input omit whole groups. Only longs are certain to look alike to the filter if they are equal. */
        @Override
        public void offerFilter(int column, RuntimeFilter filter) {
            if (column < plan.groupColumns().size()
                    && plan.groupingSets().size() == 1
                    && plan.groupingSets().get(0).contains(column)
                    && plan.outputTypes().get(column).representation() == Representation.LONG
                    && Lists.allMatch(plan.calls(), call -> call.transition() == null)) {
                offers.add(new Offer(plan.groupColumns().get(column), filter));
                input.offerFilter(plan.groupColumns().get(column), filter);
            }
        }

        private boolean canMerge() {
            return tables.stream().allMatch(GroupTable::canMerge);
        }

        /** The groups of one morsel. */
        private final class PartialGroups implements Reducer.Summary {
            private final List<GroupTable> parts;
            private long rows;

            PartialGroups(ExecutionContext worker) {
                this.parts = tables.stream().map(table -> table.newPart(worker)).toList();
            }

            @Override
            public long add(Batch batch) {
                Batch kept = Offer.applyAll(offers, batch);
                rows += kept.size();
                long bytes = 0;
                for (GroupTable part : parts) {
                    part.add(kept);
                    bytes += part.bytes();
                }
                return bytes;
            }

            @Override
            public boolean merge() {
                // Near the limit, only the rows themselves determine which groups spill.
                long bytes = parts.stream().mapToLong(GroupTable::bytes).sum();
                if (!canMerge() || !tables.stream().allMatch(table -> table.hasRoomFor(bytes))) {
                    mergesMorsels = false;
                    return false;
                }
                int set = 0;
                long groups = 0;
                for (GroupTable table : tables) {
                    groups += parts.get(set).groups();
                    table.merge(parts.get(set++));
                }
                parts.forEach(GroupTable::close);
                mergesMorsels &= groups <= Batch.CAPACITY || groups < rows * set / 2;
                return true;
            }
        }

        private void readInput() {
            input.offerReducer(worker -> mergesMorsels && canMerge() ? new PartialGroups(worker) : null);
            for (Batch batch; (batch = input.next()) != null; ) {
                Batch kept = Offer.applyAll(offers, batch);
                for (GroupTable table : tables) {
                    context.cancellation().throwIfCancelled();
                    table.add(kept);
                }
            }
            input.close();
        }

        @Override
        public void close() {
            input.close();
            for (GroupTable table : tables) {
                table.close();
            }
            tables.clear();
        }
    }
}
