package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.function.Decimals;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.MoneyType;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The accumulator for SUM and AVG, with one subclass for each representation of the running sum. */
abstract class SumAccumulator extends Accumulator {
    final AggregateCall call;
    long[] counts = new long[0];

    private SumAccumulator(AggregateCall call) {
        this.call = call;
    }

    static Accumulator of(AggregateCall call, SqlType argument) {
        return switch (argument.kind()) {
            case REAL, DOUBLE_PRECISION -> new FloatSum(call);
            case INTERVAL -> new IntervalSum(call);
            default -> new ExactSum(call);
        };
    }
    /** Adds a value that is not NULL. */
    abstract void addValue(ColumnVector values, int position, int group);
    /** Returns the sum as a NUMERIC value, Double or Interval. */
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
    public void clear(int group) {
        counts[group] = 0;
    }

    @Override
    void merge(int target, Accumulator other, int source) {
        counts[target] += ((SumAccumulator) other).counts[source];
    }

    @Override
    public final void writeResult(int group, ColumnVector destination, int position) {
        if (counts[group] == 0) {
            destination.setNull(position);
            return;
        }
        Object result = call.function() == AggregateFunction.AVG ? average(sum(group), counts[group]) : sum(group);
        if (call.type().kind() == TypeKind.MONEY) {
            result = ((BigDecimal) result).multiply(MoneyType.toDecimal(1));
        }
        destination.set(
                position, result instanceof BigDecimal ? Casts.cast(result, SqlType.NUMERIC, call.type()) : result);
    }

    private static Object average(Object sum, long count) {
        if (sum instanceof BigDecimal exact) {
            return Decimals.divide(exact, BigDecimal.valueOf(count));
        }
        if (sum instanceof NonFinite) {
            return sum;
        }
        return sum instanceof Interval interval ? interval.divide((double) count) : (Double) sum / count;
    }
    /**
     * Sums of integers or decimals. Each is kept in a long, and carried into a BigDecimal when it would overflow or
     * change its scale.
     */
    private static final class ExactSum extends SumAccumulator {
        private static final long UNSCALED_LIMIT = 1_000_000_000_000_000_000L;

        private long[] sums = new long[0];
        private byte[] scales = new byte[0];
        private @Nullable Object[] carried = new @Nullable Object[0];

        ExactSum(AggregateCall call) {
            super(call);
        }

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums = Arrays.copyOf(sums, groups);
            scales = Arrays.copyOf(scales, groups);
            carried = Arrays.copyOf(carried, groups);
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            if (values instanceof LongVector longs) {
                addUnscaled(group, longs.values()[position], 0);
            } else if (values instanceof DecimalVector decimals) {
                addUnscaled(group, decimals.values()[position], decimals.scale());
            } else {
                carry(group, values.get(position));
            }
        }

        @Override
        void addAll(Batch rows, ColumnVector[] arguments, int[] groups) {
            ColumnVector vector = arguments[0];
            if (vector instanceof LongVector longs) {
                addAll(rows, longs.values(), vector.nulls(), 0, groups);
            } else if (vector instanceof DecimalVector decimals) {
                addAll(rows, decimals.values(), vector.nulls(), decimals.scale(), groups);
            } else {
                super.addAll(rows, arguments, groups);
            }
        }

        private void addAll(Batch rows, long[] values, boolean @Nullable [] nulls, int scale, int[] groups) {
            for (int row = 0; row < rows.size(); row++) {
                int position = rows.position(row);
                if (nulls == null || !nulls[position]) {
                    addUnscaled(groups[position], values[position], scale);
                    counts[groups[position]]++;
                }
            }
        }

        private void addUnscaled(int group, long value, int scale) {
            long sum = sums[group] + value;
            if (scale != scales[group] || ((sums[group] ^ sum) & (value ^ sum)) < 0) {
                restart(group, scale);
                sum = value;
            }
            sums[group] = sum;
        }

        private void restart(int group, int scale) {
            if (sums[group] != 0 || scales[group] > scale) {
                carry(group, BigDecimal.valueOf(sums[group], scales[group]));
            }
            scales[group] = (byte) scale;
        }

