package org.tarndb.planner.expr;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.Representation;

/** The evaluator for {@code =}, {@code <>}, {@code <}, {@code <=}, {@code >} and {@code >=}. */
final class ComparisonEvaluator extends CompiledExpr {
    private static final int LESS = 1;
    private static final int EQUAL = 2;
    private static final int GREATER = 4;

    private final ComparisonType commonType;
    private final CompiledExpr left;
    private final CompiledExpr right;
    /** A bit mask of the comparison results (LESS, EQUAL, GREATER) for which the operator is TRUE. */
    private final int accepted;

    /** Smaller batches do not repay the computation of a range. */
    private static final int MIN_RANGE_ROWS = 16;

    private record DecimalRange(
            BigDecimal value, int scale, @Nullable ValueRange range) {}

    /** The last result of {@link #selectedRange} for a decimal. A race only repeats the computation. */
    private @Nullable DecimalRange latest;

    ComparisonEvaluator(Call call) {
        super(call);
        this.accepted = acceptedOrderings((Intrinsic) call.function());
        ComparisonType type = ComparisonType.of(
                call.arguments().get(0).type(), call.arguments().get(1).type());
        this.commonType = accepted == EQUAL || accepted == (LESS | GREATER) ? type.forEquality() : type;
        this.left = CoercionEvaluator.of(call.arguments().get(0), commonType);
        this.right = CoercionEvaluator.of(call.arguments().get(1), commonType);
    }

    private static int acceptedOrderings(Intrinsic function) {
        return switch (function) {
            case EQUAL -> EQUAL;
            case NOT_EQUAL -> LESS | GREATER;
            case LESS -> LESS;
            case LESS_OR_EQUAL -> LESS | EQUAL;
            case GREATER -> GREATER;
            case GREATER_OR_EQUAL -> GREATER | EQUAL;
            default -> throw new IllegalArgumentException(function + " is not a comparison");
        };
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        ColumnVector a = left.evaluate(input, context);
        ColumnVector b = right.evaluate(input, context);
        BooleanVector result = new BooleanVector(input.positions());

        unionNulls(input, a, b, result);
        switch (commonType.representation()) {
            case LONG -> compareLongs(input, ((LongVector) a).values(), ((LongVector) b).values(), result.values());
            case DOUBLE ->
                compareDoubles(input, ((DoubleVector) a).values(), ((DoubleVector) b).values(), result.values());
            case BOOLEAN, OBJECT -> compareObjects(input, a, b, result);
        }
        return result;
    }

    @Override
    public int select(Batch input, EvaluationContext context, int[] selection) {
        CompiledExpr constant = input.size() < MIN_RANGE_ROWS ? null : constantOperand();
        if (constant != null && otherThan(constant) instanceof ColumnRef.ColumnEvaluator column) {
            ColumnVector vector = column.evaluate(input, context);
            long[] values = vector.longs();
            int scale = vector instanceof DecimalVector decimals ? decimals.scale() : 0;
            ValueRange range = values == null ? null : selectedRange(constant, constant.value(context), scale);
            if (values != null && range != null) {
                return range.select(values, vector.nulls(), input, selection);
            }
        }
        return super.select(input, context, selection);
    }

    /** Returns the longs or unscaled decimals for which the comparison is TRUE, or null if they are unknown. */
    private @Nullable ValueRange selectedRange(CompiledExpr constant, @Nullable Object value, int scale) {
        if (value instanceof Long number && scale == 0) {
            return accepted(new ValueRange(number, number), constant, true);
        }
        if (!(value instanceof BigDecimal decimal)) {
            return null;
        }
        DecimalRange known = latest;
        if (known == null || known.scale != scale || !known.value.equals(decimal)) {
            ValueRange equal = ValueRange.ofDecimal(decimal, scale);
            known = new DecimalRange(decimal, scale, equal == null ? null : accepted(equal, constant, true));
            latest = known;
        }
        return known.range;
    }

