package org.tarndb.planner.exec.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.exec.PlanRunner;
import org.tarndb.planner.exec.TestRows;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.window.WindowFrame.Bound;
import org.tarndb.planner.exec.window.WindowFrame.BoundKind;
import org.tarndb.planner.exec.window.WindowFrame.Exclusion;
import org.tarndb.planner.exec.window.WindowFrame.Unit;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** Compares window functions with a model that tests frame membership for every pair of rows. */
class WindowTest {
    /** {@code RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW}. Without ORDER BY, this is the whole partition. */
    private static final WindowFrame DEFAULT_FRAME = new WindowFrame(
            Unit.RANGE,
            new Bound(BoundKind.UNBOUNDED_PRECEDING, null),
            new Bound(BoundKind.CURRENT_ROW, null),
            Exclusion.NO_OTHERS);

    /** The input columns: partition key, sort key and value. */
    private static final List<SqlType> TYPES = List.of(SqlType.INTEGER, SqlType.INTEGER, SqlType.BIGINT);

    private static Bound bound(BoundKind kind, int distance) {
        boolean hasDistance = kind == BoundKind.PRECEDING || kind == BoundKind.FOLLOWING;
        return new Bound(
                kind, hasDistance ? ExprCompiler.compile(new Literal(SqlType.INTEGER, (long) distance)) : null);
    }

    private static WindowCall call(WindowFunction function, SqlType type, WindowFrame frame, Integer... arguments) {
        return new WindowCall(function, List.of(arguments), null, frame, false, type);
    }

    private static WindowCall aggregate(AggregateFunction function, WindowFrame frame, Integer... arguments) {
        AggregateCall call = AggregateCall.of(function, SqlType.BIGINT, arguments);
        return new WindowCall(WindowFunction.AGGREGATE, List.of(arguments), call, frame, false, SqlType.BIGINT);
    }

    /** The reference model for one sorted partition. */
    private record Model(List<@Nullable Object[]> rows, SortKey key) {
        @Nullable
        Long key(int row) {
            return (Long) rows.get(row)[1];
        }

        int group(int row) {
            int group = 0;
            for (int i = 1; i <= row; i++) {
                group += Objects.equals(key(i), key(i - 1)) ? 0 : 1;
            }
            return group;
        }

        boolean inFrame(
                int current,
                int other,
                Unit unit,
                Bound start,
                Bound end,
                int startOffset,
                int endOffset,
                Exclusion exclusion) {
            if (!within(current, other, unit, start.kind(), startOffset, true)
                    || !within(current, other, unit, end.kind(), endOffset, false)) {
                return false;
            }
            boolean peer = group(current) == group(other);
            return switch (exclusion) {
                case NO_OTHERS -> true;
                case CURRENT_ROW -> other != current;
                case GROUP -> !peer;
                case TIES -> other == current || !peer;
            };
        }

        private boolean within(int current, int other, Unit unit, BoundKind kind, int distance, boolean start) {
            long offset = switch (kind) {
                case UNBOUNDED_PRECEDING -> -1_000_000;
                case PRECEDING -> -distance;
                case CURRENT_ROW -> 0;
                case FOLLOWING -> distance;
                case UNBOUNDED_FOLLOWING -> 1_000_000;
            };
            long difference;
            if (Math.abs(offset) == 1_000_000) {
                return start == offset < 0;
            } else if (unit == Unit.ROWS) {
                difference = other - current;
            } else if (unit == Unit.GROUPS
                    || kind == BoundKind.CURRENT_ROW
                    || key(current) == null
                    || key(other) == null) {
                difference = group(other) - group(current);
                boolean nullOnOneSide = (key(current) == null) != (key(other) == null);
                if (unit == Unit.RANGE && nullOnOneSide) {
                    difference *= 1_000_000;
                    offset = key(current) == null ? 0 : offset;
                } else if (unit == Unit.RANGE) {
                    offset = 0;
                }
            } else {
                difference = (Objects.requireNonNull(key(other)) - Objects.requireNonNull(key(current)))
                        * (key.descending() ? -1 : 1);
            }
            return start ? difference >= offset : difference <= offset;
        }
    }

