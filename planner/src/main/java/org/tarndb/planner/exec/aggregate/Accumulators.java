package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Decimals;
import org.tarndb.planner.function.builtin.BitStringFunctions;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Multirange;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.memory.Reservation;

/** The accumulator implementations and their factory. */
public final class Accumulators {
    private Accumulators() {}

    /**
     * Creates the accumulator for an aggregate call.
     *
     * @param inputTypes the types of all input columns
     * @param memory the reservation for retained values, which the caller releases
     */
    public static Accumulator of(
            AggregateCall call, List<SqlType> inputTypes, Reservation memory, ExecutionContext context) {
        List<SqlType> types = new ArrayList<>();
        for (int argument : call.arguments()) {
            types.add(inputTypes.get(argument));
        }
        return switch (call.function()) {
            case COUNT_STAR, COUNT, REGR_COUNT -> new CountAccumulator();
            case SUM, AVG ->
                types.get(0).kind() == TypeKind.EXTENSION
                        ? new TotalAccumulator(call, memory)
                        : sum(call, inputTypes, context);
            case MIN -> minMax(types.get(0), -1, memory);
            case MAX -> minMax(types.get(0), 1, memory);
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
            case EVERY -> minMax(SqlType.BOOLEAN, -1, memory);
            case ANY -> minMax(SqlType.BOOLEAN, 1, memory);
            case BIT_AND -> bitwise(types.get(0), memory, (a, b) -> a & b);
            case BIT_OR -> bitwise(types.get(0), memory, (a, b) -> a | b);
            case BIT_XOR -> bitwise(types.get(0), memory, (a, b) -> a ^ b);
            case RANGE_INTERSECT_AGG ->
                new ObjectReduction(types.get(0), (a, b) -> ((Multirange) a).intersect((Multirange) b), memory);
            case STRING_AGG,
                    RANGE_AGG,
                    ARRAY_AGG,
                    JSON_AGG,
                    JSON_AGG_STRICT,
                    JSON_OBJECT_AGG,
                    JSON_OBJECT_AGG_STRICT,
                    JSON_OBJECT_AGG_UNIQUE,
                    JSON_OBJECT_AGG_UNIQUE_STRICT -> new CollectingAccumulator(call, inputTypes, context);
            case PERCENTILE_CONT,
                    PERCENTILE_DISC,
                    MODE,
                    HYPOTHETICAL_RANK,
                    HYPOTHETICAL_DENSE_RANK,
                    HYPOTHETICAL_PERCENT_RANK,
                    HYPOTHETICAL_CUME_DIST -> new OrderedSetAccumulator(call, inputTypes, context);

            case ANY_VALUE ->
                call.order().isEmpty()
                        ? new ObjectReduction(types.get(0), (first, later) -> first, memory)
                        : firstInOrder(call, inputTypes, context);
            case USER_DEFINED -> FoldAccumulator.of(call, inputTypes, memory, context);
            case GROUPING -> throw TarnException.internal(call.function() + " has no state");
        };
    }

    /** Creates the accumulator of SUM or AVG. For floating-point values, ORDER BY determines the rounding. */
    private static Accumulator sum(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        if (call.order().isEmpty() || !call.type().kind().isApproximate()) {
            return SumAccumulator.of(call, inputTypes.get(call.arguments().get(0)));
        }
        return new BufferingAccumulator(call, inputTypes, context) {
            @Override
            @Nullable
            Object result(List<@Nullable Object[]> rows) {
                Accumulator sum = SumAccumulator.of(call, types.get(0));
                sum.grow(1);
                for (@Nullable Object[] row : rows) {
                    sum.add(
                            new ColumnVector[] {
                                ColumnVector.constant(types.get(0).representation(), row[0], 1)
                            },
                            0,
                            0);
                }
                ColumnVector result = ColumnVector.of(call.type().representation(), 1);
                sum.writeResult(0, result, 0);
                return result.get(0);
            }

            @Override
            boolean ignores(ColumnVector[] row, int position) {
                return row[0].isNull(position);
            }
        };
    }

    private static Accumulator firstInOrder(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        return new BufferingAccumulator(call, inputTypes, context) {
            @Override
            @Nullable
            Object result(List<@Nullable Object[]> rows) {
                return rows.isEmpty() ? null : rows.get(0)[0];
            }

            @Override
            boolean ignores(ColumnVector[] row, int position) {
                return row[0].isNull(position);
            }
        };
    }

    private static Accumulator bitwise(SqlType argument, Reservation memory, LongBinaryOperator operator) {
        return argument.kind().isInteger()
                ? new LongReduction(operator)
                : new ObjectReduction(
                        argument, (a, b) -> BitStringFunctions.combine((String) a, (String) b, operator), memory);
    }