    @Override
    public @Nullable ValueRange summaryRange(EvaluationContext context) {
        CompiledExpr constant = constantOperand();
        if (constant == null || !(otherThan(constant) instanceof ColumnRef.ColumnEvaluator column)) {
            return null;
        }
        Object value = constant.value(context);
        ValueRange equal = value == null
                ? null
                : ValueRange.summariesOf(value, column.source().type(), commonType.target());
        return equal == null ? null : accepted(equal, constant, !(value instanceof String));
    }

    /** Returns the operand that is the same for all rows, or null if there is none or the operator is {@code <>}. */
    private @Nullable CompiledExpr constantOperand() {
        return accepted == (LESS | GREATER)
                ? null
                : right.isRowIndependent() ? right : left.isRowIndependent() ? left : null;
    }

    private CompiledExpr otherThan(CompiledExpr operand) {
        return operand == left ? right : left;
    }

    /**
     * Returns the range of the other operand in which the comparison can be TRUE.
     *
     * @param equal the range in which it can equal the constant
     * @param isExact whether it does equal the constant throughout that range
     */
    private ValueRange accepted(ValueRange equal, CompiledExpr constant, boolean isExact) {
        boolean isStrict = isExact && (accepted & EQUAL) == 0;
        if (accepted == EQUAL) {
            return equal;
        } else if (((accepted & LESS) != 0) == (constant == right)) {
            return isStrict && equal.min() == Long.MIN_VALUE
                    ? ValueRange.EMPTY
                    : new ValueRange(Long.MIN_VALUE, isStrict ? equal.min() - 1 : equal.max());
        }
        return isStrict && equal.max() == Long.MAX_VALUE
                ? ValueRange.EMPTY
                : new ValueRange(isStrict ? equal.max() + 1 : equal.min(), Long.MAX_VALUE);
    }

    @Override
    @Nullable
    Object scalar(@Nullable Object[] row, EvaluationContext context) {
        if (commonType.representation() != Representation.LONG) {
            return super.scalar(row, context);
        }
        Object a = left.scalar(row, context);
        Object b = right.scalar(row, context);
        return a == null || b == null ? null : accepts(Long.compare((Long) a, (Long) b));
    }

    private boolean accepts(int order) {
        return (accepted >> (Integer.signum(order) + 1) & 1) != 0;
    }

    private void compareLongs(Batch input, long[] a, long[] b, boolean[] result) {
        int size = input.size();
        for (int row = 0; row < size; row++) {
            int i = input.position(row);
            result[i] = (accepted >> (a[i] >= b[i] ? 1 : 0) >> (a[i] > b[i] ? 1 : 0) & 1) != 0;
        }
    }

    /** Compares the values at their common scale, as 128-bit integers. */
    private void compareDecimals(Batch input, DecimalVector a, DecimalVector b, boolean[] result) {
        long leftFactor = a.factorTo(b.scale());
        long rightFactor = b.factorTo(a.scale());
        for (int row = 0; row < input.size(); row++) {
            int i = input.position(row);
            long x = a.values()[i];
            long y = b.values()[i];
            int high = Long.compare(Math.multiplyHigh(x, leftFactor), Math.multiplyHigh(y, rightFactor));
            result[i] = accepts(high != 0 ? high : Long.compareUnsigned(x * leftFactor, y * rightFactor));
        }
    }

    private void compareDoubles(Batch input, double[] a, double[] b, boolean[] result) {
        int size = input.size();
        for (int row = 0; row < size; row++) {
            int i = input.position(row);
            result[i] = accepts(Numbers.compareDoubles(a[i], b[i]));
        }
    }

    private void compareObjects(Batch input, ColumnVector a, ColumnVector b, BooleanVector result) {
        boolean[] values = result.values();
        if (a instanceof DecimalVector first && b instanceof DecimalVector second) {
            compareDecimals(input, first, second, values);
            return;
        }
        for (int row = 0; row < input.size(); row++) {
            int i = input.position(row);
            Object x = a.get(i);
            Object y = b.get(i);
            if (x != null && y != null) {
                values[i] = accepts(commonType.compare(x, y));
            }
        }
    }
}
