package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Decimals;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The accumulator implementations and their factory. */
public final class Accumulators {
    private Accumulators() {}

    /**
     * Creates the accumulator for an aggregate call.
     *
     * @param inputTypes the types of all input columns
     */
    public static Accumulator of(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        List<SqlType> types = call.arguments().stream().map(inputTypes::get).toList();
        return switch (call.function()) {
            case COUNT_STAR, COUNT, REGR_COUNT -> new CountAccumulator();
            case SUM, AVG -> SumAccumulator.of(call, types.get(0));
            case MIN -> minMax(types.get(0), -1);
            case MAX -> minMax(types.get(0), 1);
            case STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP ->
                call.type().kind() == TypeKind.DECIMAL
                        ? new ExactVarianceAccumulator(call.function())
                        : new StatisticsAccumulator(call.function());
            case COVAR_POP,
                    COVAR_SAMP,
                    CORR,
                    REGR_SLOPE,
                    REGR_INTERCEPT,
                    REGR_R2,
                    REGR_AVGX,
                    REGR_AVGY,
                    REGR_SXX,
                    REGR_SYY,
                    REGR_SXY -> new StatisticsAccumulator(call.function());
            case EVERY, ANY -> new BooleanAccumulator(call.function() == AggregateFunction.EVERY);
            case BIT_AND, BIT_OR, BIT_XOR -> new BitAccumulator(call.function());
            case STRING_AGG, ARRAY_AGG, JSON_AGG, JSON_AGG_STRICT, JSON_OBJECT_AGG, JSON_OBJECT_AGG_STRICT ->
                new CollectingAccumulator(call, inputTypes, context);
            case PERCENTILE_CONT,
                    PERCENTILE_DISC,
                    MODE,
                    HYPOTHETICAL_RANK,
                    HYPOTHETICAL_DENSE_RANK,
                    HYPOTHETICAL_PERCENT_RANK,
                    HYPOTHETICAL_CUME_DIST -> new OrderedSetAccumulator(call, inputTypes, context);

            case ANY_VALUE -> new FirstValueAccumulator();
            case GROUPING -> throw TarnException.internal(call.function() + " has no state");
        };
    }

    private static Accumulator minMax(SqlType argument, int sign) {
        return argument.representation() == Representation.LONG
                ? new LongMinMaxAccumulator(sign)
                : new MinMaxAccumulator(argument, sign);
    }

    /** COUNT: the number of rows in which no argument is NULL. */
    private static final class CountAccumulator extends Accumulator {
        private long[] counts = new long[0];

        @Override
        void grow(int groups) {
            counts = Arrays.copyOf(counts, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            counts[group] += weight(arguments, position);
        }

        @Override
        public boolean remove(ColumnVector[] arguments, int position, int group) {
            counts[group] -= weight(arguments, position);
            return true;
        }

        private static int weight(ColumnVector[] arguments, int position) {
            for (ColumnVector argument : arguments) {
                if (argument.isNull(position)) {
                    return 0;
                }
            }
            return 1;
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            ((LongVector) destination).values()[position] = counts[group];
        }
    }

    /** MIN and MAX for boxed values. */
    private static final class MinMaxAccumulator extends Accumulator {
        private final ComparisonType commonType;
        private final int sign;
        private @Nullable Object[] values = new @Nullable Object[0];

        /** Creates an accumulator for MAX if {@code sign} is 1, or for MIN if it is -1. */
        MinMaxAccumulator(SqlType type, int sign) {
            this.commonType = ComparisonType.of(type, type);
            this.sign = sign;
        }

        @Override
        void grow(int groups) {
            values = Arrays.copyOf(values, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            Object value = arguments[0].get(position);
            Object best = values[group];
            if (value != null && (best == null || sign * Integer.signum(commonType.compare(value, best)) >= 0)) {
                values[group] = value;
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, values[group]);
        }
    }

    /** MIN and MAX for values represented as longs, without boxing. */
    private static final class LongMinMaxAccumulator extends Accumulator {
        private final int sign;
        private long[] values = new long[0];
        private boolean[] present = new boolean[0];

        /** Creates an accumulator for MAX if {@code sign} is 1, or for MIN if it is -1. */
        LongMinMaxAccumulator(int sign) {
            this.sign = sign;
        }

