package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.function.Decimals;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The accumulator for SUM and AVG, with one subclass for each representation of the running sum. */
abstract class SumAccumulator extends Accumulator {
    private final AggregateCall call;

    /** Whether all values have the same scale. Otherwise a removed value could leave its scale in the sum. */
    private final boolean fixedScale;

    private long[] counts = new long[0];

    private SumAccumulator(AggregateCall call, boolean fixedScale) {
        this.fixedScale = fixedScale;
        this.call = call;
    }

    static Accumulator of(AggregateCall call, SqlType argument) {
        return switch (argument.kind()) {
            case REAL, DOUBLE_PRECISION -> new FloatSum(call);
            case DECIMAL -> new ObjectSum<>(call, argument, BigDecimal.class, BigDecimal.ZERO, BigDecimal::add);
            case INTERVAL -> new ObjectSum<>(call, argument, Interval.class, Interval.ZERO, Interval::plus);
            default -> new IntegerSum(call);
        };
    }

    /** Adds a value that is not NULL. */
    abstract void addValue(ColumnVector values, int position, int group);

    /** Returns the sum as a BigDecimal, Double or Interval. */
    abstract Object sum(int group);

    @Override
    void grow(int groups) {
        counts = Arrays.copyOf(counts, groups);
    }

    @Override
    public final void add(ColumnVector[] arguments, int position, int group) {
        if (!arguments[0].isNull(position)) {
            addValue(arguments[0], position, group);
            counts[group]++;
        }
    }

    @Override
    public final boolean remove(ColumnVector[] arguments, int position, int group) {
        Object value = arguments[0].get(position);
        Object inverse = null;
        if (value instanceof Long integer && integer != Long.MIN_VALUE) {
            inverse = -integer;
        } else if (value instanceof BigDecimal decimal && fixedScale) {
            inverse = decimal.negate();
        }
        if (inverse != null) {
            addValue(ColumnVector.constant(arguments[0].representation(), inverse, 1), 0, group);
            counts[group]--;
        }
        return value == null || inverse != null;
    }

    @Override
    public final void writeResult(int group, ColumnVector destination, int position) {
        if (counts[group] == 0) {
            destination.setNull(position);
            return;
        }
        Object result = call.function() == AggregateFunction.AVG ? average(sum(group), counts[group]) : sum(group);
        destination.set(
                position, result instanceof BigDecimal ? Casts.cast(result, SqlType.NUMERIC, call.type()) : result);
    }

    private static Object average(Object sum, long count) {
        if (sum instanceof BigDecimal exact) {
            return Decimals.divide(exact, BigDecimal.valueOf(count));
        }
        return sum instanceof Interval interval ? interval.divide((double) count) : (Double) sum / count;
    }

    /** Exact integer sums. Each sum is kept in a long and carried into a BigDecimal when it would overflow. */
    private static final class IntegerSum extends SumAccumulator {
        private long[] sums = new long[0];
        private @Nullable BigDecimal[] carried = new @Nullable BigDecimal[0];

        IntegerSum(AggregateCall call) {
            super(call, true);
        }

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums = Arrays.copyOf(sums, groups);
            carried = Arrays.copyOf(carried, groups);
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            long value = ((LongVector) values).values()[position];
            long sum = sums[group] + value;
            if (((sums[group] ^ sum) & (value ^ sum)) < 0) {
                carried[group] = sum(group);
                sum = value;
            }
            sums[group] = sum;
        }

        @Override
        BigDecimal sum(int group) {
            BigDecimal carry = carried[group];
            BigDecimal rest = BigDecimal.valueOf(sums[group]);
            return carry == null ? rest : carry.add(rest);
        }
    }

    /** Floating-point sums in the precision of the result type. Overflow to infinity is an error. */
    private static final class FloatSum extends SumAccumulator {
        private final SqlType type;
        private double[] sums = new double[0];

        FloatSum(AggregateCall call) {
            super(call, false);
            this.type = call.type();
        }

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums = Arrays.copyOf(sums, groups);
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            double value = ((DoubleVector) values).values()[position];
            double sum = type.kind() == TypeKind.REAL ? (float) (sums[group] + value) : sums[group] + value;
            if (Double.isInfinite(sum) && Double.isFinite(value) && Double.isFinite(sums[group])) {
                throw ArithmeticErrors.overflow("sum", type);
            }
            sums[group] = sum;
        }

        @Override
        Object sum(int group) {
            return sums[group];
        }
    }

    /** Sums of decimals or intervals. */
    private static final class ObjectSum<T> extends SumAccumulator {
        private final Class<T> type;
        private final T zero;
        private final BinaryOperator<T> addition;
        private final List<T> sums = new ArrayList<>();

        ObjectSum(AggregateCall call, SqlType argument, Class<T> type, T zero, BinaryOperator<T> addition) {
            super(call, argument.precision() != SqlType.UNSPECIFIED);
            this.type = type;
            this.zero = zero;
            this.addition = addition;
        }

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums.addAll(Collections.nCopies(groups - sums.size(), zero));
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            sums.set(group, addition.apply(sums.get(group), type.cast(Objects.requireNonNull(values.get(position)))));
        }

        @Override
        Object sum(int group) {
            return sums.get(group);
        }
    }
}
