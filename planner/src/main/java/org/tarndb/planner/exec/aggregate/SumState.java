package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/** The running sum and value count of each group. */
abstract class SumState {
    private long[] counts = new long[0];

    void grow(int groups) {
        counts = Arrays.copyOf(counts, groups);
    }

    /** Adds a value that is not NULL. */
    final void add(ColumnVector values, int position, int group) {
        addValue(values, position, group);
        counts[group]++;
    }

    final long count(int group) {
        return counts[group];
    }

    abstract void addValue(ColumnVector values, int position, int group);

    /** Returns the sum as a Long, Double or BigDecimal. */
    abstract Number sum(int group);

    /** Returns the sum as a BigDecimal. */
    abstract BigDecimal exactSum(int group);

    abstract double doubleSum(int group);

    /** Exact integer sums. Each sum is kept in a long and carried into a BigInteger when it would overflow. */
    static final class IntegerSum extends SumState {
        private long[] sums = new long[0];
        private @Nullable BigInteger[] carried = new @Nullable BigInteger[0];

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
                BigInteger before = carried[group] == null ? BigInteger.ZERO : carried[group];
                carried[group] = before.add(BigInteger.valueOf(sums[group]));
                sum = value;
            }
            sums[group] = sum;
        }

        @Override
        Number sum(int group) {
            return carried[group] == null ? (Number) sums[group] : exactSum(group);
        }

        @Override
        BigDecimal exactSum(int group) {
            BigInteger carry = carried[group];
            return carry == null
                    ? BigDecimal.valueOf(sums[group])
                    : new BigDecimal(carry.add(BigInteger.valueOf(sums[group])));
        }

        @Override
        double doubleSum(int group) {
            return carried[group] == null ? sums[group] : exactSum(group).doubleValue();
        }
    }

    /** Floating-point sums. Overflow to infinity is an error. */
    static final class DoubleSum extends SumState {
        private double[] sums = new double[0];

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums = Arrays.copyOf(sums, groups);
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            double value = ((DoubleVector) values).values()[position];
            double sum = sums[group] + value;
            if (Double.isInfinite(sum) && Double.isFinite(value) && Double.isFinite(sums[group])) {
                throw ArithmeticErrors.overflow("SUM", SqlType.DOUBLE);
            }
            sums[group] = sum;
        }

        @Override
        Number sum(int group) {
            return sums[group];
        }

        @Override
        BigDecimal exactSum(int group) {
            return Numbers.toExact(sums[group], SqlType.DOUBLE);
        }

        @Override
        double doubleSum(int group) {
            return sums[group];
        }
    }

    /** Exact sums of decimals. */
    static final class DecimalSum extends SumState {
        private @Nullable BigDecimal[] sums = new @Nullable BigDecimal[0];

        @Override
        void grow(int groups) {
            super.grow(groups);
            sums = Arrays.copyOf(sums, groups);
        }

        @Override
        void addValue(ColumnVector values, int position, int group) {
            Object value = values.get(position);
            BigDecimal before = sums[group];
            if (value instanceof BigDecimal decimal) {
                sums[group] = before == null ? decimal : before.add(decimal);
            }
        }

        @Override
        Number sum(int group) {
            return exactSum(group);
        }

        @Override
        BigDecimal exactSum(int group) {
            BigDecimal sum = sums[group];
            return sum == null ? BigDecimal.ZERO : sum;
        }

        @Override
        double doubleSum(int group) {
            return exactSum(group).doubleValue();
        }
    }
}
