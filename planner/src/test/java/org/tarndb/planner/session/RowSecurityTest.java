package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/**
 * Attacks on row-level security, many of them after PostgreSQL's security advisories. {@code privileges/row-security.sql}
 * compares the ordinary behavior with PostgreSQL.
 */
class RowSecurityTest {
    private final ConnectionSettings settings = ConnectionSettings.of("mem:" + UUID.randomUUID());
    private final Session admin = SessionFactory.load().open(settings);
    private final Session eve = SessionFactory.load().open(settings);

    @BeforeEach
    void createObjects() {
        run(admin, """
                CREATE USER eve; CREATE ROLE staff; GRANT ALL ON SCHEMA public TO public;
                CREATE TABLE t (id int PRIMARY KEY, who text, secret text UNIQUE, n int CHECK (n >= 0));
                CREATE INDEX by_n ON t (n); INSERT INTO t VALUES (1, 'eve', 'own', 1), (2, 'bob', 'hunter2', 2);
                GRANT ALL ON t TO public; ALTER TABLE t ENABLE ROW LEVEL SECURITY;
                CREATE POLICY own ON t USING (who = current_user); CREATE POLICY staff ON t TO staff USING (true)""");
        eve.logIn("eve");
    }

    @AfterEach
    void close() {
        eve.close();
        run(admin, "SHUTDOWN");
        admin.close();
    }

