package org.tarndb.planner.exec.scan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRunner;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.view.ReadView;

/** Compares key lookups and index scans with filtered full table scans. */
class ScanTest {
    private static final KeyBounds UNBOUNDED = new KeyBounds(List.of(), List.of());
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static final ObjectName NAME = new ObjectName("public", "t");
    /** The ordinals of both columns, id and v. */
    private static final List<Integer> ALL_COLUMNS = List.of(0, 1);

    private final Database database =
            Database.openInMemory("scan" + NUMBER.incrementAndGet(), Env.system(), DatabaseOptions.defaults());

    @AfterEach
    void close() {
        database.close();
    }

    private void execute(StatementBody<?> body) {
        Transaction transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
        transaction.execute("test", Cancellation.never(), body);
        transaction.commit();
    }

    /** Recreates the table {@code t (id, v)} with an index on v and one row per value. */
    private TableDef table(SqlType type, boolean descending, boolean nullsFirst, List<@Nullable Object> values) {
        execute(statement -> {
            if (statement.view().catalog().table(NAME) != null) {
                statement.schema().drop(statement.view().catalog().find(Namespace.RELATION, NAME), false);
            }
            return true;
        });
        execute(statement -> {
            TableDef table = statement
                    .schema()
                    .createTable(new TableSpec(
                            NAME,
                            List.of(
                                    new ColumnDef("id", SqlType.INTEGER, false, null),
                                    new ColumnDef("v", type, true, null)),
                            List.of(0),
                            "t_pk",
                            List.of()));
            statement
                    .schema()
                    .indexes()
                    .createIndex(
                            table,
                            new IndexSpec("t_v", List.of(new IndexColumn(1, descending, nullsFirst)), false, false));
            return true;
        });
        execute(statement -> {
            TableDef table = Objects.requireNonNull(statement.view().catalog().table(NAME));
            for (int i = 0; i < values.size(); i++) {
                statement.rows().insert(table, table.layout().encode(new @Nullable Object[] {
                    (long) i, Casts.assign(values.get(i), type, type, "v")
                }));
            }
            return true;
        });
        return Objects.requireNonNull(database.confirmed().catalog().table(NAME));
    }

    private List<List<@Nullable Object>> run(Plan plan) {
        return run(plan, new Parameters(0));
    }

    private List<List<@Nullable Object>> run(Plan plan, Parameters parameters) {
        ReadView view = database.confirmed();
        return PlanRunner.run(plan, PlanRunner.context(view, parameters, 0, Cancellation.never()));
    }

    private static Plan scan(TableDef table) {
        return new TableScan(table, null, false, ALL_COLUMNS, UNBOUNDED, ScanOrder.FORWARD, null, 1, null);
    }

    private static IndexDef index(TableDef table) {
        return table.indexes().get(0);
    }

    private static Expr compare(Function function, SqlType type, Expr value) {
        return Call.of(function, SqlType.BOOLEAN, new ColumnRef(1, type, true), value);
    }

    /** Asserts that an index scan in either direction returns the same rows as a filter, in index order. */
    private void assertAgree(TableDef table, KeyBounds bounds, Expr condition) {
        List<List<@Nullable Object>> expected = run(Filter.of(scan(table), condition, 1));
        for (boolean backwards : new boolean[] {false, true}) {
            Plan plan = new TableScan(
                    table,
                    index(table),
                    false,
                    ALL_COLUMNS,
                    bounds,
                    backwards ? ScanOrder.BACKWARD : ScanOrder.FORWARD,
                    null,
                    1,
                    null);
            List<List<@Nullable Object>> actual = run(plan);
            String description = condition + (backwards ? " backwards" : "");
            assertEquals(PlanRunner.sorted(expected), PlanRunner.sorted(actual), description);
            assertOrdered(table, actual, backwards, description);
        }
    }

