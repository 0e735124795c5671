package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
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

    /** Whether all groups stay in memory, as in a partition or in the summary of a morsel. */
    private boolean isBounded;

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

    int groups() {
        return columns.length == 0 ? 1 : keys.size();
    }

    long bytes() {
        return memory.bytes();
    }

    boolean hasRoomFor(long bytes) {
        return memory.hasRoomFor(bytes);
    }

    /** Creates an empty table for the same groups, which a worker fills for {@link #merge}. It never spills. */
    GroupTable newPart(ExecutionContext worker) {
        GroupTable part = new GroupTable(plan, set, worker);
        part.isBounded = true;
        return part;
    }

    /** Returns whether {@link #merge} has the same result as adding the rows, and there is memory for it. */
    boolean canMerge() {
        return overflow == null
                && !memory.isExhausted()
                && Lists.allMatch(states, state -> state.distinct == null && state.accumulator.mergesExactly());
    }

    /** Adds the groups of a part, whose rows follow all earlier ones. */
    void merge(GroupTable part) {
        int[] groupOf = new int[part.groups()];
        int before = keys.size();
        if (columns.length > 0) {
            keys.addAll(Batch.of(part.keys.keys(), groupOf.length), 0, groupOf.length, groupOf);
        }
        memory.add((keys.size() - before) * STATE_BYTES * states.size());
        for (int i = 0; i < states.size(); i++) {
            Accumulator target = states.get(i).accumulator;
            Accumulator source = part.states.get(i).accumulator;
            target.ensureCapacity(groups());
            source.ensureCapacity(groupOf.length);
            for (int group = 0; group < groupOf.length; group++) {
                target.merge(groupOf[group], source, group);
            }
        }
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
        int[] firsts = batch.firstEqualPositions(columns);
        Batch keyRows = (firsts == null ? batch : batch.firstRows(firsts)).project(columns);
        ColumnVector[] key = keyRows.columns();
        int before = keys.size();
        int row = 0;
        while (row < keyRows.size() && (overflow == null || isBounded)) {
            // Partitions lose the order, which matters only in a chunk of one key.
            if (!isBounded
                    && memory.isExhausted()
                    && (before > 0 || plan.presorted().isEmpty())) {
                overflow = new HashPartitions(inputTypes, context);
            } else {
                int end = (int) Math.min(keyRows.size(), row + Math.max(1, memory.stepBytes() / STATE_BYTES));
                keys.addAll(keyRows, row, end, groupOf);
                row = end;
            }
        }
        for (; row < keyRows.size(); row++) {
            groupOf[keyRows.position(row)] = keys.find(key, keyRows.position(row));
        }
        if (firsts != null) {
            copyFromFirsts(batch, firsts, groupOf);
        }
        memory.add((keys.size() - before) * STATE_BYTES * states.size());
        if (overflow == null || isBounded) {
            return batch;
        }
        overflow.addAll(
                batch.filter(position -> groupOf[position] == KeyTable.ABSENT), position -> keys.hash(key, position));
        return batch.filter(position -> groupOf[position] != KeyTable.ABSENT);
    }

    private static void copyFromFirsts(Batch batch, int[] firsts, int[] groupOf) {
        for (int row = 0; row < batch.size(); row++) {
            groupOf[batch.position(row)] = groupOf[firsts[batch.position(row)]];
        }
    }

    /**
     * Returns the next groups if there are enough in memory to fill a batch and their results can be computed column by
     * column, and otherwise null. No rows can be added afterward.
     */
    @Nullable
    Batch emitBatch() {
        if (groups() - nextGroup < Batch.CAPACITY
                || memory.bytes() / groups() > Batch.MAX_BYTES / Batch.CAPACITY
                || set.size() < plan.groupColumns().size()
                || states.size() < plan.calls().size()
                || !Lists.allMatch(states, state -> state.accumulator.mergesExactly())) {
            return null;
        }
        startEmitting();
        int[] groups = new int[Batch.CAPACITY];
        Arrays.setAll(groups, i -> nextGroup + i);
        ColumnVector[] output = new ColumnVector[set.size() + states.size()];
        Batch batch = Batch.of(output, groups.length);
        for (int i = 0; i < set.size(); i++) {
            output[set.get(i)] = keys.keys()[i].gather(groups, batch);
        }
        for (int i = 0; i < states.size(); i++) {
            output[set.size() + i] = states.get(i)
                    .accumulator
                    .results(nextGroup, groups.length, plan.calls().get(i).type());
        }
        nextGroup += groups.length;
        return batch;
    }

    private void startEmitting() {
        isBounded = true;
        if (nextGroup == 0) {
            for (CallState state : states) {
                state.finish();
            }
        }
    }

    /** Adds the next group to the output, or returns false if there is none. No rows can be added afterward. */
    boolean emit(BatchBuilder output) {
        isBounded = true;
        if (nextGroup == groups() && !loadPartition()) {
            return false;
        }
        startEmitting();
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
