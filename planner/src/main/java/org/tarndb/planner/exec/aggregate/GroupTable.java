package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.sort.Deduplicator;
import org.tarndb.planner.exec.sort.HashPartitions;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * The hash table for one grouping set, with the aggregate state of each group. When memory is exhausted, the rows of
 * new groups go to partitions, which are aggregated after the table has been emitted.
 */
final class GroupTable implements AutoCloseable {
    private static final long STATE_BYTES = 64;

    private final Aggregate plan;
    private final List<Integer> set;
    private final List<SqlType> inputTypes;
    private final ExecutionContext context;
    private final Reservation memory;
    /** The input columns in the grouping set. */
    private final int[] columns;

    private final KeyTable keys;
    private final List<CallState> states = new ArrayList<>();
    private @Nullable HashPartitions overflow;
    private boolean emitting;
    private int nextGroup;
    /** Creates the table for a grouping set, specified as indexes into the plan's grouping columns. */
    GroupTable(Aggregate plan, List<Integer> set, ExecutionContext context) {
        this.plan = plan;
        this.set = set;
        this.inputTypes = plan.input().outputTypes();
        this.context = context;
        this.memory = context.memory().newReservation();
        this.columns = new int[set.size()];
        List<SqlType> keyTypes = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            columns[i] = plan.groupColumns().get(set.get(i));
            keyTypes.add(inputTypes.get(columns[i]));
        }
        this.keys = new KeyTable(keyTypes, memory);
        createStates();
    }

    private void createStates() {
        for (AggregateCall call : plan.calls()) {
            if (call.function() != AggregateFunction.GROUPING) {
                states.add(new CallState(call));
            }
        }
    }

    private int groups() {
        return columns.length == 0 ? 1 : keys.size();
    }

    void add(Batch batch) {
        int[] groupOf = new int[batch.positions()];
        Batch rows = columns.length == 0 ? batch : assignGroups(batch, groupOf);
        for (CallState state : states) {
            state.add(rows, groupOf);
        }
    }
    /** Stores the group number of each row by vector position. Returns the rows whose group is in memory. */
    private Batch assignGroups(Batch batch, int[] groupOf) {
        ColumnVector[] key = batch.project(columns).columns();
        int[] firsts = batch.firstEqualPositions(columns);
        int before = keys.size();
        for (int row = 0; row < batch.size(); row++) {
            // Partitions lose the order, which matters only in a chunk of one batch.
            if (overflow == null
                    && memory.isExhausted()
                    && (before > 0 || plan.presorted().isEmpty())) {
                overflow = new HashPartitions(inputTypes, context);
            }
            int position = batch.position(row);
            if (firsts != null && firsts[position] < position) {
                groupOf[position] = groupOf[firsts[position]];
                continue;
            }
            groupOf[position] = overflow == null || emitting ? keys.add(key, position) : keys.find(key, position);
        }
        memory.add((keys.size() - before) * STATE_BYTES * states.size());
        if (overflow == null || emitting) {
            return batch;
        }
        overflow.addAll(
                batch.filter(position -> groupOf[position] == KeyTable.ABSENT), position -> keys.hash(key, position));
        return batch.filter(position -> groupOf[position] != KeyTable.ABSENT);
    }
    /** Adds the next group to the output, or returns false if there is none. No rows can be added afterward. */
    boolean emit(BatchBuilder output) {
        emitting = true;
        if (nextGroup == groups() && !loadPartition()) {
            return false;
        }
        if (nextGroup == 0) {
            for (CallState state : states) {
                state.finish();
            }
        }
        int column = 0;
        for (; column < plan.groupColumns().size(); column++) {
            int key = set.indexOf(column);
            if (key < 0) {
                output.set(column, null);
            } else {
                output.columns()[column].copy(output.size(), keys.keys()[key], nextGroup);
            }
        }
        int state = 0;
        for (AggregateCall call : plan.calls()) {
            if (call.function() == AggregateFunction.GROUPING) {
                output.set(column++, grouping(call));
            } else {
                states.get(state++).accumulator.writeResult(nextGroup, output.columns()[column++], output.size());
            }
        }
        output.endRow();
        nextGroup++;
        return true;
    }

    private boolean loadPartition() {
        HashPartitions partitions = overflow;
        if (partitions == null || !partitions.hasNext()) {
            return false;
        }
        clear();
        createStates();
        long bound = partitions.nextBound();
        for (Batch batch; (batch = partitions.next(bound)) != null; ) {
            add(batch);
        }
        return true;
    }
    /** Computes GROUPING: a bit is set if its column is not in the set. The last argument is the lowest bit. */
    private long grouping(AggregateCall call) {
        long bits = 0;
        for (int column : call.arguments()) {
            bits = (bits << 1) | (set.contains(plan.groupColumns().indexOf(column)) ? 0 : 1);
        }
        return bits;
    }
    /** Appends the group numbers as a column. */
    static Batch withGroups(Batch rows, int[] groupOf) {
        LongVector groups = new LongVector(rows.positions());
        Arrays.setAll(groups.values(), position -> groupOf[position]);
        return rows.withColumn(groups);
    }

    private void clear() {
        for (CallState state : states) {
            state.release();
        }
        states.clear();
        keys.clear();
        memory.release();
        nextGroup = 0;
    }

    @Override
    public void close() {
        clear();
        if (overflow != null) {
            overflow.close();
        }
    }
    /** An accumulator with the FILTER and DISTINCT clauses of its call. */
    private final class CallState {
        private final int filter;
        private final int[] arguments;
        private final Accumulator accumulator;
        private final @Nullable Deduplicator distinct;

        CallState(AggregateCall call) {
            this.filter = call.filter();
            this.arguments = call.stateColumns();
            this.accumulator = Accumulators.of(call, inputTypes, memory, context);
            this.distinct = call.distinct() ? newDeduplicator(call.arguments().size()) : null;
        }

        private Deduplicator newDeduplicator(int distinctColumns) {
            return new Deduplicator(
                    BatchBuilder.withNumber(
                            Arrays.stream(arguments).mapToObj(inputTypes::get).toList()),
                    IntStream.concat(IntStream.range(0, distinctColumns), IntStream.of(arguments.length))
                            .toArray(),
                    context);
        }

        void add(Batch batch, int[] groupOf) {
            Batch rows = batch.project(arguments);
            if (filter != AggregateCall.NO_FILTER) {
                rows = rows.filter(
                        position -> Boolean.TRUE.equals(batch.column(filter).get(position)));
            }
            accumulator.ensureCapacity(groups());
            accumulator.addAll(
                    distinct == null ? rows : distinct.filter(withGroups(rows, groupOf)), rows.columns(), groupOf);
        }

        void finish() {
            accumulator.ensureCapacity(groups());
            for (Batch batch; distinct != null && (batch = distinct.nextDeferred()) != null; ) {
                long[] groupOf = ((LongVector) batch.column(arguments.length)).values();
                accumulator.addAll(
                        batch,
                        batch.withoutColumn(arguments.length).columns(),
                        Arrays.stream(groupOf).mapToInt(Math::toIntExact).toArray());
            }
        }

        void release() {
            accumulator.release();
            if (distinct != null) {
                distinct.close();
            }
        }
    }
}
