package org.tarndb.planner.exec.window;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.ZonedTimes;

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
                value == null ? ErrorCode.NULL_VALUE_NOT_ALLOWED : ErrorCode.INVALID_FRAME_OFFSET,
                "frame offset must not be " + (value == null ? "null" : "negative"));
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

    /** Returns the first row that an EXCLUDE clause can remove. */
    int exclusionStart(int row) {
        return frame.exclusion() == WindowFrame.Exclusion.CURRENT_ROW
                ? row
                : partition.groupStart(partition.group(row));
    }

    int exclusionEnd(int row) {
        return frame.exclusion() == WindowFrame.Exclusion.CURRENT_ROW
                ? row + 1
                : partition.groupEnd(partition.group(row));
    }

    /**
     * An {@code offset PRECEDING} or {@code offset FOLLOWING} bound of a RANGE frame.
     *
     * <p>The offset is applied to the current row's sort key, and the boundary is found by moving from the previous
     * row's boundary. If the sort key is NULL, the boundary is the edge of the row's peer group. If the arithmetic
     * overflows, the boundary lies beyond all non-NULL keys.
     */
    private static final class RangeBound {
        private final SortKey key;
        private final SqlType keyType;
        private final CompiledExpr target;
        private final ComparisonType commonType;
        /** True for FOLLOWING, false for PRECEDING. */
        private final boolean following;

        private final ExecutionContext context;
        private int boundary;

        private RangeBound(
                SortKey key, SqlType keyType, CompiledExpr target, boolean following, ExecutionContext context) {
            this.key = key;
            this.keyType = keyType;
            this.target = target;
            this.commonType = ComparisonType.of(keyType, target.source().type());
            this.following = following;
            this.context = context;
        }

        /** Creates the bound, or returns null if it has no offset. */
        static @Nullable RangeBound of(WindowFrame.Bound bound, Window plan, ExecutionContext context) {
            CompiledExpr offset = bound.offset();
            if (offset == null) {
                return null;
            }

            Object value = offset.value(context);
            if (value == null || isNegativeOrNaN(value)) {
                throw FrameBounds.invalidOffset(value);
            }
            SortKey key = plan.order().get(0);
            SqlType keyType = plan.input().outputTypes().get(key.column());
            boolean following = bound.kind() == WindowFrame.BoundKind.FOLLOWING;
            Expr distance = offset.source();
            if (keyType.kind().isTimeOfDay()) {
                // A bound must not wrap around at midnight, so times are treated as timestamps on the first day.
                long micros = ((Interval) value).micros();
                micros = keyType.kind() == TypeKind.TIME ? micros : ZonedTimes.distance(micros);
                keyType = SqlType.TIMESTAMP;
                distance = new Literal(SqlType.INTERVAL, Interval.ofMicros(micros));
            }
            Expr column = new ColumnRef(0, keyType, true);
            if (keyType.kind().isInteger()) {
                // A bound may lie outside the range of the key's type.
                column = new CastExpr(column, SqlType.NUMERIC);
            }
            Expr sum = Call.of(following == key.descending() ? "-" : "+", column, distance);
            return new RangeBound(key, keyType, ExprCompiler.compile(sum), following, context);
        }

        private static boolean isNegativeOrNaN(Object value) {
            return value instanceof Interval interval
                    ? interval.compareTo(Interval.ZERO) < 0
                    : !(Numbers.toDouble(value) >= 0);
        }

        private static boolean isNaN(@Nullable Object value) {
            return value == NonFinite.NAN || (value instanceof Double number && number.isNaN());
        }

        /** Returns the first row at or after the bound. */
        int start(WindowPartition partition, int row) {
            return partition.isNull(row, key.column())
                    ? partition.groupStart(partition.group(row))
                    : search(partition, row, false);
        }

        /** Returns the first row after the bound. */
        int end(WindowPartition partition, int row) {
            return partition.isNull(row, key.column())
                    ? partition.groupEnd(partition.group(row))
                    : search(partition, row, true);
        }

        private int search(WindowPartition partition, int row, boolean after) {
            Object bound = target(partition, row);
            if (bound == null) {
                return nonNullEdge(partition, following);
            }
            if (isNaN(bound) && !isNaN(partition.value(row, key.column()))) {
                // An infinite offset from the opposite infinity reaches every value but NaN.
                double limit = after == key.descending() ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
                bound = bound instanceof Double ? (Object) limit : NonFinite.of(limit);
            }
            int threshold = after ? 1 : 0;
            boundary = Math.min(boundary, partition.size());
            while (boundary > 0 && compare(partition, boundary - 1, bound) >= threshold) {
                boundary--;
            }
            while (boundary < partition.size() && compare(partition, boundary, bound) < threshold) {
                boundary++;
            }
            return boundary;
        }

        /** Returns the sort key plus or minus the offset, converted for comparison, or null if an exact type overflows. */
        private @Nullable Object target(WindowPartition partition, int row) {
            ColumnVector keyVector = ColumnVector.of(keyType.representation(), 1);
            keyVector.copy(0, partition.vector(row, key.column()), partition.position(row));
            try {
                Object sum = target.evaluate(Batch.of(new ColumnVector[] {keyVector}, 1), context)
                        .get(0);
                return sum == null
                        ? null
                        : commonType.convert(
                                sum, target.source().type(), context.session().zone());
            } catch (TarnException e) {
                if (e.code() == ErrorCode.NUMERIC_OUT_OF_RANGE || e.code() == ErrorCode.DATETIME_OVERFLOW) {
                    double infinity =
                            following == key.descending() ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
                    return keyType.kind().isApproximate() ? infinity : null;
                }
                throw e;
            }
        }

        /** Returns the start or the exclusive end of the rows whose sort key is not NULL. */
        private int nonNullEdge(WindowPartition partition, boolean end) {
            boolean nullsAtEdge = end != key.nullsFirst();
            if (!nullsAtEdge) {
                return end ? partition.size() : 0;
            }
            int outermost = end ? partition.size() - 1 : 0;
            if (!partition.isNull(outermost, key.column())) {
                return end ? partition.size() : 0;
            }
            int group = partition.group(outermost);
            return end ? partition.groupStart(group) : partition.groupEnd(group);
        }

        private int compare(WindowPartition partition, int row, Object bound) {
            Object value = partition.value(row, key.column());
            if (value == null) {
                return key.nullsFirst() ? -1 : 1;
            }
            Object comparable =
                    commonType.convert(value, keyType, context.session().zone());
            int order = Integer.signum(commonType.compare(comparable, bound));
            return key.descending() ? -order : order;
        }
    }
}
