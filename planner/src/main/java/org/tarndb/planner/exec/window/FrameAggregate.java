package org.tarndb.planner.exec.window;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.aggregate.Accumulator;
import org.tarndb.planner.exec.aggregate.Accumulators;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * An evaluator for an aggregate over the window frames of one partition. It adds the rows that enter the frame and
 * removes those that leave it. If the accumulator cannot remove a row, the aggregate is recomputed.
 */
final class FrameAggregate {
    private static final String NAME = "Window";

    private final AggregateCall call;
    private final List<SqlType> inputTypes;
    private final WindowPartition partition;
    private final FrameBounds frames;
    private final ExecutionContext context;
    private final int[] stateColumns;
    private final int[] distinctColumns;
    private Accumulator accumulator;
    private @Nullable KeyTable seen;
    private int start;
    /** The exclusive end of the rows added to the accumulator. */
    private int end;

    FrameAggregate(
            AggregateCall call,
            List<SqlType> inputTypes,
            WindowPartition partition,
            FrameBounds frames,
            ExecutionContext context) {
        this.call = call;
        this.inputTypes = inputTypes;
        this.partition = partition;
        this.frames = frames;
        this.context = context;
        this.stateColumns = call.stateColumns();
        this.distinctColumns = call.distinctColumns();
        this.accumulator = newAccumulator();
    }

    private Accumulator newAccumulator() {
        Accumulator created = Accumulators.of(call, inputTypes, context);
        created.ensureCapacity(1);
        if (call.distinct()) {
            List<ComparisonType> commonTypes = KeyTable.comparisonTypes(
                    Arrays.stream(distinctColumns).mapToObj(inputTypes::get).toList());
            seen = KeyTable.of(commonTypes, context.memory(), NAME);
        }
        return created;
    }

    /** Writes the aggregate over a row's frame to a vector position. Rows and positions must be consecutive. */
    void evaluate(int row, ColumnVector destination, int position) {
        int from = frames.start(row);
        int to = Math.max(from, frames.end(row));
        if (row > 0 && !frames.hasExclusion() && from == start && to == end) {
            destination.copy(position, destination, position - 1);
            return;
        }
        while (start < from && from < end && !frames.hasExclusion() && remove(start)) {
            start++;
        }
        if (frames.hasExclusion() || from != start || to < end) {
            context.cancellation().throwIfCancelled();
            release();
            accumulator = newAccumulator();
            start = from;
            end = from;
        }
        for (; end < to; end++) {
            if (!frames.excludes(row, end)) {
                add(end);
            }
        }
        accumulator.writeResult(0, destination, position);
    }

    private void add(int row) {
        if (passesFilter(row) && (seen == null || isNew(seen, row))) {
            accumulator.add(vectors(row, stateColumns), partition.position(row), 0);
        }
    }

    private boolean remove(int row) {
        return !passesFilter(row)
                || (seen == null && accumulator.remove(vectors(row, stateColumns), partition.position(row), 0));
    }

    private boolean passesFilter(int row) {
        return call.filter() == AggregateCall.NO_FILTER || Boolean.TRUE.equals(partition.value(row, call.filter()));
    }

    private boolean isNew(KeyTable table, int row) {
        ColumnVector[] arguments = vectors(row, distinctColumns);

        int before = table.size();
        return table.add(arguments, partition.position(row)) == before;
    }

    private ColumnVector[] vectors(int row, int[] columns) {
        ColumnVector[] vectors = new ColumnVector[columns.length];
        for (int i = 0; i < columns.length; i++) {
            vectors[i] = partition.vector(row, columns[i]);
        }
        return vectors;
    }

    void release() {
        accumulator.release();
        if (seen != null) {
            seen.close();
        }
    }
}