        @Override
        void grow(int groups) {
            values = Arrays.copyOf(values, groups);
            present = Arrays.copyOf(present, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (arguments[0].isNull(position)) {
                return;
            }
            long value = ((LongVector) arguments[0]).values()[position];
            if (!present[group] || (sign > 0 ? value > values[group] : value < values[group])) {
                values[group] = value;
                present[group] = true;
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, present[group] ? values[group] : null);
        }
    }

    /** EVERY and ANY. */
    private static final class BooleanAccumulator extends Accumulator {
        private final boolean every;
        private boolean[] present = new boolean[0];
        /** Whether the group contains a value that determines the result: FALSE for EVERY, TRUE for ANY. */
        private boolean[] decided = new boolean[0];

        BooleanAccumulator(boolean every) {
            this.every = every;
        }

        @Override
        void grow(int groups) {
            present = Arrays.copyOf(present, groups);
            decided = Arrays.copyOf(decided, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (!arguments[0].isNull(position)) {
                present[group] = true;
                decided[group] |= ((BooleanVector) arguments[0]).values()[position] != every;
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, present[group] ? decided[group] != every : null);
        }
    }

    /** BIT_AND, BIT_OR, BIT_XOR. */
    private static final class BitAccumulator extends Accumulator {
        private final AggregateFunction function;
        private long[] bits = new long[0];
        private boolean[] present = new boolean[0];

        BitAccumulator(AggregateFunction function) {
            this.function = function;
        }

        @Override
        void grow(int groups) {
            bits = Arrays.copyOf(bits, groups);
            present = Arrays.copyOf(present, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (arguments[0].isNull(position)) {
                return;
            }
            long value = ((LongVector) arguments[0]).values()[position];
            if (!present[group]) {
                bits[group] = value;
                present[group] = true;
                return;
            }
            switch (function) {
                case BIT_AND -> bits[group] &= value;
                case BIT_OR -> bits[group] |= value;
                default -> bits[group] ^= value;
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, present[group] ? bits[group] : null);
        }
    }

    /** ANY_VALUE, which keeps the first non-NULL value. */
    private static final class FirstValueAccumulator extends Accumulator {
        private @Nullable Object[] values = new @Nullable Object[0];

        @Override
        void grow(int groups) {
            values = Arrays.copyOf(values, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (values[group] == null) {
                values[group] = arguments[0].get(position);
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, values[group]);
        }
    }

    /** The variance and standard deviation of exact numbers, computed from exact sums. */
    private static final class ExactVarianceAccumulator extends Accumulator {
        private final boolean sample;
        private final boolean root;
        private final List<Sums> groups = new ArrayList<>();

        private record Sums(long count, BigDecimal values, BigDecimal squares) {}

        ExactVarianceAccumulator(AggregateFunction function) {
            this.sample = function == AggregateFunction.VAR_SAMP || function == AggregateFunction.STDDEV_SAMP;
            this.root = function == AggregateFunction.STDDEV_POP || function == AggregateFunction.STDDEV_SAMP;
        }

        @Override
        void grow(int count) {
            groups.addAll(Collections.nCopies(count - groups.size(), new Sums(0, BigDecimal.ZERO, BigDecimal.ZERO)));
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            Object value = arguments[0].get(position);
            if (value != null) {
                BigDecimal x = value instanceof Long integer ? BigDecimal.valueOf(integer) : (BigDecimal) value;
                Sums sums = groups.get(group);
                groups.set(group, new Sums(sums.count + 1, sums.values.add(x), sums.squares.add(x.pow(2))));
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            Sums sums = groups.get(group);
            long degrees = sample ? sums.count - 1 : sums.count;
            destination.set(position, degrees > 0 ? compute(sums, degrees) : null);
        }

        private BigDecimal compute(Sums sums, long degrees) {
            BigDecimal count = BigDecimal.valueOf(sums.count);
            BigDecimal numerator = count.multiply(sums.squares).subtract(sums.values.pow(2));
            if (numerator.signum() == 0) {
                return BigDecimal.ZERO;
            }
            BigDecimal variance = Decimals.divide(numerator, count.multiply(BigDecimal.valueOf(degrees)));
            return root ? Decimals.sqrt(variance, variance.scale()) : variance;
        }
    }
}
