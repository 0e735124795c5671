package org.tarndb.planner.exec.window;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeySet;
import org.tarndb.planner.exec.aggregate.Accumulator;
import org.tarndb.planner.exec.aggregate.Accumulators;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * An evaluator for an aggregate over window frames. It takes constant amortized time per row, except for DISTINCT and
 * collecting aggregates.
 */
final class FrameAggregate implements CallEvaluator {
    /** The accumulator group that holds the current frame. */
    private static final int RESULT = 0;
    /** Floating-point frames up to this size are added from left to right, so that they round exactly as in PostgreSQL. */
    private static final int MAX_RECOMPUTED_ROWS = 64;

    private final AggregateCall call;
    private final WindowPartition partition;
    private final FrameBounds frames;
    private final ExecutionContext context;
    private final int[] stateColumns;
    private final int[] distinctColumns;
    private final Reservation memory;
    private final Accumulator accumulator;
    private final @Nullable KeySet seen;
    /** The frame, or its part before the excluded rows. */
    private final SlidingRange head;
    /** The part of the frame after the excluded rows. */
    private final SlidingRange tail;

    private int start;
    private int end;
    private @Nullable Object result;

    FrameAggregate(
            AggregateCall call,
            List<SqlType> inputTypes,
            WindowPartition partition,
            FrameBounds frames,
            ExecutionContext context) {
        this.call = call;
        this.partition = partition;
        this.frames = frames;
        this.context = context;
        this.stateColumns = call.stateColumns();
        this.distinctColumns = call.distinctColumns();
        this.memory = context.memory().newReservation();
        this.accumulator = Accumulators.of(call, inputTypes, memory, context);
        this.seen = call.distinct()
                ? new KeySet(call.arguments().stream().map(inputTypes::get).toList(), context)
                : null;
        this.head = new SlidingRange(accumulator, slot -> 2 * slot + 1, this::add);
        this.tail = new SlidingRange(accumulator, slot -> 2 * slot + 2, this::add);
        accumulator.ensureCapacity(1);
    }

    @Override
    public void evaluate(int row, ColumnVector destination, int position) {
        int from = frames.start(row);
        int to = Math.max(from, frames.end(row));
        boolean extendsPrevious = row > 0 && !frames.hasExclusion() && from == start && to >= end;
        if (extendsPrevious && to == end) {
            destination.set(position, result);
            return;
        }
        if (row == 0) {
            head.reset();
            tail.reset();
        }
        if (extendsPrevious && !accumulator.isBuffering()) {
            addFrame(row, end, to);
        } else {
            compute(row, from, to);
        }
        start = from;
        end = to;
        accumulator.writeResult(RESULT, destination, position);
        result = destination.get(position);
    }

    private void compute(int row, int from, int to) {
        accumulator.clear(RESULT);
        if (seen != null) {
            seen.clear();
        }
        if (seen != null
                || !accumulator.isMergeable()
                || (call.type().kind().isApproximate() && to - from <= MAX_RECOMPUTED_ROWS)) {
            addFrame(row, from, to);
        } else if (frames.hasExclusion()) {
            head.mergeInto(RESULT, from, Math.min(to, frames.exclusionStart(row)));
            addFrame(row, Math.max(from, row), Math.min(to, row + 1));
            tail.mergeInto(RESULT, Math.max(from, frames.exclusionEnd(row)), to);
        } else {
            head.mergeInto(RESULT, from, to);
        }
    }

    private void addFrame(int row, int from, int to) {
        for (int other = from; other < to; other++) {
            if (!frames.excludes(row, other)) {
                add(other, RESULT);
            }
        }
    }

    private void add(int row, int group) {
        context.cancellation().throwIfCancelled();
        Batch batch = partition.batch(row);
        int position = partition.position(row);
        boolean passes = call.filter() == AggregateCall.NO_FILTER
                || Boolean.TRUE.equals(batch.column(call.filter()).get(position));
        if (passes && (seen == null || seen.add(batch.project(distinctColumns).columns(), position))) {
            accumulator.add(batch.project(stateColumns).columns(), position, group);
        }
    }

    @Override
    public void release() {
        accumulator.release();
        memory.release();
        if (seen != null) {
            seen.close();
        }
    }
}
