package org.tarndb.planner.exec.window;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** An evaluator for a non-aggregate window function over one partition (ISO/IEC 9075-2, subclause 6.11). */
final class WindowEvaluator implements CallEvaluator {
    private static final int NO_ROW = -1;

    private final WindowCall call;
    private final WindowPartition partition;
    private final FrameBounds frames;
    private final Cancellation cancellation;
    private final CountedRows counted;

    /** The first row of the partition whose argument of NTILE is not NULL. */
    private int firstTiledRow;

    WindowEvaluator(WindowCall call, WindowPartition partition, FrameBounds frames, ExecutionContext context) {
        this.cancellation = context.cancellation();
        this.counted = new CountedRows(call, partition, context);
        this.call = call;
        this.partition = partition;
        this.frames = frames;
    }

    @Override
    public void evaluate(int row, ColumnVector destination, int position) {
        cancellation.throwIfCancelled();
        if (row == 0) {
            counted.load();
            firstTiledRow = 0;
        }
        switch (call.function()) {
            case ROW_NUMBER -> setLong(destination, position, row + 1L);
            case RANK -> setLong(destination, position, rank(row));
            case DENSE_RANK -> setLong(destination, position, partition.group(row) + 1L);
            case PERCENT_RANK ->
                setDouble(
                        destination, position, partition.size() == 1 ? 0 : (rank(row) - 1.0) / (partition.size() - 1));
            case CUME_DIST ->
                setDouble(destination, position, (double) partition.groupEnd(partition.group(row)) / partition.size());
            case NTILE -> ntile(row, destination, position);
            case LAG -> lagOrLead(row, -1, destination, position);
            case LEAD -> lagOrLead(row, 1, destination, position);
            case FIRST_VALUE -> setValue(nth(row, 1), destination, position);
            case LAST_VALUE -> setValue(last(row), destination, position);
            case NTH_VALUE -> nthValue(row, destination, position);
            case AGGREGATE -> throw TarnException.internal("unexpected aggregate window function");
        }
    }

    private long rank(int row) {
        return partition.groupStart(partition.group(row)) + 1L;
    }

    private static void setLong(ColumnVector destination, int position, long value) {
        ((LongVector) destination).values()[position] = value;
    }

    private static void setDouble(ColumnVector destination, int position, double value) {
        ((DoubleVector) destination).values()[position] = value;
    }

    private void setValue(int row, ColumnVector destination, int position) {
        if (row == NO_ROW) {
            destination.setNull(position);
        } else {
            destination.copy(position, partition.vector(row, argument(0)), partition.position(row));
        }
    }

    private int argument(int index) {
        return call.arguments().get(index);
    }

    /** Computes NTILE. The first {@code size % buckets} buckets get one extra row. */
    private void ntile(int current, ColumnVector destination, int position) {
        Object value = partition.value(firstTiledRow, argument(0));
        if (value == null) {
            firstTiledRow++;
            destination.setNull(position);
            return;
        }
        int row = current - firstTiledRow;
        long buckets = requirePositive(value);
        long bucketSize = partition.size() / buckets;
        long largeBuckets = partition.size() % buckets;
        long rowsInLargeBuckets = largeBuckets * (bucketSize + 1);
        setLong(
                destination,
                position,
                row < rowsInLargeBuckets
                        ? row / (bucketSize + 1) + 1
                        : largeBuckets + (row - rowsInLargeBuckets) / bucketSize + 1);
    }

    private long requirePositive(Object value) {
        long count = ((Number) value).longValue();
        if (count <= 0) {
            throw new TarnException(
                    call.function() == WindowFunction.NTILE
                            ? ErrorCode.INVALID_ARGUMENT_FOR_NTILE
                            : ErrorCode.INVALID_ARGUMENT_FOR_NTH_VALUE,
                    "argument of " + call.function() + " must be greater than zero");
        }
        return count;
    }

    /** Computes LAG (direction -1) or LEAD (direction 1), using the default if the offset leaves the partition. */
    private void lagOrLead(int row, int direction, ColumnVector destination, int position) {
        long distance = 1;
        if (call.arguments().size() > 1) {
            Object value = partition.value(row, argument(1));
            if (value == null) {
                destination.setNull(position);
                return;
            }
            distance = ((Number) value).longValue();
        }
        int found = offsetRow(row, direction, distance);
        if (found == NO_ROW && call.arguments().size() > 2) {
            destination.copy(position, partition.vector(row, argument(2)), partition.position(row));
        } else {
            setValue(found, destination, position);
        }
    }

    private int offsetRow(int row, int direction, long distance) {
        long offset = direction * Math.max(-Integer.MAX_VALUE, Math.min(Integer.MAX_VALUE, distance));
        if (offset == 0) {
            return row;
        }
        long target = offset + (offset < 0 ? counted.before(row) : counted.before(row + 1) - 1);
        return target < 0 || target >= counted.size() ? NO_ROW : counted.row((int) target);
    }

    private void nthValue(int row, ColumnVector destination, int position) {
        Object value = partition.value(row, argument(1));
        if (value == null) {
            destination.setNull(position);
        } else {
            setValue(nth(row, requirePositive(value)), destination, position);
        }
    }

    /** Returns the nth row of the frame, skipping rows removed by EXCLUDE or IGNORE NULLS. */
    private int nth(int row, long n) {
        long remaining = n;
        for (Span span : spans(row)) {
            if (remaining <= span.size) {
                return counted.row((int) (span.first + remaining - 1));
            }
            remaining -= span.size;
        }
        return NO_ROW;
    }

    private int last(int row) {
        int last = NO_ROW;
        for (Span span : spans(row)) {
            last = span.size > 0 ? span.first + span.size - 1 : last;
        }
        return last == NO_ROW ? NO_ROW : counted.row(last);
    }

    /** A sequence of consecutive counted rows. */
    private record Span(int first, int size) {}

    /** Returns the parts of a row's frame in order. EXCLUDE TIES leaves the current row between two gaps. */
    private List<Span> spans(int row) {
        int from = frames.start(row);
        int to = frames.end(row);
        if (!frames.hasExclusion()) {
            return List.of(span(from, to));
        }
        return List.of(
                span(from, Math.min(to, frames.exclusionStart(row))),
                span(Math.max(from, row), Math.min(to, frames.excludes(row, row) ? row : row + 1)),
                span(Math.max(from, frames.exclusionEnd(row)), to));
    }

    private Span span(int from, int to) {
        int first = counted.before(from);
        return new Span(first, Math.max(0, counted.before(to) - first));
    }

    @Override
    public void release() {
        counted.close();
    }
}
