package org.tarndb.planner.exec.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRunner;
import org.tarndb.planner.exec.TestRows;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Compares joins of random rows, including NULL and duplicate keys, with a naive nested loop model. */
@Tag("slow")
class JoinModelTest {
    /** The columns of the left input: two join keys and a row number. */
    private static final List<SqlType> LEFT = List.of(SqlType.INTEGER, SqlType.VARCHAR, SqlType.BIGINT);
    /** The right input has different key types, which exercises type conversion. */
    private static final List<SqlType> RIGHT = List.of(SqlType.BIGINT, SqlType.of(TypeKind.CHAR, 2, 0), SqlType.BIGINT);

    private static final List<SqlType> BOTH =
            List.of(LEFT.get(0), LEFT.get(1), LEFT.get(2), RIGHT.get(0), RIGHT.get(1), RIGHT.get(2));

    private enum Keys {
        ONE,
        TWO,
        NULLS_MATCH
    }

    private static TestRows rows(Random random, List<SqlType> types, int count) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        int distinct = 1 + random.nextInt(20);
        for (int i = 0; i < count; i++) {
            Long key = random.nextInt(8) == 0 ? null : (long) random.nextInt(distinct);
            String text = random.nextInt(8) == 0 ? null : random.nextBoolean() ? "a" : "bb";
            boolean padded = types.get(1).precision() == 2;
            rows.add(new @Nullable Object[] {key, padded && "a".equals(text) ? "a " : text, (long) i});
        }
        int batchSize = random.nextBoolean() ? 1 + random.nextInt(50) : 1024;
        return new TestRows(types, rows, batchSize, random.nextBoolean());
    }

    private static Expr column(int index) {
        return new ColumnRef(index, BOTH.get(index), true);
    }

    /** Returns the residual condition: the sum of the two row numbers is even. */
    private static Expr evenSum() {
        Expr sum = Call.of(Intrinsic.ADD, SqlType.BIGINT, column(2), column(5));
        return Call.of(
                Intrinsic.EQUAL,
                SqlType.BOOLEAN,
                Call.of(Intrinsic.MODULO, SqlType.BIGINT, sum, new Literal(SqlType.BIGINT, 2L)),
                new Literal(SqlType.BIGINT, 0L));
    }

    /** Evaluates the join condition in the model. Returns null for UNKNOWN. */
    private static @Nullable Boolean matches(
            @Nullable Object[] leftRow, @Nullable Object[] rightRow, Keys keys, boolean residual) {
        Boolean first = equal(leftRow[0], rightRow[0], keys == Keys.NULLS_MATCH);
        Boolean second = keys == Keys.TWO
                ? equal(
                        leftRow[1],
                        rightRow[1] == null ? null : rightRow[1].toString().strip(),
                        false)
                : Boolean.TRUE;
        Boolean even = !residual || ((Long) leftRow[2] + (Long) rightRow[2]) % 2 == 0;
        if (Boolean.FALSE.equals(first) || Boolean.FALSE.equals(second) || !even) {
            return false;
        }
        return first == null || second == null ? null : true;
    }

    private static @Nullable Boolean equal(@Nullable Object a, @Nullable Object b, boolean nullsMatch) {
        if (a == null || b == null) {
            return nullsMatch ? (Boolean) (a == b) : null;
        }
        return a.equals(b);
    }

    private static List<List<@Nullable Object>> model(
            TestRows left, TestRows right, JoinKind kind, Keys keys, boolean residual) {
        List<List<@Nullable Object>> result = new ArrayList<>();
        boolean[] rightMatched = new boolean[right.rows().size()];
        for (@Nullable Object[] leftRow : left.rows()) {
            boolean matched = false;
            boolean unknown = false;
            for (int i = 0; i < rightMatched.length; i++) {
                @Nullable Object[] rightRow = right.rows().get(i);
                Boolean match = matches(leftRow, rightRow, keys, residual);
                unknown |= match == null;
                if (Boolean.TRUE.equals(match)) {
                    matched = true;
                    rightMatched[i] = true;
                    if (kind.outputsRight()) {
                        result.add(concat(leftRow, rightRow));
                    }
                }
            }
            boolean emitLeftOnly = switch (kind) {
                case SEMI -> matched;
                case ANTI -> !matched;
                case NULL_AWARE_ANTI -> !matched && !unknown;
                default -> false;
            };
            if (emitLeftOnly) {
                result.add(PlanRunner.list(leftRow));
            } else if (!matched && (kind == JoinKind.LEFT || kind == JoinKind.FULL)) {
                result.add(concat(leftRow, new @Nullable Object[3]));
            }
        }
        for (int i = 0; i < rightMatched.length; i++) {
            if (!rightMatched[i] && (kind == JoinKind.RIGHT || kind == JoinKind.FULL)) {
                result.add(concat(new @Nullable Object[3], right.rows().get(i)));
            }
        }
        return result;
    }

    private static List<@Nullable Object> concat(@Nullable Object[] a, @Nullable Object[] b) {
        @Nullable Object[] both = Arrays.copyOf(a, a.length + b.length);
        System.arraycopy(b, 0, both, a.length, b.length);
        return PlanRunner.list(both);
    }

    @ParameterizedTest
    @EnumSource(JoinKind.class)
    void hashAndNestedLoopJoinsMatchModel(JoinKind kind) {
        for (long seed = 0; seed < Sweep.count(6, 60); seed++) {
            Random random = new Random(seed);
            TestRows left = rows(random, LEFT, random.nextInt(6) == 0 ? 0 : random.nextInt(120));
            TestRows right = rows(random, RIGHT, random.nextInt(6) == 0 ? 0 : random.nextInt(120));
            for (Keys keys : Keys.values()) {
                boolean residual = random.nextBoolean();
                List<String> expected = PlanRunner.sorted(model(left, right, kind, keys, residual));
                String description = kind + " " + keys + (residual ? " residual" : "") + ", seed " + seed;
                assertEquals(
                        expected,
                        PlanRunner.sorted(PlanRunner.run(hashJoin(left, right, kind, keys, residual))),
                        description);
                assertEquals(
                        expected,
                        PlanRunner.sorted(PlanRunner.run(nestedLoopJoin(left, right, kind, keys, residual))),
                        description);
            }
        }
    }

    /** The optimizer relies on this property to omit sorts. */
    @ParameterizedTest
    @EnumSource(names = {"INNER", "SEMI", "ANTI", "NULL_AWARE_ANTI"})
    void preservesLeftInputOrder(JoinKind kind) {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            TestRows left = rows(random, LEFT, 3000);
            TestRows right = rows(random, RIGHT, random.nextInt(8) * random.nextInt(8));
            List<List<@Nullable Object>> expected = leftParts(model(left, right, kind, Keys.ONE, true));
            String description = kind + ", seed " + seed;
            assertEquals(expected, leftParts(PlanRunner.run(hashJoin(left, right, kind, Keys.ONE, true))), description);
            assertEquals(
                    expected,
                    leftParts(PlanRunner.run(nestedLoopJoin(left, right, kind, Keys.ONE, true))),
                    description);
        }
    }

    private static List<List<@Nullable Object>> leftParts(List<List<@Nullable Object>> rows) {
        return rows.stream().map(row -> row.subList(0, LEFT.size())).toList();
    }

    private static Plan hashJoin(Plan left, Plan right, JoinKind kind, Keys keys, boolean residual) {
        List<HashJoin.Key> pairs = new ArrayList<>(List.of(new HashJoin.Key(0, 0, keys == Keys.NULLS_MATCH)));
        if (keys == Keys.TWO) {
            pairs.add(new HashJoin.Key(1, 1, false));
        }
        return HashJoin.of(left, right, kind, pairs, residual ? evenSum() : null, 1);
    }

    private static Plan nestedLoopJoin(Plan left, Plan right, JoinKind kind, Keys keys, boolean residual) {
        Function equal = keys == Keys.NULLS_MATCH ? Intrinsic.IS_NOT_DISTINCT_FROM : Intrinsic.EQUAL;
        List<Expr> conjuncts = new ArrayList<>();
        conjuncts.add(Call.of(equal, SqlType.BOOLEAN, column(0), column(3)));
        if (keys == Keys.TWO) {
            conjuncts.add(Call.of(Intrinsic.EQUAL, SqlType.BOOLEAN, column(1), column(4)));
        }
        if (residual) {
            conjuncts.add(evenSum());
        }
        return NestedLoopJoin.of(left, right, kind, Logical.and(conjuncts), 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"INNER", "LEFT", "SEMI", "ANTI"})
    void correlatedJoinMatchesModel(JoinKind kind) {
        for (long seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            TestRows left = rows(random, LEFT, random.nextInt(60));
            TestRows right = rows(random, RIGHT, random.nextInt(60));
            Expr equal = Call.of(
                    Intrinsic.EQUAL,
                    SqlType.BOOLEAN,
                    new ColumnRef(0, RIGHT.get(0), true),
                    new CorrelationRef(7, 0, LEFT.get(0), true));
            Plan plan = new Correlate(left, Filter.of(right, equal, 1), kind, 7, 1);
            assertEquals(
                    PlanRunner.sorted(model(left, right, kind, Keys.ONE, false)),
                    PlanRunner.sorted(PlanRunner.run(plan)),
                    kind + ", seed " + seed);
        }
    }

    /** A hash join or an aggregation changes its order when it spills, which depends on other statements. */
    @Test
    void hashLookupToleratesInputWhoseOrderChanges() {
        Random random = new Random(1);
        TestRows left = rows(random, LEFT, 20);
        TestRows right = rows(random, RIGHT, 300);
        Plan shuffled = new Plan.Unary() {
            @Override
            public Plan input() {
                return right;
            }

            @Override
            public String describe(ColumnNames names) {
                return "Shuffle";
            }

            @Override
            public Operator createOperator(ExecutionContext context) {
                List<@Nullable Object[]> rows = new ArrayList<>(right.rows());
                Collections.shuffle(rows, random);
                return new TestRows(RIGHT, rows, 50, true).open(context);
            }
        };
        Expr outer = new CorrelationRef(7, 0, LEFT.get(0), true);
        Plan lookup = new HashLookup(
                shuffled,
                List.of(ExprCompiler.compile(
                        new ColumnRef(0, shuffled.outputTypes().get(0), true))),
                List.of(ExprCompiler.compile(outer)),
                1);
        Expr equal = Call.of(Intrinsic.EQUAL, SqlType.BOOLEAN, new ColumnRef(0, RIGHT.get(0), true), outer);
        Plan plan = new Correlate(left, Filter.of(lookup, equal, 1), JoinKind.INNER, 7, 1);
        assertEquals(
                PlanRunner.sorted(model(left, right, JoinKind.INNER, Keys.ONE, false)),
                PlanRunner.sorted(PlanRunner.run(plan)));
    }

    @Test
    void matchesOfOneRowCanSpanBatches() {
        Random random = new Random(3);
        TestRows left = rows(random, LEFT, 5);
        TestRows right = rows(random, RIGHT, 3000);
        Plan plan = NestedLoopJoin.of(left, right, JoinKind.INNER, null, 1);
        assertEquals(15_000, PlanRunner.run(plan).size());
    }
}
