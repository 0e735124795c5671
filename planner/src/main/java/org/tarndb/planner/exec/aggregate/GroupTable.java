package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.MemoryBudget;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;

/** The hash table for one grouping set, with the aggregate state of each group. */
final class GroupTable implements AutoCloseable {
    private static final String NAME = "Aggregate";
    private static final long STATE_BYTES = 32;

    private final Aggregate plan;
    private final List<SqlType> inputTypes;
    private final MemoryBudget memory;
    /** The input columns in the grouping set. */
    private final int[] columns;
    /** Null for the empty grouping set, which has exactly one group. */
    private final @Nullable KeyTable keys;
    /** The key values of each group, copied from its first row. */
    private final RowBuffer keyRows;

    private final @Nullable Accumulator[] accumulators;
    private final @Nullable KeyTable[] distinct;
    private int groups;
    private long reservedBytes;

    /** Creates the table for a grouping set, specified as indexes into the plan's grouping columns. */
    GroupTable(Aggregate plan, List<Integer> set, ExecutionContext context) {
        this.plan = plan;
        this.inputTypes = plan.input().outputTypes();
        this.memory = context.memory();
        this.columns = set.stream()
                .mapToInt(position -> plan.groupColumns().get(position))
                .toArray();
        List<SqlType> keyTypes =
                Arrays.stream(columns).mapToObj(inputTypes::get).toList();
        this.keys = columns.length == 0 ? null : KeyTable.of(KeyTable.comparisonTypes(keyTypes), memory, NAME);
        this.keyRows = new RowBuffer(keyTypes, memory, NAME);
        this.accumulators = new @Nullable Accumulator[plan.calls().size()];
        this.distinct = new @Nullable KeyTable[plan.calls().size()];
        for (int i = 0; i < accumulators.length; i++) {
            AggregateCall call = plan.calls().get(i);
            if (call.function() != AggregateFunction.GROUPING) {
                accumulators[i] = Accumulators.of(call, inputTypes, context);
                distinct[i] = call.distinct() ? KeyTable.of(distinctKeyTypes(call), memory, NAME) : null;
            }
        }
        if (keys == null) {
            addGroups(1);
        }
    }

    private List<ComparisonType> distinctKeyTypes(AggregateCall call) {
        List<SqlType> types = new ArrayList<>(List.of(SqlType.BIGINT));
        for (int column : call.distinctColumns()) {
            types.add(inputTypes.get(column));
        }
        return KeyTable.comparisonTypes(types);
    }

    int groups() {
        return groups;
    }

    void add(Batch batch) {
        int[] groupOf = assignGroups(batch);
        for (int i = 0; i < accumulators.length; i++) {
            Accumulator accumulator = accumulators[i];
            if (accumulator != null) {
                AggregateCall call = plan.calls().get(i);
                Batch rows = applyFilter(batch, call);
                KeyTable seen = distinct[i];
                rows = seen == null ? rows : distinct(rows, call, seen, groupOf);
                accumulator.addAll(rows, select(rows, call.stateColumns()), groupOf);
            }
        }
    }

    /** Finds or creates the group of each selected row. Returns the group numbers by vector position. */
    private int[] assignGroups(Batch batch) {
        int[] groupOf = new int[batch.positions()];
        if (keys == null) {
            return groupOf;
        }
        Batch keyColumns = batch.withColumns(select(batch, columns));
        for (int row = 0; row < batch.size(); row++) {
            int position = batch.position(row);
            int group = keys.add(keyColumns.columns(), position);
            if (group == keyRows.size()) {
                keyRows.append(keyColumns, position);
            }
            groupOf[position] = group;
        }
        addGroups(keys.size());
        return groupOf;
    }

    private void addGroups(int count) {
        long bytes = (count - groups) * STATE_BYTES * accumulators.length;
        memory.reserve(bytes, NAME);
        reservedBytes += bytes;
        groups = count;
        for (Accumulator accumulator : accumulators) {
            if (accumulator != null) {
                accumulator.ensureCapacity(count);
            }
        }
    }

    private static ColumnVector[] select(Batch batch, int[] columns) {
        ColumnVector[] selected = new ColumnVector[columns.length];
        for (int i = 0; i < columns.length; i++) {
            selected[i] = batch.column(columns[i]);
        }
        return selected;
    }

    private static Batch applyFilter(Batch batch, AggregateCall call) {
        if (call.filter() == AggregateCall.NO_FILTER) {
            return batch;
        }
        BooleanVector filter = (BooleanVector) batch.column(call.filter());
        int[] selection = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            int position = batch.position(row);
            if (!filter.isNull(position) && filter.values()[position]) {
                selection[count++] = position;
            }
        }
        return batch.select(selection, count);
    }

    /** Selects the rows whose arguments have not occurred in their group before. */
    private static Batch distinct(Batch rows, AggregateCall call, KeyTable seen, int[] groupOf) {
        int[] arguments = call.distinctColumns();
        ColumnVector[] key = new ColumnVector[arguments.length + 1];
        LongVector group = new LongVector(rows.positions());
        key[0] = group;
        for (int i = 0; i < arguments.length; i++) {
            key[i + 1] = rows.column(arguments[i]);
        }
        int[] selection = new int[rows.size()];
        int count = 0;
        for (int row = 0; row < rows.size(); row++) {
            int position = rows.position(row);
            group.values()[position] = groupOf[position];
            int previousSize = seen.size();
            if (seen.add(key, position) == previousSize) {
                selection[count++] = position;
            }
        }
        return rows.select(selection, count);
    }

    /** Copies one key column for a range of groups. */
    void writeKeyColumn(int columnOfSet, int from, int count, ColumnVector destination) {
        for (int i = 0; i < count; i++) {
            destination.copy(i, keyRows.vector(from + i, columnOfSet), RowBuffer.position(from + i));
        }
    }

    /** Writes the results of an aggregate call for a range of groups. The call must have an accumulator. */
    void writeResults(int call, int from, int count, ColumnVector destination) {
        Accumulator accumulator = Objects.requireNonNull(accumulators[call]);
        for (int i = 0; i < count; i++) {
            accumulator.writeResult(from + i, destination, i);
        }
    }

    @Override
    public void close() {
        if (keys != null) {
            keys.close();
        }
        for (KeyTable table : distinct) {
            if (table != null) {
                table.close();
            }
        }
        for (Accumulator accumulator : accumulators) {
            if (accumulator != null) {
                accumulator.release();
            }
        }
        keyRows.close();
        memory.release(reservedBytes);
        reservedBytes = 0;
    }
}
