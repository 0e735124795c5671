package org.tarndb.planner.exec.window;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * An {@code offset PRECEDING} or {@code offset FOLLOWING} bound of a RANGE frame.
 *
 * <p>The offset is applied to the current row's sort key, and the boundary is found by binary search. If the sort key
 * is NULL, the boundary is the edge of the row's peer group. If the arithmetic overflows, the boundary lies beyond all
 * non-NULL keys.
 */
final class RangeBound {
    private final SortKey key;
    private final SqlType keyType;
    private final CompiledExpr target;
    private final ComparisonType commonType;
    /** True for FOLLOWING, false for PRECEDING. */
    private final boolean following;

    private final ExecutionContext context;

    private RangeBound(SortKey key, SqlType keyType, CompiledExpr target, boolean following, ExecutionContext context) {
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
        if (plan.order().size() != 1) {
            throw new TarnException(
                    ErrorCode.INVALID_QUERY,
                    "RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column");
        }
        Object value = offset.value(context);
        if (value == null || isNegative(value)) {
            throw FrameBounds.invalidOffset(value);
        }
        SortKey key = plan.order().get(0);
        SqlType keyType = plan.input().outputTypes().get(key.column());
        boolean following = bound.kind() == WindowFrame.BoundKind.FOLLOWING;
        Expr sum = Call.of(
                following == key.descending() ? Function.SUBTRACT : Function.ADD,
                sumType(keyType, offset.source().type()),
                new ColumnRef(0, keyType, true),
                offset.source());
        return new RangeBound(key, keyType, ExprCompiler.compile(sum), following, context);
    }

    private static boolean isNegative(Object value) {
        return value instanceof Number number && number.doubleValue() < 0;
    }

    private static SqlType sumType(SqlType key, SqlType offset) {
        if (key.kind().isApproximate() || offset.kind().isApproximate()) {
            return SqlType.DOUBLE;
        }
        if (key.kind() == TypeKind.DATE && offset.kind() == TypeKind.INTERVAL_DAY_TIME) {
            return SqlType.TIMESTAMP;
        }
        if (key.kind().isNumeric()) {
            return SqlType.decimal(SqlType.MAX_DECIMAL_PRECISION, Math.max(key.scale(), offset.scale()));
        }
        return key;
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
        int low = 0;
        int high = partition.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(partition, middle, bound);
            if (order < 0 || (after && order == 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the sort key plus or minus the offset, converted for comparison, or null on overflow. */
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
                return null;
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
        Object comparable = commonType.convert(value, keyType, context.session().zone());
        int order = Integer.signum(commonType.compare(comparable, bound));
        return key.descending() ? -order : order;
    }
}