    private static void assertOrdered(
            TableDef table, List<List<@Nullable Object>> rows, boolean backwards, String description) {
        IndexDef index = index(table);
        boolean descending = index.columns().get(0).descending();
        Comparator<Object> values =
                (a, b) -> table.indexCodec(index).part(0).type().compare(a, b) * (descending ? -1 : 1);
        Comparator<Object> order =
                index.columns().get(0).nullsFirst() ? Comparator.nullsFirst(values) : Comparator.nullsLast(values);
        for (int i = 1; i < rows.size(); i++) {
            int comparison = order.compare(rows.get(i - 1).get(1), rows.get(i).get(1));
            assertTrue(backwards ? comparison >= 0 : comparison <= 0, description + " at row " + i);
        }
    }

    private void assertAllComparisonsAgree(TableDef table, SqlType type, Expr value) {
        assertTrue(KeyBounds.isSearchable(type, value.type()));
        assertAgree(
                table,
                new KeyBounds(
                        List.of(List.of(new KeyBounds.Point(ExprCompiler.compile(value), KeyBounds.Match.EQUAL))),
                        List.of()),
                compare(Intrinsic.EQUAL, type, value));
        assertAgree(table, from(value, true), compare(Intrinsic.GREATER_OR_EQUAL, type, value));
        assertAgree(table, from(value, false), compare(Intrinsic.GREATER, type, value));
        assertAgree(table, to(value, true), compare(Intrinsic.LESS_OR_EQUAL, type, value));
        assertAgree(table, to(value, false), compare(Intrinsic.LESS, type, value));
        assertAgree(
                table,
                new KeyBounds(
                        List.of(List.of(
                                new KeyBounds.Point(ExprCompiler.compile(value), KeyBounds.Match.NOT_DISTINCT))),
                        List.of()),
                compare(Intrinsic.IS_NOT_DISTINCT_FROM, type, value));
    }

    private static KeyBounds from(Expr value, boolean inclusive) {
        return new KeyBounds(List.of(), List.of(KeyBounds.Interval.of(value, inclusive, null, true)));
    }

    private static KeyBounds to(Expr value, boolean inclusive) {
        return new KeyBounds(List.of(), List.of(KeyBounds.Interval.of(null, true, value, inclusive)));
    }

    private void assertValuesAgree(SqlType type, List<@Nullable Object> values, List<Literal> bounds) {
        for (int variant = 0; variant < 4; variant++) {
            TableDef table = table(type, (variant & 1) != 0, (variant & 2) != 0, values);
            for (Literal bound : bounds) {
                assertAllComparisonsAgree(table, type, bound);
            }
            assertAllComparisonsAgree(table, type, Literal.ofNull(type));
            assertAgree(
                    table,
                    new KeyBounds(List.of(), List.of(KeyBounds.Interval.of(null, true, null, true))),
                    Call.of(Intrinsic.IS_NOT_NULL, SqlType.BOOLEAN, new ColumnRef(1, type, true)));
        }
    }

    private static List<@Nullable Object> values(@Nullable Object... values) {
        return PlanRunner.list(values);
    }

    private static Literal decimal(String text) {
        BigDecimal value = new BigDecimal(text);
        return new Literal(SqlType.decimal(38, Math.max(0, value.scale())), value);
    }

    @Test
    void integerIndexHandlesFractionalAndOutOfRangeBounds() {
        assertValuesAgree(
                SqlType.INTEGER,
                values(null, -2147483648L, -6L, -5L, 0L, 5L, 5L, 6L, 2147483647L, null),
                List.of(
                        new Literal(SqlType.INTEGER, 5L),
                        new Literal(SqlType.BIGINT, 3_000_000_000L),
                        new Literal(SqlType.BIGINT, -3_000_000_000L),
                        decimal("5.5"),
                        decimal("-5.5"),
                        decimal("5.00"),
                        decimal("2147483647.5"),
                        decimal("-2147483648.5")));
    }