    /** CVE-2014-8161, CVE-2017-15099, CVE-2021-3393 and CVE-2023-39418. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SELECT 1 | INSERT INTO t VALUES (3, 'eve', 'hunter2', 1) | 23505
            SELECT 1 | INSERT INTO t VALUES (2, 'eve') ON CONFLICT (id) DO UPDATE SET n = 1 WHERE t.secret::int > 0 | 42501
            SELECT 1 | INSERT INTO t VALUES (2, 'eve') ON CONFLICT (id) DO UPDATE SET n = 1 WHERE t.secret < 'a' | 42501
            SELECT 1 | MERGE INTO t USING (SELECT 2 k) s ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, 'eve') | 23505
            CREATE POLICY blind ON t FOR UPDATE USING (id = 2) | UPDATE t SET n = -1, who = 'eve' | 23514
            CREATE POLICY blind ON t FOR UPDATE USING (id = 2); ALTER TABLE t ADD CHECK (n < 9 OR id = 1 OR secret::int > 0) | UPDATE t SET n = 9 | 22P02
            CREATE TABLE p (n int PRIMARY KEY); INSERT INTO p VALUES (1), (2); GRANT ALL ON p TO eve; ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES p ON UPDATE CASCADE | UPDATE p SET n = -2 WHERE n = 2 | 23514
            ALTER TABLE t DROP CONSTRAINT t_secret_key, ADD EXCLUDE (secret WITH =) | INSERT INTO t VALUES (3, 'eve', 'hunter2', 1) | 23P01
            CREATE VIEW v WITH (security_barrier) AS SELECT * FROM t WHERE id = 1; GRANT ALL ON v TO eve | INSERT INTO v VALUES (2) ON CONFLICT (id) DO UPDATE SET n = 1 RETURNING secret | 42501
            CREATE VIEW v AS SELECT id FROM t WHERE secret::int > 0; ALTER VIEW v OWNER TO eve; REVOKE SELECT ON t FROM public; GRANT SELECT (id) ON t TO eve | DELETE FROM v | 42501
            CREATE VIEW v AS SELECT id FROM t WHERE secret::int > 0; ALTER VIEW v OWNER TO staff; GRANT ALL ON v TO eve; REVOKE SELECT ON t FROM public | DELETE FROM v | 42501
            CREATE VIEW v AS SELECT id FROM t WHERE secret > 'h'; ALTER VIEW v OWNER TO staff; GRANT ALL ON v TO eve; REVOKE SELECT ON t FROM public; GRANT SELECT (id) ON t TO staff | UPDATE v SET id = 3 | 42501
            SELECT 1 | COPY t FROM STDIN | 0A000
            REVOKE ALL ON t FROM public; GRANT SELECT (id) ON t TO eve | COPY t (id, secret) TO STDOUT | 42501
            REVOKE ALL ON t FROM public; GRANT INSERT (id) ON t TO eve; ALTER TABLE t DISABLE ROW LEVEL SECURITY | COPY t FROM STDIN | 42501
            ALTER TABLE t OWNER TO eve; ALTER TABLE t FORCE ROW LEVEL SECURITY | CHECK TABLE t | 42501
            """)
    void errorsDiscloseNoRows(String setup, String sql, String state) {
        run(admin, setup);
        TarnException error = failure(sql);
        assertEquals(state, error.code().sqlState(), error::toString);
        assertFalse((error + " " + error.detail()).contains("hunter"), error::toString);
    }

    @Test
    void conditionOfViewSeesOnlySelectableRows() {
        run(admin, "CREATE POLICY blind ON t FOR DELETE USING (true)");
        run(
                eve,
                "CREATE VIEW v AS SELECT id FROM t WHERE CASE id WHEN 1 THEN true ELSE secret::int > 0 END; DELETE FROM v");
        assertEquals(List.of("2"), run(admin, "SELECT id FROM t"));
    }

    /** Neither a cheaper condition nor one that an index covers may see a hidden row. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "who = current_user",
                "who IN (SELECT name FROM member)",
                "EXISTS (SELECT FROM member WHERE name = who)",
                "NOT EXISTS (SELECT FROM member WHERE name <> who)",
                "is_member(who)",
                "who = 'eve' AND random() < 2"
            })
    void policyRunsBeforeOtherConditions(String policy) {
        run(admin, """
                UPDATE t SET secret = '1' WHERE id = 1; INSERT INTO t SELECT g, 'bob', 'x' || g, g FROM generate_series(10, 500) g;
                CREATE INDEX ON t (n) INCLUDE (secret); CREATE TABLE member AS SELECT 'eve' AS name; GRANT SELECT ON member TO eve;
                CREATE FUNCTION is_member(w text) RETURNS bool COST 10000 LANGUAGE plpgsql AS 'BEGIN RETURN w = current_user; END';
                ALTER POLICY own ON t USING (""" + policy + ")");
        for (String sql : List.of(
                "SELECT id FROM t WHERE secret::int > 0",
                "SELECT id FROM t WHERE n < 3 AND secret::int > 0",
                "SELECT id FROM t JOIN (VALUES (1), (2)) v (k) ON n = k AND secret::int = k",
                "SELECT k FROM (VALUES (1), (2)) v (k) WHERE EXISTS (SELECT FROM t WHERE id = k AND secret::int > 0)",
                "SELECT id FROM t WHERE secret::int > 0 FOR UPDATE",
                "UPDATE t SET n = 1 WHERE n < 3 AND secret::int > 0 RETURNING id",
                "MERGE INTO t USING member ON secret::int > 0 WHEN MATCHED THEN UPDATE SET n = 1 RETURNING id",
                "DELETE FROM t WHERE secret::int > 0 RETURNING id")) {
            assertEquals(List.of("1"), run(eve, sql), sql);
        }
    }

    /** CVE-2017-7484, CVE-2019-10130 and CVE-2025-8713. */
    @ParameterizedTest
    @ValueSource(strings = {"t", "fenced", "parted"})
    void plansUseIndexesButDoNotDependOnHiddenValues(String relation) {
        run(admin, """
                INSERT INTO t SELECT g, 'bob', g, CASE WHEN g % 2 = 0 THEN 7 ELSE g END FROM generate_series(10, 2000) g;
                CREATE VIEW fenced WITH (security_barrier) AS SELECT * FROM t WHERE who = current_user;
                CREATE TABLE parted (LIKE t, PRIMARY KEY (id)) PARTITION BY RANGE (id);
                CREATE TABLE part PARTITION OF parted (UNIQUE (secret)) DEFAULT;
                CREATE INDEX ON part (n); INSERT INTO parted TABLE t; ALTER TABLE parted ENABLE ROW LEVEL SECURITY;
                CREATE POLICY own ON parted USING (who = current_user); GRANT SELECT ON fenced, parted TO eve""");
        String query = "SELECT id FROM " + relation + " WHERE ";
        for (String explain : List.of("EXPLAIN ", "EXPLAIN (ANALYZE, TIMING OFF) ")) {
            for (String condition : List.of("n = 7", "n BETWEEN 7 AND 7")) {
                assertEquals(
                        run(eve, explain + query + condition.replace('7', '8'))
                                .toString()
                                .replaceAll("\\b[78]\\b", "?"),
                        run(eve, explain + query + condition).toString().replaceAll("\\b[78]\\b", "?"));
            }
        }
        assertFalse(run(eve, "EXPLAIN ANALYZE " + query + "n = 7").toString().contains("actual"));
        assertTrue(run(admin, "EXPLAIN ANALYZE " + query + "n = 7").toString().contains("actual"));
        for (String condition : List.of(
                "id = 1 AND secret::int > 0",
                "id = ANY ('{1,2}')",
                "secret = lower('OWN')",
                "id = (SELECT 1)",
                "id IN (SELECT g FROM generate_series(1, 2) g LIMIT 2)")) {
            String plan = run(eve, "EXPLAIN " + query + condition).toString();
            assertTrue(plan.matches(".*(KeyLookup (t|part)|Scan (t|part) .*key).*"), plan);
        }
        run(admin, "CREATE INDEX by_lower ON t (lower(secret))");
        assertFalse(run(eve, "EXPLAIN " + query + "lower(secret) = 'own'")
                .toString()
                .contains("by_lower"));
        assertEquals(List.of(), run(eve, "SELECT attname FROM pg_stats"));
    }