    /** Creates an accumulator for MAX if {@code sign} is 1, or for MIN if it is -1. */
    private static Accumulator minMax(SqlType argument, int sign, Reservation memory) {
        if (argument.representation() == Representation.LONG) {
            return new LongReduction(sign > 0 ? Math::max : Math::min);
        }
        ComparisonType type = ComparisonType.of(argument, argument);
        return new ObjectReduction(argument, (a, b) -> sign * Integer.signum(type.compare(b, a)) >= 0 ? b : a, memory);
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
        void addAll(Batch rows, ColumnVector[] arguments, int[] groups) {
            boolean hasNulls = arguments.length > 1 || (arguments.length == 1 && arguments[0].mayHaveNulls());
            for (int row = 0; row < rows.size(); row++) {
                int position = rows.position(row);
                counts[groups[position]] += hasNulls ? weight(arguments, position) : 1;
            }
        }

        @Override
        public void clear(int group) {
            counts[group] = 0;
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            counts[target] += ((CountAccumulator) other).counts[source];
        }

        @Override
        boolean mergesExactly() {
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

    /** An aggregate that combines non-NULL values with an associative operator. */
    private static final class ObjectReduction extends Accumulator {
        private final SqlType type;
        private final BinaryOperator<Object> operator;
        private final Reservation memory;
        private @Nullable Object[] values = new @Nullable Object[0];

        ObjectReduction(SqlType type, BinaryOperator<Object> operator, Reservation memory) {
            this.type = type;
            this.operator = operator;
            this.memory = memory;
        }

        @Override
        void grow(int groups) {
            values = Arrays.copyOf(values, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            combine(group, arguments[0].get(position));
        }

        private void combine(int group, @Nullable Object value) {
            Object current = values[group];
            if (value != null) {
                set(group, current == null ? value : operator.apply(current, value));
            }
        }

        private void set(int group, @Nullable Object value) {
            if (value != values[group]) {
                memory.add(bytes(value) - bytes(values[group]));
                values[group] = value;
            }
        }

        private long bytes(@Nullable Object value) {
            return value == null ? 0 : type.heapBytes(value);
        }

        @Override
        public void clear(int group) {
            set(group, null);
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            combine(target, ((ObjectReduction) other).values[source]);
        }

        @Override
        boolean mergesExactly() {
            return true;
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, values[group]);
        }
    }

    /** The equivalent of {@link ObjectReduction} for values represented as longs, without boxing. */
    private static final class LongReduction extends Accumulator {
        private final LongBinaryOperator operator;
        private long[] values = new long[0];
        private boolean[] present = new boolean[0];

        LongReduction(LongBinaryOperator operator) {
            this.operator = operator;
        }

        @Override
        void grow(int groups) {
            values = Arrays.copyOf(values, groups);
            present = Arrays.copyOf(present, groups);
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            if (!arguments[0].isNull(position)) {
                combine(group, ((LongVector) arguments[0]).values()[position]);
            }
        }

        @Override
        void addAll(Batch rows, ColumnVector[] arguments, int[] groups) {
            for (int row = 0; row < rows.size(); row++) {
                int position = rows.position(row);
                add(arguments, position, groups[position]);
            }
        }

        private void combine(int group, long value) {
            values[group] = present[group] ? operator.applyAsLong(values[group], value) : value;
            present[group] = true;
        }

        @Override
        public void clear(int group) {
            present[group] = false;
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            LongReduction from = (LongReduction) other;
            if (from.present[source]) {
                combine(target, from.values[source]);
            }
        }

        @Override
        boolean mergesExactly() {
            return true;
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            destination.set(position, present[group] ? values[group] : null);
        }
    }

    /** The variance and standard deviation of exact numbers, computed from exact sums. */
    private static final class ExactVarianceAccumulator extends Accumulator {
        private final boolean sample;
        private final boolean root;
        private final List<Sums> groups = new ArrayList<>();

        private record Sums(long count, BigDecimal values, BigDecimal squares, boolean finite) {
            static final Sums NONE = new Sums(0, BigDecimal.ZERO, BigDecimal.ZERO, true);
            static final Sums NOT_FINITE = new Sums(1, BigDecimal.ZERO, BigDecimal.ZERO, false);

            Sums plus(Sums other) {
                return new Sums(
                        count + other.count,
                        values.add(other.values),
                        squares.add(other.squares),
                        finite && other.finite);
            }
        }

        ExactVarianceAccumulator(AggregateFunction function) {
            this.sample = function == AggregateFunction.VAR_SAMP || function == AggregateFunction.STDDEV_SAMP;
            this.root = function == AggregateFunction.STDDEV_POP || function == AggregateFunction.STDDEV_SAMP;
        }

        @Override
        void grow(int count) {
            groups.addAll(Collections.nCopies(count - groups.size(), Sums.NONE));
        }

        @Override
        public void add(ColumnVector[] arguments, int position, int group) {
            Object value = arguments[0].get(position);
            if (value instanceof NonFinite) {
                groups.set(group, groups.get(group).plus(Sums.NOT_FINITE));
            } else if (value != null) {
                BigDecimal x = value instanceof Long integer ? BigDecimal.valueOf(integer) : (BigDecimal) value;
                groups.set(group, groups.get(group).plus(new Sums(1, x, x.pow(2), true)));
            }
        }

        @Override
        public void clear(int group) {
            groups.set(group, Sums.NONE);
        }

        @Override
        void merge(int target, Accumulator other, int source) {
            groups.set(target, groups.get(target).plus(((ExactVarianceAccumulator) other).groups.get(source)));
        }

        @Override
        boolean mergesExactly() {
            return true;
        }

        @Override
        public void writeResult(int group, ColumnVector destination, int position) {
            Sums sums = groups.get(group);
            long degrees = sample ? sums.count - 1 : sums.count;
            destination.set(position, degrees > 0 ? compute(sums, degrees) : null);
        }

        private Object compute(Sums sums, long degrees) {
            if (!sums.finite) {
                return NonFinite.NAN;
            }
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
