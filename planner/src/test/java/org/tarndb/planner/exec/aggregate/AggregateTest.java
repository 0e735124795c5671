package org.tarndb.planner.exec.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRunner;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.TestRows;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

class AggregateTest {
    private static final SqlType MONEY = SqlType.decimal(10, 2);
    private static final SqlType BIG = SqlType.decimal(38, 0);

    private static @Nullable Object aggregate(AggregateCall call, SqlType type, @Nullable Object... values) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        Arrays.stream(values).forEach(value -> rows.add(new @Nullable Object[] {value}));
        Plan plan = new Aggregate(TestRows.of(List.of(type), rows), List.of(), List.of(List.of()), List.of(call), 1);
        List<List<@Nullable Object>> result = PlanRunner.run(plan);
        assertEquals(1, result.size());
        return result.get(0).get(0);
    }

    private static AggregateCall call(AggregateFunction function, SqlType type) {
        return AggregateCall.of(function, type, 0);
    }

    private static BigDecimal decimal(String text) {
        return new BigDecimal(text);
    }

    /** For empty input, COUNT returns 0 and most other aggregates return NULL (ISO/IEC 9075-2, subclause 10.9). */
    @ParameterizedTest
    @CsvSource({
        "COUNT, BIGINT, 0, 2",
        "SUM, BIGINT, NULL, 7",
        "AVG, DOUBLE_PRECISION, NULL, 3.5",
        "MIN, INTEGER, NULL, 3",
        "MAX, INTEGER, NULL, 4",
        "ANY_VALUE, INTEGER, NULL, 3",
        "VAR_POP, DOUBLE_PRECISION, NULL, 0.25",
        "VAR_SAMP, DOUBLE_PRECISION, NULL, 0.5",
        "STDDEV_POP, DOUBLE_PRECISION, NULL, 0.5",
        "BIT_AND, INTEGER, NULL, 0",
        "BIT_OR, INTEGER, NULL, 7",
        "BIT_XOR, INTEGER, NULL, 7",
    })
    void ignoresNullsAndHandlesEmptyInput(
            AggregateFunction function, TypeKind kind, String expectedForEmpty, String expectedForThreeAndFour) {
        SqlType type = SqlType.of(kind, SqlType.UNSPECIFIED, 0);
        AggregateCall call = call(function, type);
        assertEquals(
                expectedForEmpty,
                String.valueOf(aggregate(call, SqlType.INTEGER)).replace("null", "NULL"));
        assertEquals(
                expectedForEmpty,
                String.valueOf(aggregate(call, SqlType.INTEGER, null, null)).replace("null", "NULL"));
        assertEquals(expectedForThreeAndFour, String.valueOf(aggregate(call, SqlType.INTEGER, null, 3L, 4L, null)));
    }

    @Test
    void countStarCountsNulls() {
        AggregateCall all = AggregateCall.of(AggregateFunction.COUNT_STAR, SqlType.BIGINT);
        assertEquals(2L, aggregate(all, SqlType.INTEGER, null, 1L));
        assertEquals(0L, aggregate(all, SqlType.INTEGER));
    }

    @Test
    void sumsDoNotWrap() {
        Object[] largeValues = new Object[100];
        Arrays.fill(largeValues, 2147483647L);
        assertEquals(
                214748364700L, aggregate(call(AggregateFunction.SUM, SqlType.BIGINT), SqlType.INTEGER, largeValues));
        AggregateCall wide = call(AggregateFunction.SUM, BIG);
        assertEquals(
                decimal("18446744073709551613"), aggregate(wide, SqlType.BIGINT, Long.MAX_VALUE, Long.MAX_VALUE, -1L));
        assertEquals(decimal("-18446744073709551616"), aggregate(wide, SqlType.BIGINT, Long.MIN_VALUE, Long.MIN_VALUE));
        // An intermediate overflow is harmless if the final sum fits.
        assertEquals(
                Long.MAX_VALUE,
                aggregate(call(AggregateFunction.SUM, SqlType.BIGINT), SqlType.BIGINT, Long.MAX_VALUE, 1L, -1L));
        assertFails(
                ErrorCode.NUMERIC_OUT_OF_RANGE,
                call(AggregateFunction.SUM, SqlType.BIGINT),
                SqlType.BIGINT,
                Long.MAX_VALUE,
                1L);
        assertFails(
                ErrorCode.NUMERIC_OUT_OF_RANGE,
                call(AggregateFunction.SUM, SqlType.DOUBLE),
                SqlType.DOUBLE,
                1e308,
                1e308);
        assertFails(
                ErrorCode.NUMERIC_OUT_OF_RANGE,
                call(AggregateFunction.SUM, SqlType.decimal(3, 2)),
                SqlType.decimal(3, 2),
                decimal("9.99"),
                decimal("0.01"));
    }

    private static void assertFails(ErrorCode code, AggregateCall call, SqlType type, @Nullable Object... values) {
        TarnException e = assertThrows(TarnException.class, () -> aggregate(call, type, values));
        assertEquals(code, e.code());
    }

    @Test
    void averageOfExactValuesIsExact() {
        AggregateCall average = call(AggregateFunction.AVG, SqlType.decimal(38, 6));
        assertEquals(decimal("0.333333"), aggregate(average, SqlType.INTEGER, 0L, 0L, 1L));
        assertEquals(
                decimal("9223372036854775807.000000"),
                aggregate(average, SqlType.BIGINT, Long.MAX_VALUE, Long.MAX_VALUE));
        assertEquals(decimal("0.200000"), aggregate(average, MONEY, decimal("0.10"), decimal("0.30")));
        assertEquals(
                Double.NaN, aggregate(call(AggregateFunction.AVG, SqlType.DOUBLE), SqlType.DOUBLE, 1.0, Double.NaN));
    }

    @Test
    void minAndMaxFollowSortOrder() {
        assertEquals(
                Double.NaN, aggregate(call(AggregateFunction.MAX, SqlType.DOUBLE), SqlType.DOUBLE, 1.0, Double.NaN));
        assertEquals(1.0, aggregate(call(AggregateFunction.MIN, SqlType.DOUBLE), SqlType.DOUBLE, Double.NaN, 1.0));
        assertEquals(
                "b", aggregate(call(AggregateFunction.MAX, SqlType.VARCHAR), SqlType.VARCHAR, "B", "b", null, "a"));
        assertEquals(
                decimal("-1.00"),
                aggregate(call(AggregateFunction.MIN, MONEY), MONEY, decimal("-1.00"), decimal("2.00")));
    }

    @Test
    void computesBooleanAggregates() {
        AggregateCall every = call(AggregateFunction.EVERY, SqlType.BOOLEAN);
        AggregateCall any = call(AggregateFunction.ANY, SqlType.BOOLEAN);
        assertEquals(true, aggregate(every, SqlType.BOOLEAN, true, null));
        assertEquals(false, aggregate(every, SqlType.BOOLEAN, true, false));
        assertEquals(true, aggregate(any, SqlType.BOOLEAN, false, true));
        assertEquals(false, aggregate(any, SqlType.BOOLEAN, false, null));
        assertEquals(null, aggregate(any, SqlType.BOOLEAN, (Object) null));
    }

    @Test
    void distinctValuesCountOnce() {
        AggregateCall count = new AggregateCall(
                AggregateFunction.COUNT, List.of(0), true, AggregateCall.NO_FILTER, List.of(), SqlType.BIGINT, null);
        assertEquals(2L, aggregate(count, MONEY, decimal("1.00"), decimal("1.00"), null, decimal("2.00")));
        assertEquals(2L, aggregate(count, SqlType.DOUBLE, 0.0, -0.0, Double.NaN, Double.NaN));
        AggregateCall sum = new AggregateCall(
                AggregateFunction.SUM, List.of(0), true, AggregateCall.NO_FILTER, List.of(), SqlType.BIGINT, null);
        assertEquals(3L, aggregate(sum, SqlType.INTEGER, 1L, 2L, 2L, 1L));
    }

    @Test
    void computesCovarianceAndRegression() {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (double x = 0; x < 4; x++) {
            rows.add(new @Nullable Object[] {3 * x + 1, x});
        }
        rows.add(new @Nullable Object[] {100.0, null});
        TestRows input = TestRows.of(List.of(SqlType.DOUBLE, SqlType.DOUBLE), rows);
        List<AggregateCall> calls = List.of(
                AggregateCall.of(AggregateFunction.REGR_SLOPE, SqlType.DOUBLE, 0, 1),
                AggregateCall.of(AggregateFunction.REGR_INTERCEPT, SqlType.DOUBLE, 0, 1),
                AggregateCall.of(AggregateFunction.CORR, SqlType.DOUBLE, 0, 1),
                AggregateCall.of(AggregateFunction.COVAR_POP, SqlType.DOUBLE, 0, 1),
                AggregateCall.of(AggregateFunction.COVAR_SAMP, SqlType.DOUBLE, 0, 1),
                AggregateCall.of(AggregateFunction.REGR_COUNT, SqlType.BIGINT, 0, 1));
        assertEquals(
                List.of(PlanRunner.list(3.0, 1.0, 1.0, 3.75, 5.0, 4L)),
                PlanRunner.run(new Aggregate(input, List.of(), List.of(List.of()), calls, 1)));
    }

    @Test
    void computesGroupingSets() {
        List<@Nullable Object[]> rows = new ArrayList<>();
        rows.add(new @Nullable Object[] {"a", 1L});
        rows.add(new @Nullable Object[] {"a", 2L});
        rows.add(new @Nullable Object[] {null, 1L});
        TestRows input = TestRows.of(List.of(SqlType.VARCHAR, SqlType.INTEGER), rows);
        List<AggregateCall> calls = List.of(
                AggregateCall.of(AggregateFunction.COUNT_STAR, SqlType.BIGINT),
                AggregateCall.of(AggregateFunction.GROUPING, SqlType.BIGINT, 0, 1));
        List<List<Integer>> rollup = List.of(List.of(0, 1), List.of(0), List.of());
        assertEquals(
                List.of(
                        "[a, 1, 1, 0]",
                        "[a, 2, 1, 0]",
                        "[a, null, 2, 1]",
                        "[null, 1, 1, 0]",
                        "[null, null, 1, 1]",
                        "[null, null, 3, 3]"),
                PlanRunner.sorted(PlanRunner.run(new Aggregate(input, List.of(0, 1), rollup, calls, 1))));
        TestRows empty = TestRows.of(input.outputTypes(), List.of());
        assertEquals(
                List.of("[null, null, 0, 3]"),
                PlanRunner.sorted(PlanRunner.run(new Aggregate(empty, List.of(0, 1), rollup, calls, 1))));
    }

    @Test
    void randomGroupsMatchModel() {
        for (long seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<SqlType> types =
                    List.of(SqlType.INTEGER, SqlType.of(TypeKind.CHAR, 2, 0), SqlType.BIGINT, SqlType.BOOLEAN);
            List<@Nullable Object[]> rows = new ArrayList<>();
            Map<String, long[]> model = new LinkedHashMap<>();
            boolean twoKeys = random.nextBoolean();
            int groups = 1 + random.nextInt(2000);
            for (int i = 0; i < random.nextInt(3000); i++) {
                Long key = random.nextInt(9) == 0 ? null : (long) random.nextInt(groups);
                String text = random.nextInt(9) == 0 ? null : random.nextBoolean() ? "a " : "b ";
                Long value = random.nextInt(9) == 0 ? null : (long) random.nextInt(10);
                Boolean filter = random.nextInt(3) == 0 ? null : random.nextBoolean();
                rows.add(new @Nullable Object[] {key, text, value, filter});
                long[] state = model.computeIfAbsent(key + (twoKeys ? ", " + text : ""), k -> new long[2]);
                state[0] += value == null ? 0 : 1;
                state[1] += value != null && Boolean.TRUE.equals(filter) ? value : 0;
            }
            TestRows input = new TestRows(types, rows, 1 + random.nextInt(1500), random.nextBoolean());
            List<AggregateCall> calls = List.of(
                    AggregateCall.of(AggregateFunction.COUNT, SqlType.BIGINT, 2),
                    new AggregateCall(AggregateFunction.SUM, List.of(2), false, 3, List.of(), SqlType.BIGINT, null));
            List<String> expected = model.entrySet().stream()
                    .map(entry -> "[" + entry.getKey() + ", " + entry.getValue()[0] + ", " + entry.getValue()[1] + "]")
                    .sorted()
                    .toList();
            Plan plan = Aggregate.of(input, twoKeys ? List.of(0, 1) : List.of(0), calls, 1);
            // The model's sum is 0 where SUM returns NULL.
            List<Expr> columns = new ArrayList<>(Exprs.columns(plan.outputTypes(), 0));
            columns.add(new Coalesce(
                    List.of(columns.remove(columns.size() - 1), new Literal(SqlType.BIGINT, 0L)), SqlType.BIGINT));
            assertEquals(expected, PlanRunner.sorted(PlanRunner.run(Project.of(plan, columns))), "seed " + seed);
        }
    }
}