    /** CVE-2016-2193, CVE-2023-2455 and CVE-2024-10976. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT id FROM t ORDER BY 1",
                "SELECT id FROM invoked ORDER BY 1",
                "WITH w AS MATERIALIZED (TABLE t) SELECT g FROM generate_series(1, 2) g WHERE g IN (SELECT id FROM w)",
                "SELECT * FROM ids()",
                "SELECT id FROM u ORDER BY 1"
            })
    void cachedPlanFollowsUserAndNewestPolicies(String sql) {
        run(admin, """
                CREATE VIEW invoked WITH (security_invoker) AS TABLE t; CREATE TABLE u AS SELECT id FROM t;
                CREATE FUNCTION ids() RETURNS SETOF int STABLE LANGUAGE sql AS 'SELECT id FROM t ORDER BY 1';
                ALTER TABLE u ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON u USING (id IN (SELECT id FROM t));
                GRANT SELECT ON invoked, u TO public""");
        List<List<String>> changes = List.of(
                List.of("ALTER TABLE t DISABLE ROW LEVEL SECURITY", "ALTER TABLE t ENABLE ROW LEVEL SECURITY"),
                List.of("GRANT staff TO eve", "REVOKE staff FROM eve"),
                List.of("ALTER POLICY staff ON t TO eve", "ALTER POLICY staff ON t TO staff"),
                List.of("ALTER USER eve BYPASSRLS", "ALTER USER eve NOBYPASSRLS"),
                List.of("ALTER TABLE t OWNER TO eve", "ALTER TABLE t OWNER TO tarn"));
        for (List<String> change : changes) {
            run(admin, change.get(0));
            run(eve, "BEGIN ISOLATION LEVEL REPEATABLE READ");
            PreparedSql prepared = eve.prepare(sql);
            assertEquals(List.of("1", "2"), run(eve, prepared), change::toString);
            run(admin, change.get(1));
            assertEquals(List.of("1"), run(eve, prepared), change::toString);
            run(eve, "COMMIT");
        }
        // The session of a demoted administrator still has the name under which the unrestricted plan is cached.
        run(admin, "ALTER USER eve SUPERUSER");
        run(eve, "SET SESSION AUTHORIZATION tarn");
        run(admin, "ALTER POLICY own ON t USING (id = 1); ALTER USER eve NOSUPERUSER");
        assertEquals(List.of("1", "2"), run(admin, sql));
        assertEquals(List.of("1"), run(eve, sql));
        assertEquals(List.of("1", "2"), run(admin, sql));
    }

    @Test
    void policyOnNewerColumnFailsInOlderReadSnapshot() {
        run(eve, "BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t");
        run(admin, "ALTER TABLE t RENAME n TO m; ALTER TABLE t ADD n int; ALTER POLICY own ON t USING (n > 0)");
        assertEquals(ErrorCode.SCHEMA_CHANGED, failure("TABLE t").code());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INSUFFICIENT_PRIVILEGE | SELECT 1 | GRANT SELECT ON v TO eve
            SCHEMA_CHANGED | ALTER VIEW v OWNER TO eve; REVOKE ALL ON t FROM public \
            | ALTER VIEW v OWNER TO tarn; GRANT SELECT ON v TO eve
            """)
    void newPrivilegeDoesNotCoverEarlierQueryOfView(ErrorCode error, String before, String after) {
        run(admin, "CREATE VIEW v AS SELECT secret FROM t; CREATE VIEW kept AS SELECT 1; " + before);
        run(eve, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
        run(admin, "CREATE OR REPLACE VIEW v AS SELECT secret FROM t WHERE id = 1; GRANT ALL ON kept TO eve; " + after);
        assertEquals(List.of("1"), run(eve, "TABLE kept"));
        assertEquals(error, failure("TABLE v").code());
        run(eve, "ROLLBACK");
        assertEquals(List.of("own"), run(eve, "TABLE v"));
    }

    @Test
    void timeTravelUsesCurrentPolicies() {
        run(admin, """
                SET DATABASE retention '1 hour'; ALTER TABLE t DISABLE ROW LEVEL SECURITY;
                CREATE TABLE member AS SELECT 2 AS id; GRANT SELECT ON member TO eve""");
        String sql = "SELECT id FROM t AS OF CSN "
                + run(admin, "SELECT confirmed_csn FROM information_schema.tarn_database")
                        .get(0);
        String time = run(admin, "SELECT clock_timestamp()::text").get(0);
        run(eve, "CREATE VIEW earlier AS SELECT id FROM t FOR SYSTEM_TIME AS OF '" + time + "'");
        assertEquals(List.of("1", "2"), run(eve, sql));
        run(
                admin,
                "ALTER TABLE t ENABLE ROW LEVEL SECURITY; ALTER TABLE t RENAME who TO author; UPDATE t SET author = 'eve'");
        assertEquals(List.of("1"), run(eve, sql));
        assertEquals(List.of("1"), run(eve, "TABLE earlier"));
        run(
                admin,
                "UPDATE member SET id = 1; ALTER POLICY own ON t USING (EXISTS (SELECT FROM member m WHERE m.id = t.id))");
        assertEquals(List.of("1"), run(eve, sql));
        run(admin, "ALTER TABLE t ADD later int; ALTER POLICY own ON t USING (later IS NULL)");
        assertEquals(ErrorCode.INSUFFICIENT_PRIVILEGE, failure(sql).code());
        run(admin, "GRANT pg_read_all_data TO eve; DROP TABLE t CASCADE");
        assertEquals(ErrorCode.INSUFFICIENT_PRIVILEGE, failure(sql).code());
    }

    @Test
    void backfillThatIsSubjectToPoliciesBlocks() {
        run(admin, """
                INSERT INTO t SELECT g, 'bob' FROM generate_series(10, 2000) g;
                ALTER TABLE t OWNER TO eve; ALTER TABLE t FORCE ROW LEVEL SECURITY""");
        assertEquals(
                ErrorCode.FEATURE_NOT_SUPPORTED,
                failure("UPDATE t SET n = 5 ONLINE").code());
        run(
                eve,
                "SET online_dml = on; SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD m int; UPDATE t SET m = 5; CREATE TABLE c AS TABLE t; COMMIT");
        assertEquals(List.of("1"), run(admin, "SELECT id FROM t WHERE m = 5 UNION SELECT id FROM c"));
        run(eve, "ALTER TABLE t ALTER n TYPE bigint ONLINE");
        assertEquals(List.of("1"), run(eve, "SELECT count(*) FROM t"));
        assertEquals(List.of("1993"), run(admin, "SELECT count(*) FROM t"));
    }

    @Test
    void dumpKeepsPoliciesAndColumnPrivileges() {
        run(admin, """
                CREATE POLICY "Odd" ON t AS RESTRICTIVE FOR UPDATE TO eve, staff USING (n > 0)
                    WITH CHECK (EXISTS (SELECT FROM t o WHERE o.id = t.n));
                COMMENT ON POLICY "Odd" ON t IS 'odd'; ALTER TABLE t FORCE ROW LEVEL SECURITY; ALTER ROLE staff BYPASSRLS;
                GRANT SELECT (id, n), UPDATE (n) ON t TO staff WITH GRANT OPTION; ALTER TABLE t RENAME n TO m""");
        try (Session copy = SessionFactory.load().open(ConnectionSettings.of("mem:"))) {
            run(admin, "SHOW CREATE DATABASE").stream()
                    .filter(sql -> !sql.startsWith("COPY"))
                    .forEach(sql -> run(copy, sql));
            for (String query : List.of(
                    "SELECT p::text FROM pg_policies p ORDER BY 1",
                    "SELECT obj_description(oid, 'pg_policy') FROM pg_policy ORDER BY 1",
                    "SELECT (relrowsecurity, relforcerowsecurity)::text FROM pg_class WHERE relname = 't'",
                    "SELECT attacl::text FROM pg_attribute WHERE attrelid = 't'::regclass",
                    "SELECT rolname FROM pg_roles WHERE rolbypassrls")) {
                assertEquals(run(admin, query), run(copy, query));
            }
        }
    }

    /** Each transaction adds a row and makes only that row visible, so a user must always see the newest one. */
    @Test
    void policiesAndRowsRecoverTogether() {
        SimulatedFileSystem initial = new SimulatedFileSystem();
        SequenceCrashTest.withDatabase(
                initial,
                client -> List.of(
                                "CREATE ROLE r",
                                "CREATE TABLE c AS SELECT 0 AS n",
                                "GRANT SELECT (n) ON c TO r",
                                "CREATE POLICY p0 ON c")
                        .forEach(client::run));
        for (int cut = 0, done = 0; done < 3; cut += Sweep.stride(4)) {
            SimulatedFileSystem files = initial.kill();
            AtomicInteger acknowledged = new AtomicInteger();
            files.cutPowerAt(cut);
            try {
                SequenceCrashTest.withDatabase(
                        files,
                        client -> IntStream.rangeClosed(1, 3).forEach(n -> {
                            List.of(
                                            "BEGIN",
                                            "INSERT INTO c VALUES (" + n + ")",
                                            "ALTER TABLE c ENABLE ROW LEVEL SECURITY",
                                            "DROP POLICY p" + (n - 1) + " ON c",
                                            "CREATE POLICY p" + n + " ON c TO r USING (n = " + n + ")",
                                            "COMMIT")
                                    .forEach(client::run);
                            acknowledged.set(n);
                            client.run(n == 2 ? "CHECKPOINT" : "SET TIME ZONE 'UTC'");
                        }));
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code());
            }
            SequenceCrashTest.withDatabase(files.crash(cut), client -> {
                String newest = client.text("SELECT max(n) FROM c");
                assertEquals("[[true]]", client.text("SELECT max(n) >= " + acknowledged + " FROM c"));
                client.run("SET ROLE r");
                assertEquals(newest, client.text("SELECT n FROM c"));
            });
            done = acknowledged.get();
        }
    }

    private TarnException failure(String sql) {
        return assertThrows(TarnException.class, () -> run(eve, sql), sql);
    }

    private static List<String> run(Session session, String sql) {
        return run(session, session.prepare(sql));
    }

    private static List<String> run(Session session, PreparedSql statement) {
        List<String> values = new ArrayList<>();
        try (Rows rows = session.execute(statement, new Parameters(0), 0).rows()) {
            while (rows != null && rows.next()) {
                values.add(String.valueOf(rows.get(0)));
            }
        }
        return values;
    }
}