        /** Leaves the sums unboxed if all of them are small and have the same scale. */
        @Override
        ColumnVector results(int firstGroup, int count, SqlType type) {
            boolean isDecimal = type.equals(SqlType.NUMERIC);
            int scale = isDecimal ? scales[firstGroup] : 0;
            boolean fits = call.function() == AggregateFunction.SUM && (isDecimal || type.equals(SqlType.BIGINT));
            for (int group = firstGroup; fits && group < firstGroup + count; group++) {
                fits = counts[group] > 0
                        && carried[group] == null
                        && scales[group] == scale
                        && sums[group] > -UNSCALED_LIMIT
                        && sums[group] < UNSCALED_LIMIT;
            }
            if (!fits) {
                return super.results(firstGroup, count, type);
            }
            ColumnVector results = isDecimal ? new DecimalVector(count, scale) : new LongVector(count);
            long[] values =
                    results instanceof DecimalVector decimals ? decimals.values() : ((LongVector) results).values();
            System.arraycopy(sums, firstGroup, values, 0, count);
            return results;
        }

        private void carry(int group, @Nullable Object value) {
            Object current = carried[group];
            if (value != null) {
                carried[group] = current == null ? value : Decimals.add(current, value);
            }
        }

        @Override
        public void clear(int group) {
            super.clear(group);
            sums[group] = 0;
            scales[group] = 0;
            carried[group] = null;
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            super.merge(target, other, source);
            ExactSum from = (ExactSum) other;
            if (from.counts[source] > 0) {
                addUnscaled(target, from.sums[source], from.scales[source]);
            }
            carry(target, from.carried[source]);
        }

        @Override
        boolean mergesExactly() {
            return true;
        }

        @Override
        Object sum(int group) {
            Object carry = carried[group];
            BigDecimal rest = BigDecimal.valueOf(sums[group], scales[group]);
            return carry == null ? rest : Decimals.add(carry, rest);
        }
    }
    /** Floating-point sums in the precision of the result type. Overflow to infinity is an error. */
    private static final class FloatSum extends SumAccumulator {
        /** The sum of no values. As in PostgreSQL, only SUM preserves a negative zero. */
        private final double empty = call.function() == AggregateFunction.AVG ? 0.0 : -0.0;

        private double[] sums = new double[0];

        FloatSum(AggregateCall call) {
            super(call);
        }

        @Override
        void grow(int groups) {
            super.grow(groups);
            int old = Math.min(sums.length, groups);
            sums = Arrays.copyOf(sums, groups);
            Arrays.fill(sums, old, groups, empty);
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            double value = ((DoubleVector) values).values()[position];
            addDouble(group, value);
            // PostgreSQL's AVG also computes the variance, whose intermediate result can overflow.
            if (call.function() == AggregateFunction.AVG) {
                double deviation = value * (counts[group] + 1) - sums[group];
                if (Double.isInfinite(deviation * deviation) && Double.isFinite(sums[group])) {
                    throw ArithmeticErrors.overflow("avg", call.type());
                }
            }
        }

        @Override
        void addAll(Batch rows, ColumnVector[] arguments, int[] groups) {
            for (int row = 0; row < rows.size(); row++) {
                int position = rows.position(row);
                if (!arguments[0].isNull(position)) {
                    addValue(arguments[0], position, groups[position]);
                    counts[groups[position]]++;
                }
            }
        }

        private void addDouble(int group, double value) {
            double sum = call.type().kind() == TypeKind.REAL ? (float) (sums[group] + value) : sums[group] + value;
            if (Double.isInfinite(sum) && Double.isFinite(value) && Double.isFinite(sums[group])) {
                throw ArithmeticErrors.overflow("sum", call.type());
            }
            sums[group] = sum;
        }

        @Override
        public void clear(int group) {
            super.clear(group);
            sums[group] = empty;
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            super.merge(target, other, source);
            addDouble(target, ((FloatSum) other).sums[source]);
        }

        @Override
        Object sum(int group) {
            return sums[group];
        }
    }

    private static final class IntervalSum extends SumAccumulator {
        private final List<Interval> sums = new ArrayList<>();

        IntervalSum(AggregateCall call) {
            super(call);
        }

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums.addAll(Collections.nCopies(groups - sums.size(), Interval.ZERO));
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            sums.set(group, sum(group).plus((Interval) Objects.requireNonNull(values.get(position))));
        }

        @Override
        public void clear(int group) {
            super.clear(group);
            sums.set(group, Interval.ZERO);
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            super.merge(target, other, source);
            sums.set(target, sum(target).plus(((IntervalSum) other).sum(source)));
        }

        @Override
        Interval sum(int group) {
            return sums.get(group);
        }
    }
}