    @Test
    void randomFramesMatchModel() {
        for (long seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (int i = 0; i < random.nextInt(40); i++) {
                Long key = random.nextInt(6) == 0 ? null : (long) random.nextInt(10);
                Long value = random.nextInt(6) == 0 ? null : (long) random.nextInt(100);
                rows.add(new @Nullable Object[] {(long) random.nextInt(2), key, value});
            }
            SortKey key = new SortKey(1, random.nextBoolean(), random.nextBoolean());
            Unit unit = Unit.values()[random.nextInt(3)];
            BoundKind startKind = BoundKind.values()[random.nextInt(4)];
            BoundKind endKind = BoundKind.values()[1 + random.nextInt(4)];
            Exclusion exclusion = Exclusion.values()[random.nextInt(4)];
            int startOffset = random.nextInt(4);
            int endOffset = random.nextInt(4);
            Bound start = bound(startKind, startOffset);
            Bound end = bound(endKind, endOffset);
            WindowFrame frame = new WindowFrame(unit, start, end, exclusion);
            List<WindowCall> calls = List.of(
                    aggregate(AggregateFunction.SUM, frame, 2),
                    aggregate(AggregateFunction.COUNT_STAR, frame),
                    call(WindowFunction.FIRST_VALUE, SqlType.BIGINT, frame, 2),
                    call(WindowFunction.LAST_VALUE, SqlType.BIGINT, frame, 2));
            Window plan = new Window(
                    new TestRows(TYPES, rows, 1 + random.nextInt(20), random.nextBoolean()),
                    List.of(0),
                    List.of(key),
                    calls);
            List<List<@Nullable Object>> expected = new ArrayList<>();
            for (long partition = 0; partition < 2; partition++) {
                Model model = new Model(sorted(rows, partition, key), key);
                for (int row = 0; row < model.rows.size(); row++) {
                    expected.add(expected(model, row, unit, start, end, startOffset, endOffset, exclusion));
                }
            }
            assertEquals(
                    expected,
                    PlanRunner.run(plan),
                    "seed " + seed + ": " + unit + " " + startKind + startOffset + " " + endKind + endOffset + " "
                            + exclusion + " " + key);
        }
    }

    private static List<@Nullable Object[]> sorted(List<@Nullable Object[]> rows, long partition, SortKey key) {
        List<@Nullable Object[]> partitionRows = new ArrayList<>(
                rows.stream().filter(row -> Objects.equals(row[0], partition)).toList());
        Comparator<Long> values = key.descending() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        Comparator<Long> withNulls = key.nullsFirst() ? Comparator.nullsFirst(values) : Comparator.nullsLast(values);
        partitionRows.sort((a, b) -> withNulls.compare((Long) a[1], (Long) b[1]));
        return partitionRows;
    }

    private static List<@Nullable Object> expected(
            Model model,
            int row,
            Unit unit,
            Bound start,
            Bound end,
            int startOffset,
            int endOffset,
            Exclusion exclusion) {
        Long sum = null;
        long count = 0;
        Long first = null;
        Long last = null;
        for (int other = 0; other < model.rows.size(); other++) {
            if (model.inFrame(row, other, unit, start, end, startOffset, endOffset, exclusion)) {
                Long value = (Long) model.rows.get(other)[2];
                first = count == 0 ? value : first;
                last = value;
                count++;
                sum = value == null ? sum : Long.valueOf(value + (sum == null ? 0 : sum));
            }
        }
        @Nullable Object[] result = Arrays.copyOf(model.rows.get(row), 7);
        result[3] = sum;
        result[4] = count;
        result[5] = first;
        result[6] = last;
        return PlanRunner.list(result);
    }

