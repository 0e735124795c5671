package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.KeyRangeEstimator;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/** Tests row count estimates for index ranges, and the choice of access path for empty tables. */
class KeyEstimateTest {
    private final InMemoryDatabase db = new InMemoryDatabase();
    private final Client client = db.connect();
    private final List<@Nullable Long> values = new ArrayList<>();

    @BeforeEach
    void create() {
        client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT, w INT)");
        for (int i = 0; i < 60; i++) {
            @Nullable Long value = i % 3 == 0 ? null : (long) (i % 10);
            values.add(value);
            client.run("INSERT INTO t VALUES (?, ?, 1)", i, value);
        }
        client.run("CREATE INDEX up ON t (v)");
        client.run("CREATE INDEX down ON t (v DESC)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private double estimate(String index, Sargable bounds) {
        TableDef table = db.database().confirmed().catalog().table(new ObjectName("public", "t"));
        IndexDef def = db.database().confirmed().catalog().index(new ObjectName("public", index));
        assertNotNull(table);
        assertNotNull(def);
        ReadView view = client.session().view();
        return new KeyRangeEstimator(
                        new TableStatistics(view, List.of(), TableTerms::ofColumns, PlanGuards.withoutValues(view)))
                .rows(new KeyAccess(table, def, List.of(bounds), List.of(), List.of(), List.of(), List.of()));
    }

    private void assertCounted(long expected, Sargable bounds) {
        for (String index : List.of("up", "down")) {
            assertEquals(expected, estimate(index, bounds), () -> index + " " + bounds);
        }
    }

    private static Literal literal(long value) {
        return new Literal(SqlType.INTEGER, value);
    }

    private static Sargable interval(
            @Nullable Literal lower, boolean lowerInclusive, @Nullable Literal upper, boolean upperInclusive) {
        return new Sargable(
                1, List.of(), List.of(new Sargable.Interval(lower, lowerInclusive, upper, upperInclusive)), true);
    }

    @Test
    void rangeExcludesNulls() {
        for (long bound = -1; bound <= 10; bound++) {
            for (boolean inclusive : new boolean[] {true, false}) {
                long limit = bound;
                assertCounted(
                        values.stream()
                                .filter(v -> v != null && (v > limit || (inclusive && v == limit)))
                                .count(),
                        interval(literal(bound), inclusive, null, true));
                assertCounted(
                        values.stream()
                                .filter(v -> v != null && (v < limit || (inclusive && v == limit)))
                                .count(),
                        interval(null, true, literal(bound), inclusive));
            }
        }
        assertCounted(values.stream().filter(v -> v != null).count(), interval(null, true, null, true));
        assertCounted(
                values.stream().filter(v -> v != null && v >= 3 && v < 8).count(),
                interval(literal(3), true, literal(8), false));
    }

    @Test
    void countsWithBoundsOfAnotherType() {
        Literal half = new Literal(SqlType.decimal(3, 1), new BigDecimal("4.5"));
        assertCounted(values.stream().filter(v -> v != null && v > 4.5).count(), interval(half, true, null, true));
        assertCounted(0, new Sargable(1, List.of(new Sargable.Point(half, KeyBounds.Match.EQUAL)), List.of(), true));
    }

    @Test
    void countsPointLookups() {
        assertCounted(
                values.stream().filter(v -> v == null).count(),
                new Sargable(
                        1,
                        List.of(new Sargable.Point(Literal.ofNull(SqlType.INTEGER), KeyBounds.Match.NOT_DISTINCT)),
                        List.of(),
                        true));
        assertCounted(
                values.stream().filter(v -> v != null && (v == 4 || v == 7)).count(),
                new Sargable(
                        1,
                        List.of(
                                new Sargable.Point(literal(4), KeyBounds.Match.EQUAL),
                                new Sargable.Point(literal(7), KeyBounds.Match.EQUAL)),
                        List.of(),
                        true));
    }

    /** On an empty table every access path has the same cost, so this tests the tie-breaking. */
    @Test
    void prefersIndexOnEmptyTable() {
        client.run("CREATE TABLE e (id INT PRIMARY KEY, v INT, w INT)");
        client.run("CREATE INDEX e_v ON e (v)");
        client.run("CREATE INDEX e_vw ON e (v, w)");
        for (String condition : List.of("v = 3", "v > 3", "v BETWEEN 3 AND 5", "v IS NULL")) {
            String plan = explain(condition);
            assertTrue(plan.contains("e_v"), plan);
        }
        assertTrue(explain("v = 3 AND w = 4").contains("e_vw"));
        String lookup = explain("id = 1 AND v = 3 AND w = 4");
        assertFalse(lookup.contains("e_v"), lookup);
    }

    private String explain(String condition) {
        return client.text("EXPLAIN SELECT w FROM e WHERE " + condition + " ORDER BY w + 1");
    }

    @Test
    void nullsDoNotHideSmallGroupsFromJoin() {
        client.run("CREATE TABLE ticket (id int PRIMARY KEY, owner int, title text)");
        client.run(
                "INSERT INTO ticket SELECT g, CASE WHEN g % 10 = 0 THEN 1 WHEN g % 10 > 3 THEN 1 + g * 7919 % 997 END"
                        + " FROM generate_series(1, 20000) g");
        client.run("CREATE INDEX by_owner ON ticket (owner)");
        String plan = client.text("EXPLAIN SELECT title FROM t JOIN ticket ON owner = t.v WHERE t.id = 4");
        // Apart from the first, each owner has about 12 tickets.
        assertTrue(plan.matches("(?s).*by_owner.* rows=\\d\\d?\\b[^=]*"), plan);
    }
}
