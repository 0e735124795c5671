package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.MemoryBudget;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.ErrorCode;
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
    public static Accumulator of(AggregateCall call, List<SqlType> inputTypes, MemoryBudget memory) {
        List<SqlType> types = call.arguments().stream().map(inputTypes::get).toList();
        return switch (call.function()) {
            case COUNT_STAR, COUNT, REGR_COUNT -> new CountAccumulator();
            case SUM -> sum(types.get(0), call.type(), false);
            case SUM0 -> sum(types.get(0), call.type(), true);
            case AVG -> new AverageAccumulator(sumState(types.get(0)), call.type());
            case MIN -> minMax(types.get(0), -1);
            case MAX -> minMax(types.get(0), 1);
            case STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP -> new VarianceAccumulator(call.function(), call.type());
            case COVAR_POP, COVAR_SAMP, CORR, REGR_SLOPE, REGR_INTERCEPT ->
                new CovarianceAccumulator(call.function(), call.type());
            case EVERY, ANY -> new BooleanAccumulator(call.function() == AggregateFunction.EVERY);
            case BIT_AND, BIT_OR, BIT_XOR -> new BitAccumulator(call.function());
            case LISTAGG, PERCENTILE_CONT, PERCENTILE_DISC, MODE -> new OrderedAccumulator(call, inputTypes, memory);
            case SINGLE_VALUE -> new FirstValueAccumulator(true);
            case ANY_VALUE -> new FirstValueAccumulator(false);
            case GROUPING, GROUP_ID -> throw TarnException.internal(call.function() + " has no state");
        };
    }

    private static Accumulator sum(SqlType argument, SqlType result, boolean zeroIfEmpty) {
        return new SumAccumulator(sumState(argument), result, zeroIfEmpty);
    }

    private static SumState sumState(SqlType argument) {
        return switch (argument.representation()) {
            case LONG -> new SumState.IntegerSum();
            case DOUBLE -> new SumState.DoubleSum();
            default -> new SumState.DecimalSum();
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
            for (ColumnVector argument : arguments) {
                if (argument.isNull(position)) {
                    return;
                }
            }
            counts[group]++;
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            ((LongVector) destination).values()[position] = counts[group];
        }
    }

    /** SUM and SUM0, which return NULL and 0 respectively for an empty group. */
    private static final class SumAccumulator extends Accumulator {
        private final SumState state;
        private final SqlType type;
        private final boolean zeroIfEmpty;

        SumAccumulator(SumState state, SqlType type, boolean zeroIfEmpty) {
            this.state = state;
            this.type = type;
            this.zeroIfEmpty = zeroIfEmpty;
        }

        @Override
        void grow(int groups) {
            state.grow(groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (!arguments[0].isNull(position)) {
                state.add(arguments[0], position, group);
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            if (state.count(group) == 0 && !zeroIfEmpty) {
                destination.setNull(position);
            } else {
                NumericResult.set(state.sum(group), type, destination, position);
            }
        }
    }

    /** AVG. A DECIMAL result is rounded to its scale, and an integer result is truncated as in integer division. */
    private static final class AverageAccumulator extends Accumulator {
        private final SumState state;
        private final SqlType type;

        AverageAccumulator(SumState state, SqlType type) {
            this.state = state;
            this.type = type;
        }

        @Override
        void grow(int groups) {
            state.grow(groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (!arguments[0].isNull(position)) {
                state.add(arguments[0], position, group);
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            long count = state.count(group);
            if (count == 0) {
                destination.setNull(position);
            } else if (type.kind().isApproximate()) {
                NumericResult.set(state.doubleSum(group) / count, type, destination, position);
            } else {
                RoundingMode mode = type.kind() == TypeKind.DECIMAL ? RoundingMode.HALF_UP : RoundingMode.DOWN;
                BigDecimal average = state.exactSum(group).divide(BigDecimal.valueOf(count), type.scale(), mode);
                NumericResult.set(average, type, destination, position);
            }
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
            if (value != null && (best == null || sign * Integer.signum(commonType.compare(value, best)) > 0)) {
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

    /** ANY_VALUE, which keeps the first non-NULL value, and SINGLE_VALUE, which rejects a second row. */
    private static final class FirstValueAccumulator extends Accumulator {
        private final boolean requireSingleRow;
        private @Nullable Object[] values = new @Nullable Object[0];
        private boolean[] present = new boolean[0];

        FirstValueAccumulator(boolean requireSingleRow) {
            this.requireSingleRow = requireSingleRow;
        }

        @Override
        void grow(int groups) {
            values = Arrays.copyOf(values, groups);
            present = Arrays.copyOf(present, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (requireSingleRow && present[group]) {
                throw new TarnException(
                        ErrorCode.MORE_THAN_ONE_ROW, "more than one row returned by a subquery used as an expression");
            }
            Object value = arguments[0].get(position);
            if (!present[group] && (value != null || requireSingleRow)) {
                values[group] = value;
                present[group] = true;
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, values[group]);
        }
    }

    /** VAR_POP, VAR_SAMP, STDDEV_POP and STDDEV_SAMP. The sample variants return NULL for a single value. */
    private static final class VarianceAccumulator extends Accumulator {
        private final AggregateFunction function;
        private final SqlType type;
        private final Moments moments = new Moments();
        private long[] counts = new long[0];

        VarianceAccumulator(AggregateFunction function, SqlType type) {
            this.function = function;
            this.type = type;
        }

        @Override
        void grow(int groups) {
            moments.grow(groups);
            counts = Arrays.copyOf(counts, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (!arguments[0].isNull(position)) {
                moments.add(Moments.number(arguments[0], position), ++counts[group], group);
            }
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            boolean sample = function == AggregateFunction.VAR_SAMP || function == AggregateFunction.STDDEV_SAMP;
            boolean root = function == AggregateFunction.STDDEV_POP || function == AggregateFunction.STDDEV_SAMP;
            long divisor = sample ? counts[group] - 1 : counts[group];
            if (divisor <= 0) {
                destination.setNull(position);
                return;
            }
            double variance = moments.squares(group) / divisor;
            NumericResult.set(root ? Math.sqrt(variance) : variance, type, destination, position);
        }
    }

    /** Covariance, correlation and regression over the non-NULL (y, x) pairs (ISO/IEC 9075-2, subclause 10.9). */
    private static final class CovarianceAccumulator extends Accumulator {
        private final AggregateFunction function;
        private final SqlType type;
        private final Moments momentsY = new Moments();
        private final Moments momentsX = new Moments();
        /** For each group, the sum of {@code (x - mean(x)) * (y - mean(y))}. */
        private double[] products = new double[0];

        private long[] counts = new long[0];

        CovarianceAccumulator(AggregateFunction function, SqlType type) {
            this.function = function;
            this.type = type;
        }

        @Override
        void grow(int groups) {
            momentsY.grow(groups);
            momentsX.grow(groups);
            products = Arrays.copyOf(products, groups);
            counts = Arrays.copyOf(counts, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (arguments[0].isNull(position) || arguments[1].isNull(position)) {
                return;
            }
            double y = Moments.number(arguments[0], position);
            double x = Moments.number(arguments[1], position);
            long count = ++counts[group];
            double deviationX = momentsX.add(x, count, group);
            momentsY.add(y, count, group);
            products[group] += deviationX * (y - momentsY.mean(group));
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            if (isDefined(group)) {
                NumericResult.set(compute(group), type, destination, position);
            } else {
                destination.setNull(position);
            }
        }

        private boolean isDefined(int group) {
            return switch (function) {
                case COVAR_POP -> counts[group] > 0;
                case COVAR_SAMP -> counts[group] > 1;
                case CORR -> counts[group] > 0 && momentsX.squares(group) != 0 && momentsY.squares(group) != 0;
                default -> counts[group] > 0 && momentsX.squares(group) != 0;
            };
        }

        private double compute(int group) {
            double slope = products[group] / momentsX.squares(group);
            return switch (function) {
                case COVAR_POP -> products[group] / counts[group];
                case COVAR_SAMP -> products[group] / (counts[group] - 1);
                case CORR -> products[group] / Math.sqrt(momentsX.squares(group) * momentsY.squares(group));
                case REGR_SLOPE -> slope;
                default -> momentsY.mean(group) - slope * momentsX.mean(group);
            };
        }
    }

    /**
     * The running mean and sum of squared deviations of each group (B. P. Welford, "Note on a method for calculating
     * corrected sums of squares and products", Technometrics 4, 1962).
     */
    private static final class Moments {
        private double[] means = new double[0];
        private double[] squares = new double[0];

        void grow(int groups) {
            means = Arrays.copyOf(means, groups);
            squares = Arrays.copyOf(squares, groups);
        }

        /** Adds a value and returns its deviation from the previous mean. {@code count} includes the new value. */
        double add(double value, long count, int group) {
            double deviation = value - means[group];
            means[group] += deviation / count;
            squares[group] += deviation * (value - means[group]);
            return deviation;
        }

        double mean(int group) {
            return means[group];
        }

        double squares(int group) {
            return squares[group];
        }

        static double number(ColumnVector values, int position) {
            return Objects.requireNonNull((Number) values.get(position)).doubleValue();
        }
    }
}