    private static List<List<@Nullable Object>> runOverKeys(List<WindowCall> calls, @Nullable Long... keys) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Long key : keys) {
            rows.add(new @Nullable Object[] {1L, key, key});
        }
        Window plan = new Window(TestRows.of(TYPES, rows), List.of(), List.of(new SortKey(1, false, false)), calls);
        return PlanRunner.run(plan).stream()
                .map(row -> row.subList(3, row.size()))
                .toList();
    }

    /** The expected values follow ISO/IEC 9075-2, subclause 6.11. */
    @Test
    void computesRankingFunctions() {
        List<WindowCall> calls = List.of(
                call(WindowFunction.ROW_NUMBER, SqlType.BIGINT, DEFAULT_FRAME),
                call(WindowFunction.RANK, SqlType.BIGINT, DEFAULT_FRAME),
                call(WindowFunction.DENSE_RANK, SqlType.BIGINT, DEFAULT_FRAME),
                call(WindowFunction.PERCENT_RANK, SqlType.DOUBLE, DEFAULT_FRAME),
                call(WindowFunction.CUME_DIST, SqlType.DOUBLE, DEFAULT_FRAME));
        assertEquals(
                List.of(
                        PlanRunner.list(1L, 1L, 1L, 0.0, 0.4),
                        PlanRunner.list(2L, 1L, 1L, 0.0, 0.4),
                        PlanRunner.list(3L, 3L, 2L, 0.5, 0.8),
                        PlanRunner.list(4L, 3L, 2L, 0.5, 0.8),
                        PlanRunner.list(5L, 5L, 3L, 1.0, 1.0)),
                runOverKeys(calls, 1L, 1L, 2L, 2L, 3L));
    }

    @Test
    void computesLagAndLead() {
        WindowCall lag = call(WindowFunction.LAG, SqlType.BIGINT, DEFAULT_FRAME, 2);
        WindowCall lead = call(WindowFunction.LEAD, SqlType.BIGINT, DEFAULT_FRAME, 2, 1, 0);
        WindowCall leadIgnoringNulls =
                new WindowCall(WindowFunction.LEAD, List.of(2), null, DEFAULT_FRAME, true, SqlType.BIGINT);
        assertEquals(
                List.of(
                        PlanRunner.list(null, 2L, 2L),
                        PlanRunner.list(1L, null, 5L),
                        PlanRunner.list(2L, 1L, null),
                        PlanRunner.list(5L, null, null)),
                runOverKeys(List.of(lag, lead, leadIgnoringNulls), 1L, 2L, 5L, null));
    }

    @Test
    void ntileBucketSizesDifferByAtMostOne() {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (long i = 0; i < 7; i++) {
            rows.add(new @Nullable Object[] {3L, i, null});
        }
        WindowCall tile = call(WindowFunction.NTILE, SqlType.BIGINT, DEFAULT_FRAME, 0);
        Window plan =
                new Window(TestRows.of(TYPES, rows), List.of(), List.of(new SortKey(1, false, false)), List.of(tile));
        assertEquals(
                List.of(1L, 1L, 1L, 2L, 2L, 3L, 3L),
                PlanRunner.run(plan).stream().map(row -> row.get(3)).toList());
    }

    @Test
    void rejectsNegativeFrameOffset() {
        WindowFrame negative = new WindowFrame(
                Unit.ROWS, bound(BoundKind.PRECEDING, -1), bound(BoundKind.CURRENT_ROW, 0), Exclusion.NO_OTHERS);
        TarnException e = assertThrows(
                TarnException.class, () -> runOverKeys(List.of(aggregate(AggregateFunction.SUM, negative, 2)), 1L));
        assertEquals("22013", e.code().sqlState());
    }

    @Test
    void rangeOffsetDoesNotOverflowKeyType() {
        WindowFrame frame = new WindowFrame(
                Unit.RANGE,
                bound(BoundKind.PRECEDING, Integer.MAX_VALUE),
                bound(BoundKind.FOLLOWING, Integer.MAX_VALUE),
                Exclusion.NO_OTHERS);
        List<WindowCall> calls = List.of(aggregate(AggregateFunction.COUNT, frame, 2));
        assertEquals(
                List.of(PlanRunner.list(2L), PlanRunner.list(2L)),
                runOverKeys(calls, (long) Integer.MAX_VALUE - 1, (long) Integer.MAX_VALUE));
    }
}
