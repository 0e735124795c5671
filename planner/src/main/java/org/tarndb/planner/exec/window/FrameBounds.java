package org.tarndb.planner.exec.window;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The window frame boundaries for the rows of one partition. A frame consists of the rows from {@link #start}
 * (inclusive) to {@link #end} (exclusive), minus those removed by an EXCLUDE clause.
 */
final class FrameBounds {
    private final WindowFrame frame;
    private final WindowPartition partition;
    /** The offset in rows or peer groups. Unused for RANGE frames. */
    private final long startOffset;

    private final long endOffset;
    private final @Nullable RangeBound startRange;
    private final @Nullable RangeBound endRange;

    FrameBounds(WindowFrame frame, WindowPartition partition, Window plan, ExecutionContext context) {
        this.frame = frame;
        this.partition = partition;
        boolean range = frame.unit() == WindowFrame.Unit.RANGE;
        this.startOffset = range ? 0 : offset(frame.start(), context);
        this.endOffset = range ? 0 : offset(frame.end(), context);
        this.startRange = range ? RangeBound.of(frame.start(), plan, context) : null;
        this.endRange = range ? RangeBound.of(frame.end(), plan, context) : null;
    }

    private static long offset(WindowFrame.Bound bound, ExecutionContext context) {
        if (bound.offset() == null) {
            return 0;
        }
        Object value = bound.offset().value(context);
        Object count = Casts.cast(value, bound.offset().source().type(), SqlType.BIGINT);
        if (count == null || (Long) count < 0) {
            throw invalidOffset(value);
        }
        return (Long) count;
    }

    static TarnException invalidOffset(@Nullable Object value) {
        return new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE, "frame offset must not be " + (value == null ? "null" : "negative"));
    }

    int start(int row) {
        int group = partition.group(row);
        return switch (frame.start().kind()) {
            case UNBOUNDED_PRECEDING -> 0;
            case UNBOUNDED_FOLLOWING -> partition.size();
            case CURRENT_ROW -> frame.unit() == WindowFrame.Unit.ROWS ? row : partition.groupStart(group);
            case PRECEDING -> offsetStart(row, -startOffset);
            case FOLLOWING -> offsetStart(row, startOffset);
        };
    }

    private int offsetStart(int row, long offset) {
        return switch (frame.unit()) {
            case ROWS -> clamp(row + limitOffset(offset), partition.size());
            case GROUPS -> partition.groupStart(clamp(partition.group(row) + limitOffset(offset), partition.groups()));
            case RANGE -> Objects.requireNonNull(startRange).start(partition, row);
        };
    }

    /** Returns the exclusive end of a row's frame. */
    int end(int row) {
        int group = partition.group(row);
        return switch (frame.end().kind()) {
            case UNBOUNDED_PRECEDING -> 0;
            case UNBOUNDED_FOLLOWING -> partition.size();
            case CURRENT_ROW -> frame.unit() == WindowFrame.Unit.ROWS ? row + 1 : partition.groupEnd(group);
            case PRECEDING -> offsetEnd(row, -endOffset);
            case FOLLOWING -> offsetEnd(row, endOffset);
        };
    }

    private int offsetEnd(int row, long offset) {
        return switch (frame.unit()) {
            case ROWS -> clamp(row + limitOffset(offset) + 1, partition.size());
            case GROUPS ->
                partition.groupStart(clamp(partition.group(row) + limitOffset(offset) + 1, partition.groups()));
            case RANGE -> Objects.requireNonNull(endRange).end(partition, row);
        };
    }

    /** Limits an offset so that adding a row number to it cannot overflow. */
    private static long limitOffset(long offset) {
        return Math.max(-Integer.MAX_VALUE, Math.min(Integer.MAX_VALUE, offset));
    }

    private static int clamp(long row, int size) {
        return (int) Math.max(0, Math.min(size, row));
    }

    /** Returns whether the EXCLUDE clause removes {@code other} from the frame of {@code row}. */
    boolean excludes(int row, int other) {
        return switch (frame.exclusion()) {
            case NO_OTHERS -> false;
            case CURRENT_ROW -> other == row;
            case GROUP -> partition.group(other) == partition.group(row);
            case TIES -> other != row && partition.group(other) == partition.group(row);
        };
    }

    boolean hasExclusion() {
        return frame.exclusion() != WindowFrame.Exclusion.NO_OTHERS;
    }
}