    @Test
    void decimalIndexHandlesBoundsWithOtherScales() {
        SqlType type = SqlType.decimal(5, 2);
        assertValuesAgree(
                type,
                values(
                        null,
                        new BigDecimal("-999.99"),
                        new BigDecimal("1.23"),
                        new BigDecimal("1.24"),
                        new BigDecimal("999.99")),
                List.of(
                        decimal("1.23"),
                        decimal("1.234"),
                        decimal("1.2"),
                        decimal("1000"),
                        decimal("-999.995"),
                        new Literal(SqlType.BIGINT, Long.MAX_VALUE)));
    }

    @Test
    void doubleIndexHandlesNanAndSignedZero() {
        assertValuesAgree(
                SqlType.DOUBLE,
                values(null, Double.NaN, Double.NEGATIVE_INFINITY, -0.0, 0.0, 0.1, 5.0),
                List.of(
                        new Literal(SqlType.DOUBLE, Double.NaN),
                        new Literal(SqlType.DOUBLE, 0.0),
                        decimal("0.1"),
                        new Literal(SqlType.INTEGER, 5L)));
    }

    @Test
    void varcharIndexHandlesOverlongBounds() {
        assertValuesAgree(
                SqlType.varchar(3),
                values(null, "", "a", "a ", "abc", "abd", "\uD834\uDD1E"),
                List.of(
                        new Literal(SqlType.VARCHAR, "abcdef"),
                        new Literal(SqlType.VARCHAR, "abc"),
                        new Literal(SqlType.VARCHAR, ""),
                        new Literal(SqlType.VARCHAR, "a")));
    }

    @Test
    void charIndexComparesWithPadding() {
        assertValuesAgree(
                SqlType.of(TypeKind.CHAR, 3, 0),
                values(null, "", "a", "a\t", "abc", "abd", "b"),
                List.of(
                        new Literal(SqlType.VARCHAR, "a"),
                        new Literal(SqlType.VARCHAR, "a     "),
                        new Literal(SqlType.VARCHAR, "abc\t"),
                        new Literal(SqlType.VARCHAR, "abcd"),
                        new Literal(SqlType.VARCHAR, "")));
    }

    @Test
    void convertsBetweenDateAndTimestampBounds() {
        long day = DateTimes.MICROS_PER_DAY;
        assertValuesAgree(
                SqlType.DATE,
                values(null, -1L, 0L, 1L),
                List.of(
                        new Literal(SqlType.TIMESTAMP, 0L),
                        new Literal(SqlType.TIMESTAMP, 1L),
                        new Literal(SqlType.TIMESTAMP, -1L)));
        assertValuesAgree(
                SqlType.TIMESTAMP, values(null, -1L, 0L, day - 1, day), List.of(new Literal(SqlType.DATE, 0L)));
    }

