package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlanCache;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;

class PlanCacheTest {
    private static final List<@Nullable ColumnDef> NO_TYPES = List.of();

    private static ParsedStatement statement(String schema, String sql) {
        return new ParsedStatement(sql, SearchPath.of(schema), new SqlParser().parse(sql, () -> {}));
    }

    @Test
    void findsByTextAndSchema() {
        PlanCache cache = new PlanCache(4);
        ParsedStatement inPublic = cache.add(statement("public", "SELECT * FROM t"));
        ParsedStatement inOther = cache.add(statement("other", "SELECT * FROM t"));
        assertSame(inPublic, cache.get(SearchPath.of("public"), "SELECT * FROM t", NO_TYPES));
        assertSame(inOther, cache.get(SearchPath.of("other"), "SELECT * FROM t", NO_TYPES));
        assertNull(cache.get(SearchPath.of("public"), "select * from t", NO_TYPES));
    }

    @Test
    void findsByParameterTypes() {
        PlanCache cache = new PlanCache(4);
        ParsedStatement plain = cache.add(statement("public", "SELECT * FROM t WHERE a = ?"));
        List<@Nullable ColumnDef> types = ParameterTypes.declarations(Arrays.asList(null, SqlType.DOUBLE));
        ParsedStatement retyped = cache.add(plain.withParameterTypes(types));
        assertSame(plain, cache.get(SearchPath.of("public"), plain.sql(), NO_TYPES));
        assertSame(
                retyped,
                cache.get(
                        SearchPath.of("public"),
                        plain.sql(),
                        ParameterTypes.declarations(Arrays.asList(null, SqlType.DOUBLE))));
        assertNull(cache.get(
                SearchPath.of("public"),
                plain.sql(),
                ParameterTypes.declarations(Arrays.asList(null, SqlType.BIGINT))));
    }

    /** Preparing the same statement repeatedly must not replan it, even when its parameters need explicit types. */
    @Test
    void sharesPlansForExplicitParameterTypes() {
        try (InMemoryDatabase db = new InMemoryDatabase();
                Client first = db.connect();
                Client second = db.connect()) {
            first.run("CREATE TABLE t (id INT PRIMARY KEY)");
            String sql = "SELECT id FROM t WHERE id < ?";
            for (Object value : new Object[] {5.5, 5_000_000_000L, new BigDecimal("5.5")}) {
                DefaultPreparedSql a = ((DefaultPreparedSql) first.session().prepare(sql))
                        .forValues(Client.parameters(value), Cancellation.never());
                DefaultPreparedSql b = ((DefaultPreparedSql) first.session().prepare(sql))
                        .forValues(Client.parameters(value), Cancellation.never());
                DefaultPreparedSql c = ((DefaultPreparedSql) second.session().prepare(sql))
                        .forValues(Client.parameters(value), Cancellation.never());
                assertSame(a.planned(), b.planned());
                assertSame(a.planned(), c.planned());
            }
        }
    }

    @Test
    void keepsPreparedPlanForUsualPageSizes() {
        try (InMemoryDatabase db = new InMemoryDatabase();
                Client client = db.connect()) {
            client.run("CREATE TABLE t AS SELECT i AS id FROM generate_series(1, 5000) i");
            DefaultPreparedSql page =
                    (DefaultPreparedSql) client.session().prepare("SELECT id FROM t ORDER BY id OFFSET ? LIMIT ?");
            PlannedStatement first = page.planned();
            for (long rows : new long[] {1, 20, 32, 1000}) {
                PlannedStatement chosen = page.preparer()
                        .forValues(page.parsed(), first, Client.parameters(0L, rows), Cancellation.never());
                assertEquals(rows <= 32, chosen.plan() == first.plan(), "LIMIT " + rows);
            }
        }
    }

    @Test
    void keepsFirstEntryForKey() {
        PlanCache cache = new PlanCache(4);
        ParsedStatement first = cache.add(statement("public", "COMMIT"));
        assertSame(first, cache.add(statement("public", "COMMIT")));
        assertEquals(1, cache.size());
    }

    @Test
    void neverHoldsMoreThanItsCapacity() {
        PlanCache cache = new PlanCache(8);
        Random random = new Random(7);
        for (int i = 0; i < 1000; i++) {
            String sql = "SAVEPOINT s" + random.nextInt(50);
            if (cache.get(SearchPath.of("public"), sql, NO_TYPES) == null) {
                cache.add(statement("public", sql));
            }
            assertTrue(cache.size() <= 8, () -> cache.size() + " entries");
        }
    }

    @Test
    void retainsFrequentlyUsedEntry() {
        PlanCache cache = new PlanCache(8);
        ParsedStatement hot = cache.add(statement("public", "COMMIT"));
        for (int i = 0; i < 100; i++) {
            assertSame(hot, Objects.requireNonNull(cache.get(SearchPath.of("public"), "COMMIT", NO_TYPES)));
            cache.add(statement("public", "SAVEPOINT s" + i));
        }
    }

    @Test
    void holdsFewerLongStatements() {
        PlanCache cache = new PlanCache(8);
        for (int i = 0; i < 8; i++) {
            cache.add(statement("public", "COMMIT" + " ".repeat(65_000 + i)));
        }
        assertTrue(cache.size() < 8);
    }

    @Test
    void skipsVeryLongStatements() {
        PlanCache cache = new PlanCache(8);
        String sql = "COMMIT" + " ".repeat(70_000);
        cache.add(statement("public", sql));
        assertEquals(0, cache.size());
    }
}
