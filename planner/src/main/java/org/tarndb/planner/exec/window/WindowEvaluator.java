package org.tarndb.planner.exec.window;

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

    WindowEvaluator(WindowCall call, WindowPartition partition, FrameBounds frames, Cancellation cancellation) {
        this.cancellation = cancellation;
        this.call = call;
        this.partition = partition;
        this.frames = frames;
    }

    @Override
    public void evaluate(int row, ColumnVector destination, int position) {
        cancellation.throwIfCancelled();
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
    private void ntile(int row, ColumnVector destination, int position) {
        Object value = partition.value(0, argument(0));
        if (value == null) {
            destination.setNull(position);
            return;
        }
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
        int found = call.ignoreNulls() ? skipNulls(row, direction, distance) : offsetRow(row, direction, distance);
        if (found == NO_ROW && call.arguments().size() > 2) {
            destination.copy(position, partition.vector(row, argument(2)), partition.position(row));
        } else {
            setValue(found, destination, position);
        }
    }

    private int offsetRow(int row, int direction, long distance) {
        boolean outOfRange = distance > partition.size() || distance < -partition.size();
        long target = row + direction * distance;
        return outOfRange || target < 0 || target >= partition.size() ? NO_ROW : (int) target;
    }

    private int skipNulls(int row, int direction, long distance) {
        long remaining = Math.abs(Math.max(distance, -Integer.MAX_VALUE));
        int step = distance < 0 ? -direction : direction;
        int candidate = row;
        while (remaining > 0) {
            candidate += step;
            if (candidate < 0 || candidate >= partition.size()) {
                return NO_ROW;
            }
            remaining -= partition.isNull(candidate, argument(0)) ? 0 : 1;
        }
        return candidate;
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
        if (!frames.hasExclusion() && !call.ignoreNulls()) {
            int start = frames.start(row);
            return n <= frames.end(row) - start ? (int) (start + n - 1) : NO_ROW;
        }
        long remaining = n;
        for (int candidate = frames.start(row), end = frames.end(row); candidate < end; candidate++) {
            if (isEligible(row, candidate) && --remaining == 0) {
                return candidate;
            }
        }
        return NO_ROW;
    }

    private int last(int row) {
        for (int candidate = frames.end(row) - 1, start = frames.start(row); candidate >= start; candidate--) {
            if (isEligible(row, candidate)) {
                return candidate;
            }
        }
        return NO_ROW;
    }

    private boolean isEligible(int row, int candidate) {
        return !frames.excludes(row, candidate) && !(call.ignoreNulls() && partition.isNull(candidate, argument(0)));
    }
}