    @Test
    void randomRangesAndInListsMatchFilter() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<@Nullable Object> values = new ArrayList<>();
            for (int i = 0; i < random.nextInt(3000); i++) {
                values.add(random.nextInt(10) == 0 ? null : (long) random.nextInt(50));
            }
            TableDef table = table(SqlType.INTEGER, random.nextBoolean(), random.nextBoolean(), values);
            List<Expr> items = new ArrayList<>();
            List<KeyBounds.Point> points = new ArrayList<>();
            for (int i = 0; i < 1 + random.nextInt(6); i++) {
                Literal item = random.nextInt(6) == 0
                        ? Literal.ofNull(SqlType.INTEGER)
                        : new Literal(SqlType.INTEGER, (long) random.nextInt(50));
                items.add(item);
                points.add(new KeyBounds.Point(ExprCompiler.compile(item), KeyBounds.Match.EQUAL));
            }
            assertAgree(
                    table,
                    new KeyBounds(List.of(points), List.of()),
                    new InSet(new ColumnRef(1, SqlType.INTEGER, true), items));
            List<Expr> ranges = new ArrayList<>();
            List<KeyBounds.Interval> intervals = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                Literal low = new Literal(SqlType.INTEGER, (long) random.nextInt(50));
                Literal high = new Literal(SqlType.INTEGER, (long) random.nextInt(50));
                intervals.add(KeyBounds.Interval.of(low, true, high, false));
                ranges.add(Logical.and(List.of(
                        compare(Intrinsic.GREATER_OR_EQUAL, SqlType.INTEGER, low),
                        compare(Intrinsic.LESS, SqlType.INTEGER, high))));
            }
            assertAgree(table, new KeyBounds(List.of(), intervals), Logical.or(ranges));
        }
    }

    @Test
    void scanFilterMatchesSeparateFilter() {
        List<@Nullable Object> values = new ArrayList<>();
        for (long i = 0; i < 2100; i++) {
            values.add(i % 7);
        }
        TableDef table = table(SqlType.INTEGER, false, false, values);
        Expr condition = compare(Intrinsic.EQUAL, SqlType.INTEGER, new Literal(SqlType.INTEGER, 3L));
        Plan filtered = new TableScan(
                table,
                null,
                false,
                ALL_COLUMNS,
                UNBOUNDED,
                ScanOrder.FORWARD,
                ExprCompiler.compile(condition),
                1,
                null);
        assertEquals(run(Filter.of(scan(table), condition, 1)), run(filtered));
        assertEquals(300, run(filtered).size());
    }

    @Test
    void looksUpRowsByPrimaryKey() {
        TableDef table = table(SqlType.INTEGER, false, false, values(10L, 11L, null));
        assertEquals(
                List.of(PlanRunner.list(1L, 11L)),
                run(KeyLookup.of(table, List.of(decimal("1.0")), ALL_COLUMNS, null)));
        for (Expr missing :
                List.of(decimal("1.5"), new Literal(SqlType.INTEGER, 9L), Literal.ofNull(SqlType.INTEGER))) {
            assertEquals(List.of(), run(KeyLookup.of(table, List.of(missing), ALL_COLUMNS, null)), missing.toString());
        }
        assertEquals(List.of(PlanRunner.list(3L)), run(new CountRows(table)));
    }

    @Test
    void rowPseudocolumnSharesStoredArray() {
        TableDef table = table(SqlType.INTEGER, false, false, values(10L));
        List<Integer> columns = List.of(TableColumns.KEY, TableColumns.ROW, 1);
        List<@Nullable Object> row = run(new TableScan(
                        table, null, false, columns, UNBOUNDED, ScanOrder.FORWARD, null, 1, null))
                .get(0);
        byte[] key = (byte[]) Objects.requireNonNull(row.get(0));
        assertSame(database.confirmed().table(table).get(key), row.get(1));
        assertEquals(10L, row.get(2));
        List<@Nullable Object> lookedUp = run(KeyLookup.of(
                        table, List.of(new Literal(SqlType.INTEGER, 0L)), columns, null))
                .get(0);
        assertSame(row.get(1), lookedUp.get(1));
    }

    @Test
    void rejectsPlanForOutdatedTableDefinition() {
        TableDef old = table(SqlType.INTEGER, false, false, values(10L));
        table(SqlType.BIGINT, false, false, values(10L));
        TarnException e = assertThrows(TarnException.class, () -> run(scan(old)));
        assertEquals(ErrorCode.SCHEMA_CHANGED, e.code());
    }

    /** Compared as doubles, 9007199254740993 equals 9007199254740992e0, though the exact values differ. */
    @Test
    void exactKeyRejectsApproximateBound() {
        for (SqlType exact :
                List.of(SqlType.SMALLINT, SqlType.SMALLINT, SqlType.INTEGER, SqlType.BIGINT, SqlType.decimal(20, 2))) {
            for (SqlType approximate : List.of(SqlType.REAL, SqlType.DOUBLE)) {
                assertFalse(KeyBounds.isSearchable(exact, approximate), exact + " by " + approximate);
                assertTrue(KeyBounds.isSearchable(approximate, exact), approximate + " by " + exact);
            }
        }
    }
}
