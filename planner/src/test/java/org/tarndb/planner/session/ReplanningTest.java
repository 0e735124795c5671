package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.prepare.PlannedStatement;

/** Tests replanning after large changes in table size. */
class ReplanningTest {
    private static final String JOIN =
            "SELECT COUNT(*) FROM a JOIN b ON a.id = b.a_id WHERE a.id BETWEEN 5 AND 7 GROUP BY a.id";

    @Test
    void replansWhenTablesGrowOrShrink() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Session session = memory.engine().openSession()) {
            run(session, "CREATE TABLE a (id BIGINT PRIMARY KEY)");
            run(session, "CREATE TABLE b (id BIGINT PRIMARY KEY, a_id BIGINT)");
            run(session, "CREATE INDEX b_a ON b (a_id)");
            DefaultPreparedSql join = (DefaultPreparedSql) session.prepare(JOIN);
            assertEquals(0, count(session, join));
            PlannedStatement onEmpty = join.planned();

            fill(session, "a", 20, "%d");
            assertEquals(0, count(session, join));
            assertSame(onEmpty, join.planned(), "small tables must not trigger replanning");

            fill(session, "b", 4000, "%d, MOD(%d, 20)");
            assertEquals(3, count(session, join));
            PlannedStatement onFull = join.planned();
            assertNotSame(onEmpty, onFull);
            assertEquals(3, count(session, join));
            assertSame(onFull, join.planned(), "should reuse the plan while table sizes are unchanged");

            run(session, "DELETE FROM b WHERE id > 100");
            assertEquals(3, count(session, join));
            assertNotSame(onFull, join.planned());
        }
    }

    @Test
    void replacesInvalidGenericPlanUsingOriginalLiterals() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Session session = memory.engine().openSession()) {
            run(session, "CREATE TABLE t (id int PRIMARY KEY, d date)");
            run(session, "INSERT INTO t VALUES (1, NULL)");
            String update = "UPDATE t SET d = '2020-01-0N 12:34' WHERE id = 1 RETURNING *";
            for (int day = 1; day < 5; day++) {
                count(session, session.prepare(update.replace("0N", "0" + day)));
            }
            DefaultPreparedSql shared = (DefaultPreparedSql) session.prepare(update.replace("0N", "05"));
            assertEquals(2, shared.planned().plan().parameterTypes().size(), "should use the generic plan");

            run(session, "ALTER TABLE t ALTER d TYPE timestamp");
            run(session, "ALTER TABLE t ADD e int");
            assertEquals(1, count(session, shared));
            assertEquals(3, shared.columns().size());
            assertEquals(1, count(session, session.prepare("SELECT id FROM t WHERE d = '2020-01-05 12:34'")));
        }
    }

    @Test
    void sharesPlanBetweenInsertsOfOneRow() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE TABLE t (id int PRIMARY KEY, name text, n numeric)");
            String sql = "INSERT INTO t VALUES (%d, 'name %<d', 1.25::numeric(3, 1))";
            for (int id = 1; id < 4; id++) {
                client.execute(sql.formatted(id));
            }
            DefaultPreparedSql shared = (DefaultPreparedSql) client.session().prepare(sql.formatted(4));
            assertEquals(3, shared.planned().plan().parameterTypes().size(), "should use the generic plan");
            assertEquals("1", client.outcome(sql.formatted(4)));
            assertEquals("[[4, name 4, 1.3]]", client.text("SELECT * FROM t WHERE id > 3"));
        }
    }

    @Test
    void genericPlanDoesNotOutliveThePlanCache() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE TABLE t (id int)");
            for (int id = 1; id < 4; id++) {
                client.execute("INSERT INTO t VALUES (" + id + ")");
            }
            WeakReference<?> plan = new WeakReference<>(
                    ((DefaultPreparedSql) client.session().prepare("INSERT INTO t VALUES (4)")).planned());
            System.gc();
            assertFalse(plan.refersTo(null), "should be cached");
            for (int i = 0; i < 2_000; i++) {
                client.session().prepare("SELECT true AS c" + i);
            }
            System.gc();
            assertTrue(plan.refersTo(null), "should have been evicted");
        }
    }

    /** Each new requirement is compared with all earlier ones, so one for each row would take quadratic time. */
    @Test
    void requiresOnePrivilegeForAllInsertedRows() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE TABLE t (id int PRIMARY KEY)");
            DefaultPreparedSql insert =
                    (DefaultPreparedSql) client.session().prepare("INSERT INTO t VALUES (1), (2), (3)");
            assertEquals(1, insert.planned().privileges().requirements().size());
        }
    }

    @Test
    void sharesPlanBetweenQuotedOids() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            String sql = "SELECT relname, pg_relation_is_publishable('1259') IS NULL FROM pg_class"
                    + " WHERE oid = '%s' AND relchecks = '%s' ORDER BY 1, 2";
            for (int oid = 1; oid < 5; oid++) {
                assertEquals("[]", client.text(sql.formatted(oid, 0)));
            }
            DefaultPreparedSql shared = (DefaultPreparedSql) client.session().prepare(sql.formatted(1259, 0));
            assertEquals(3, shared.planned().plan().parameterTypes().size(), "should use the generic plan");
            assertEquals("[[pg_class, false]]", client.text(sql.formatted(1259, 0)));
            assertEquals(Client.ERROR + "22003", client.outcome(sql.formatted(1259, 40_000)));
        }
    }

    @Test
    void migrationRepeatsWritesThatUsedAGenericPlan() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE TABLE t (id int PRIMARY KEY, n int)");
            client.execute("INSERT INTO t SELECT generate_series(1, 3000), 0");
            client.execute("SET online_ddl = require");
            client.execute("SET online_dml = on");
            client.execute("BEGIN");
            for (int id = 1; id <= 5; id++) {
                client.execute("UPDATE t SET n = n + %d WHERE id = %<d".formatted(id));
            }
            client.execute("CREATE INDEX ON t (n)");
            client.execute("COMMIT");
            assertEquals("[[15]]", client.text("SELECT sum(n) FROM t"));
        }
    }

    @Test
    void stageReadsItsLiteralsAgainAfterWaitingForDdl() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection ddl = db.connect();
            ScheduledDatabase.Connection backfill = db.connect();
            ddl.run("CREATE TABLE t (id int, code int, day date) PARTITION BY RANGE (id)");
            ddl.run("CREATE TABLE rest PARTITION OF t DEFAULT");
            ddl.run("INSERT INTO t SELECT generate_series(1, 2000)");
            backfill.run("SET online_ddl = require");
            backfill.run("SET online_dml = on");
            String update = "UPDATE t SET code = '00%d', day = '2020-01-01 10:00'";
            for (int code = 1; code <= 4; code++) {
                backfill.run(update.formatted(code));
            }
            ddl.run("BEGIN");
            ddl.run("ALTER TABLE t ALTER code TYPE text, ALTER day TYPE timestamp");
            var waiting = backfill.startBlocked(update.formatted(7));
            ddl.run("COMMIT");
            db.scheduler.runUntilIdle();
            assertEquals("2000", waiting.result());
            assertEquals("[[007, 2020-01-01 10:00:00]]", ddl.run("SELECT DISTINCT code, day::text FROM t"));
        }
    }

    @Test
    void sharesPlansOfEverydayStatementsWithStrings() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE DOMAIN code AS varchar(5) CHECK (VALUE <> '')");
            client.execute("CREATE TABLE t (k varchar(9) PRIMARY KEY, v varchar(5), s text, c code)");
            List<String> unshared = new ArrayList<>();
            for (String sql : List.of(
                    "SELECT * FROM t WHERE k = 'x%d'",
                    "SELECT * FROM t WHERE v = 'x%d' AND 'y' = s AND c = 'z'",
                    "SELECT * FROM t WHERE v IN ('x%d', 'y')",
                    "SELECT * FROM t WHERE k IN ('x%d')",
                    "SELECT * FROM t WHERE k BETWEEN 'x%d' AND 'y'",
                    "SELECT count(*) FROM t JOIN t u USING (k) WHERE t.v = 'x%d' AND lower(u.s) = 'y'",
                    "UPDATE t SET v = 'x%d', s = 'y', c = 'z' WHERE k = 'k'",
                    "DELETE FROM t WHERE s = 'x%d'",
                    "INSERT INTO t VALUES ('x%d', 'v', 's', 'c')")) {
                for (int i = 1; i <= 3; i++) {
                    client.session().prepare(sql.formatted(i));
                }
                DefaultPreparedSql fourth =
                        (DefaultPreparedSql) client.session().prepare(sql.formatted(4));
                if (fourth.planned().plan().parameterTypes().isEmpty()) {
                    unshared.add(sql);
                }
            }
            assertEquals(List.of(), unshared);
        }
    }

    private static void fill(Session session, String table, int rows, String values) {
        StringBuilder sql = new StringBuilder("INSERT INTO " + table + " VALUES ");
        for (int i = 0; i < rows; i++) {
            sql.append(i == 0 ? "(" : ", (")
                    .append(values.replace("%d", Integer.toString(i)))
                    .append(')');
        }
        run(session, sql.toString());
    }

    private static void run(Session session, String sql) {
        session.execute(session.prepare(sql), new Parameters(0), 0);
    }

    private static int count(Session session, PreparedSql query) {
        int rows = 0;
        try (var result = Objects.requireNonNull(
                session.execute(query, new Parameters(0), 0).rows())) {
            while (result.next()) {
                rows++;
            }
        }
        return rows;
    }
}
