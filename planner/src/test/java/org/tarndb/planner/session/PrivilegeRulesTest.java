package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Tests what a user without privileges can run and see. {@code privileges/privileges.sql} compares GRANT with
 * PostgreSQL.
 */
class PrivilegeRulesTest {
    /** Statements that need no privilege, in an order in which they succeed. */
    private static final String ALLOWED = """
            BEGIN
            SET TRANSACTION READ WRITE
            SAVEPOINT p
            RELEASE p
            PREPARE p AS SELECT 1
            EXECUTE p
            CREATE TEMP TABLE executed AS EXECUTE p
            DEALLOCATE ALL
            DECLARE c CURSOR FOR SELECT 1
            FETCH c
            CLOSE c
            DISCARD PLANS
            UNLISTEN *
            LISTEN c
            NOTIFY c
            SET CONSTRAINTS ALL DEFERRED
            ROLLBACK
            COMMIT
            SET SCHEMA 'public'
            SET statement_timeout = 0
            SHOW ALL
            SHOW TABLES
            ANALYZE t
            ALTER USER eve PASSWORD 'new'
            SELECT * FROM pg_class
            """;

    private static final String DENIED = """
            SELECT * FROM t WHERE id = 1
            TABLE v
            SELECT * FROM s
            SELECT nextval('s')
            SELECT setval('s', 1)
            SELECT * FROM _pg_read_sequence('s')
            SELECT * FROM information_schema.tarn_transactions
            SELECT * FROM information_schema.tarn_locks
            SELECT * FROM information_schema.tarn_database
            SELECT set_config('role', 'tarn', false)
            SET SESSION AUTHORIZATION tarn
            INSERT INTO t VALUES (2)
            UPDATE t SET secret = ''
            DELETE FROM t
            MERGE INTO t USING (VALUES (1)) o ON true WHEN MATCHED THEN DO NOTHING
            WITH o AS (SELECT 1) DELETE FROM t
            TRUNCATE t
            LOCK t
            SET log_min_duration_statement = 0
            DO $$ BEGIN DELETE FROM t; END $$
            COPY t FROM STDIN
            COPY t TO STDOUT
            COPY (SELECT 1) TO 'target/denied'
            EXPLAIN SELECT * FROM t
            EXPLAIN ANALYZE DROP VIEW v
            CREATE TABLE n (a int)
            CREATE TEMP TABLE n (a int REFERENCES t)
            CREATE TEMP TABLE n AS TABLE t
            CREATE OR REPLACE VIEW v AS SELECT 1 AS id
            CREATE MATERIALIZED VIEW n AS SELECT 1
            REFRESH MATERIALIZED VIEW t
            DELETE FROM t ONLINE
            CREATE TEMP TABLE n (LIKE t)
            CREATE SEQUENCE n
            CREATE TYPE n AS ENUM ()
            CREATE TYPE n AS RANGE (subtype = int)
            CREATE DOMAIN n AS int
            CREATE TYPE n AS (a int)
            ALTER TYPE pair ADD ATTRIBUTE b int
            CREATE SCHEMA n
            CREATE EXTENSION pgcrypto
            ALTER EXTENSION citext UPDATE
            DROP EXTENSION citext
            CREATE COLLATION mine FROM "C"
            CREATE OPERATOR === (FUNCTION = f, LEFTARG = int, RIGHTARG = int)
            CREATE STATISTICS mine ON id, (id + 1) FROM t
            ALTER COLLATION bytes REFRESH VERSION
            DROP COLLATION bytes
            CREATE FUNCTION n() RETURNS int RETURN 1
            ALTER PROCEDURE p SECURITY DEFINER
            DROP ROUTINE p
            CALL p()
            CREATE INDEX ON t (id) ONLINE
            CREATE TRIGGER n BEFORE UPDATE ON t EXECUTE FUNCTION suppress_redundant_updates_trigger()
            ALTER TRIGGER n ON t RENAME TO m
            DROP TRIGGER n ON v
            CREATE POLICY n ON t USING (true)
            ALTER TABLE t DISABLE ROW LEVEL SECURITY
            SET session_replication_role = replica
            ALTER TABLE t ADD n int
            ALTER TABLE t ADD UNIQUE (secret) ONLINE
            ALTER TABLE t OWNER TO eve
            ALTER TABLE i RENAME TO n
            ALTER INDEX t_pkey RENAME TO n
            ALTER INDEX t_pkey RESET (fillfactor)
            ALTER SCHEMA public RENAME TO n
            ALTER SEQUENCE s RESTART
            ALTER DOMAIN d SET NOT NULL
            ALTER TYPE e ADD VALUE 'b'
            ALTER TYPE e RENAME VALUE 'a' TO 'b'
            ALTER JOB i CANCEL
            ALTER JOB i SET (max_rows_per_second = 1)
            REINDEX INDEX i
            REINDEX DATABASE
            COMMENT ON COLUMN t.id IS 'x'
            DROP TABLE t CASCADE
            DROP INDEX i
            DROP TYPE e
            DROP SCHEMA public CASCADE
            CHECK TABLE t
            SHOW CREATE TABLE t
            SHOW CREATE DATABASE
            CREATE USER n
            ALTER USER eve SUPERUSER
            ALTER USER tarn PASSWORD 'x'
            DROP USER other
            GRANT other TO eve
            CREATE DATABASE n
            ALTER DATABASE postgres IS_TEMPLATE true
            ALTER ROLE other SET work_mem = 100
            COMMENT ON DATABASE postgres IS NULL
            DROP DATABASE postgres
            DROP OWNED BY other
            REASSIGN OWNED BY other TO eve
            GRANT ALL ON t TO eve
            GRANT ALL ON LARGE OBJECT 7 TO eve
            ALTER LARGE OBJECT 7 OWNER TO eve
            COMMENT ON LARGE OBJECT 7 IS NULL
            ALTER DEFAULT PRIVILEGES FOR ROLE other GRANT ALL ON TABLES TO eve
            SET DATABASE retention '1 hour'
            CHECKPOINT
            BACKUP TO 'target/denied'
            SHOW BACKUPS FROM 'target/denied'
            CHECK BACKUPS FROM 'target/denied'
            RESTORE FROM 'target/denied' TO 'target/restored'
            SHOW CREATE DATABASE FOR TABLE t
            SHUTDOWN
            PUBLISH TABLE t TO 'target/denied'
            CREATE PUBLICATION p FOR TABLE t TO 'target/denied'
            ALTER PUBLICATION p PAUSE
            CREATE PUBLICATION p FOR ALL TABLES
            DROP PUBLICATION p
            SHOW SNAPSHOTS FROM 'target/denied'
            EXPIRE SNAPSHOTS FROM 'target/denied' RETAIN 1 VERSIONS
            CREATE TAG n ON 'target/denied'
            DROP TAG n ON 'target/denied'
            """;

    private final ConnectionSettings settings =
            ConnectionSettings.of("mem:" + UUID.randomUUID()).with("allowed_locations", "*");
    private final Session admin = SessionFactory.load().open(settings);
    private final Session eve = SessionFactory.load().open(settings);

    @BeforeEach
    void createObjects() {
        run(admin, """
                CREATE USER eve; CREATE ROLE other; CREATE SEQUENCE s; CREATE TYPE e AS ENUM ('a');
                DO 'BEGIN PERFORM lo_create(7); END';
                CREATE TABLE t (id int PRIMARY KEY, secret text); INSERT INTO t VALUES (1, 'x');
                CREATE UNIQUE INDEX i ON t (secret); CREATE DOMAIN d AS int; CREATE TYPE pair AS (a int);
                CREATE PROCEDURE p() BEGIN ATOMIC END; REVOKE ALL ON PROCEDURE p FROM PUBLIC;
                CREATE VIEW v AS SELECT id FROM t; CREATE COLLATION bytes FROM "C"; CREATE EXTENSION citext""");
        eve.logIn("eve");
    }

    @AfterEach
    void close() {
        eve.close();
        run(admin, "SHUTDOWN");
        admin.close();
    }

    @Test
    void everyStatementKindIsRegisteredAndHasExample() {
        Set<Class<?>> tested = (ALLOWED + DENIED)
                .lines()
                .map(new SqlParser()::parse)
                .map(Statement::getClass)
                .collect(Collectors.toSet());
        List<Class<?>> kinds = new ClassFileImporter()
                .importPackages("org.tarndb.parser").stream()
                        .filter(type -> type.isAssignableTo(Statement.class)
                                && !type.isInterface()
                                && !type.isAssignableTo(Query.class))
                        .<Class<?>>map(JavaClass::reflect)
                        .toList();
        assertTrue(kinds.size() > 60);
        for (Class<?> kind : kinds) {
            assertTrue(StatementTable.contains(kind), kind + " is not registered in StatementTable");
            assertTrue(tested.contains(kind), kind + " has no example in this test");
        }
    }

    @Test
    void migrationReadsNoRowsThatAreWrittenAfterRevoke() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client administrator = memory.connect();
                Client migration = memory.connect()) {
            administrator.execute(
                    "CREATE ROLE eve; CREATE SCHEMA AUTHORIZATION eve; CREATE TABLE shared (n int PRIMARY KEY)");
            administrator.execute("GRANT SELECT ON shared TO eve");
            migration.execute("SET ROLE eve; SET online_dml = on; SET online_ddl = require");
            // The migration's own later REVOKE does not apply to its statement.
            migration.execute("BEGIN; CREATE TABLE a (n int); INSERT INTO a TABLE shared; REVOKE ALL ON a FROM eve");
            administrator.execute("INSERT INTO shared VALUES (1)");
            migration.execute("COMMIT");
            assertEquals("[[1]]", administrator.text("TABLE eve.a"));

            migration.execute("BEGIN; CREATE TABLE b AS TABLE shared");
            administrator.execute("REVOKE SELECT ON shared FROM eve");
            administrator.execute("INSERT INTO shared VALUES (2)");
            assertEquals("error 42501", migration.outcome("COMMIT"));
        }
    }

    @Test
    void deniesUnregisteredStatement() {
        Statement unknown = () -> Position.NONE;
        assertEquals(
                ErrorCode.INSUFFICIENT_PRIVILEGE,
                assertThrows(TarnException.class, () -> StatementTable.tag(unknown))
                        .code());
    }

    @Test
    void unprivilegedUserRunsOnlyHarmlessStatements() {
        List<String> before = run(admin, "SHOW CREATE DATABASE");
        DENIED.lines().forEach(this::assertDenied);
        assertEquals(before, run(admin, "SHOW CREATE DATABASE"));
        ALLOWED.lines().forEach(sql -> run(eve, sql));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT * FROM t WHERE id = 1", "SELECT max(id) FROM v", "DELETE FROM t"})
    void revokeAppliesToPreparedStatementInOlderReadSnapshot(String sql) {
        run(admin, "GRANT ALL ON t, v TO eve");
        run(eve, "BEGIN ISOLATION LEVEL REPEATABLE READ");
        PreparedSql prepared = eve.prepare(sql);
        run(eve, prepared);
        run(admin, "REVOKE ALL ON t, v FROM eve");
        assertEquals(
                ErrorCode.INSUFFICIENT_PRIVILEGE,
                assertThrows(TarnException.class, () -> run(eve, prepared)).code());
    }

    @Test
    void timeTravelUsesCurrentPrivilegesOnTheSameTable() {
        run(admin, "SET DATABASE retention '1 hour'");
        run(admin, "GRANT SELECT ON t TO eve");
        String sql = "SELECT id FROM t AS OF CSN "
                + run(admin, "SELECT confirmed_csn FROM information_schema.tarn_database")
                        .get(0);
        assertEquals(List.of("1"), run(eve, sql));
        run(admin, "REVOKE SELECT ON t FROM eve");
        assertDenied(sql);
        run(admin, "DROP TABLE t CASCADE; CREATE TABLE t (id int); ALTER TABLE t OWNER TO eve");
        assertEquals(List.of("1"), run(admin, sql));
        assertDenied(sql);
    }

    @Test
    void timeTravelShowsNothingFromBeforeTheUserCouldReadIt() {
        run(admin, "SET DATABASE retention '1 hour'; CREATE TABLE h AS SELECT 1 AS id, 'x' AS hidden");
        String csn = "SELECT confirmed_csn FROM information_schema.tarn_database";
        String ungranted = " FROM h AS OF CSN " + run(admin, csn).get(0);
        run(admin, "GRANT SELECT (id) ON h TO eve");
        String oneColumn = " FROM h AS OF CSN " + run(admin, csn).get(0);
        String granted = run(admin, "SELECT clock_timestamp()::text").get(0);
        run(admin, "ALTER TABLE h DROP hidden; GRANT SELECT ON h TO eve; ALTER TABLE h ENABLE ROW LEVEL SECURITY");
        run(admin, "CREATE POLICY p ON h USING (id > 1)");
        String restricted = " FROM h AS OF CSN " + run(admin, csn).get(0);
        run(admin, "DELETE FROM h");
        assertEquals(List.of(), run(eve, "SELECT id" + restricted));
        for (String change : List.of("ALTER POLICY p ON h USING (true)", "ALTER TABLE h DISABLE ROW LEVEL SECURITY")) {
            run(admin, change);
            assertDenied("SELECT id" + restricted);
        }
        assertEquals(List.of("1"), run(eve, "SELECT id" + oneColumn));
        assertDenied("SELECT hidden" + oneColumn);
        assertDenied("SELECT id" + ungranted);
        run(eve, "CREATE TEMP VIEW earlier AS SELECT id FROM h FOR SYSTEM_TIME AS OF '" + granted + "'");
        assertEquals(List.of("1"), run(eve, "TABLE earlier"));
        assertDenied("SELECT 1 FROM h WHERE EXISTS (SELECT" + ungranted + ")");
        run(admin, "ALTER TABLE h OWNER TO eve");
        assertEquals(List.of("x"), run(eve, "SELECT hidden" + ungranted));
    }

    @Test
    void asOfSubqueryIsCheckedBeforePlanningEvaluatesIt() {
        String query = "SELECT 1 FROM pg_class AS OF CSN (SELECT secret FROM t)";
        for (String prefix :
                List.of("", "EXPLAIN ", "PREPARE p AS ", "CREATE TEMP VIEW n AS ", "CREATE TEMP TABLE n AS ")) {
            assertDenied(prefix + query);
        }
    }

    @Test
    void demotedAdministratorLosesAssumedRole() {
        run(admin, "ALTER USER eve SUPERUSER");
        run(eve, "SET SESSION AUTHORIZATION tarn");
        run(admin, "ALTER USER eve NOSUPERUSER");
        assertDenied("TABLE t");
    }

    @Test
    void settingsHaveLimitedSize() {
        assertEquals(
                ErrorCode.LIMIT_EXCEEDED,
                failure("SELECT set_config('search_path', repeat('x', 30000), false)")
                        .code());
        assertEquals(
                ErrorCode.LIMIT_EXCEEDED,
                failure("SELECT set_config('a.b', repeat('x', "
                                + Runtime.getRuntime().maxMemory() / 128 + "), false)")
                        .code());
    }

    @Test
    void nestedStatementsAreChecked() {
        run(eve, "PREPARE q AS TABLE t");
        assertDenied("EXECUTE q");
        assertDenied("CREATE TEMP TABLE copied AS EXECUTE q");
        failure("EXPLAIN ANALYZE EXECUTE q");
        assertDenied("DECLARE c CURSOR WITH HOLD FOR TABLE t");
    }

    @Test
    void rollbackRestoresRoleWithSessionUser() {
        run(admin, "SET ROLE eve");
        run(admin, "BEGIN; SET SESSION AUTHORIZATION other; ROLLBACK");
        assertEquals(List.of("tarn eve"), run(admin, "SELECT session_user || ' ' || current_user"));
        run(admin, "RESET ROLE");
    }

    @Test
    void ownViewGivesNoAccess() {
        run(eve, "CREATE TEMP VIEW mine AS TABLE t");
        assertDenied("TABLE mine");
        run(eve, "BEGIN");
        assertDenied("LOCK mine");
    }

    @Test
    void openSessionLosesPrivilegesWithItsUser() {
        run(admin, "ALTER USER eve SUPERUSER");
        run(eve, "TABLE t");
        run(admin, "ALTER USER eve NOSUPERUSER");
        assertDenied("TABLE t");
        run(admin, "DROP USER eve; CREATE USER eve SUPERUSER; GRANT SELECT ON t TO PUBLIC");
        assertDenied("TABLE t");
    }

    @Test
    void logInRequiresLoginAndConnect() {
        run(admin, "REVOKE CONNECT ON DATABASE tarn FROM PUBLIC");
        Map.of("nobody", "28000", "other", "28000", "eve", "42501").forEach((user, state) -> {
            try (Session session = SessionFactory.load().open(settings)) {
                assertEquals(
                        state,
                        assertThrows(TarnException.class, () -> session.logIn(user))
                                .code()
                                .sqlState());
            }
        });
    }

    @Test
    void constraintDetailsNeedSelectOnAllTablesInvolved() {
        run(
                admin,
                "CREATE TABLE c (a int REFERENCES t DEFERRABLE); INSERT INTO c VALUES (1); GRANT INSERT ON t TO eve");
        assertNull(failure("INSERT INTO t VALUES (2, 'x')").detail());
        run(admin, "GRANT ALL ON t TO eve");
        assertNotNull(failure("INSERT INTO t VALUES (2, 'x')").detail());
        assertNull(failure("DELETE FROM t").detail());
        assertDenied("TRUNCATE t CASCADE");
        run(eve, "BEGIN; SET CONSTRAINTS ALL DEFERRED; DELETE FROM t");
        assertNull(assertThrows(TarnException.class, eve::commit).detail());
        run(admin, "GRANT SELECT ON c TO eve");
        assertNotNull(failure("DELETE FROM t").detail());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            CREATE INDEX ON h ((100 / n)) | UPDATE h SET n = 0 | 22012
            CREATE INDEX ON h (n) WHERE 100 / n > 0 | UPDATE h SET n = 0 | 22012
            CREATE INDEX ON h ((CASE n WHEN 0 THEN k::int END)) | UPDATE h SET n = 0 | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | UPDATE h SET n = 0 | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | DELETE FROM p | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | UPDATE p SET id = id - 1 | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | EXPLAIN ANALYZE UPDATE h SET n = 0 | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | DO $$ BEGIN UPDATE h SET n = 0; END $$ | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | PREPARE u AS UPDATE h SET n = 0; EXECUTE u | 22P02
            ALTER TABLE h ADD CHECK (n > 0 OR k::int > 0) | WITH u AS (UPDATE h SET n = 0) SELECT 1 | 22P02
            CREATE INDEX ON h ((1 / n)) | MERGE INTO h USING p ON true WHEN MATCHED THEN UPDATE SET n = 0 | 22012
            ALTER TABLE h ADD g int GENERATED ALWAYS AS (CASE n WHEN 0 THEN k::int END) STORED | DELETE FROM p | 22P02
            ALTER TABLE h ADD CHECK (n > 0 AND k > '') | UPDATE h SET n = 0 | 23514
            ALTER TABLE h ALTER k SET DEFAULT 'hidden2'; CREATE INDEX ON h ((1 / n)) | INSERT INTO h DEFAULT VALUES | 22012
            CREATE UNIQUE INDEX ON h (n) | INSERT INTO h VALUES ('a', 1) | 23505
            SELECT 1 | UPDATE h SET n = 7 | 23503
            SELECT 1 | UPDATE h SET n = k::int | 42501
            SELECT 1 | UPDATE h SET n = 1 RETURNING old.k | 42501
            SELECT 1 | UPDATE h SET n = 1 RETURNING new | 42501
            SELECT 1 | DELETE FROM h RETURNING h | 42501
            SELECT 1 | DELETE FROM h WHERE h::text::int = 1 | 42501
            SELECT 1 | UPDATE h SET n = (SELECT k::int) | 42501
            BEGIN; DELETE FROM h | SET lock_timeout = 1; DELETE FROM h | 55P03
            """)
    void errorsDiscloseNoRows(String setup, String sql, String state) {
        run(admin, """
                CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1);
                CREATE TABLE h (k text PRIMARY KEY,
                    n int DEFAULT 0 REFERENCES p ON UPDATE CASCADE ON DELETE SET DEFAULT);
                INSERT INTO h VALUES ('hidden', 1);
                GRANT ALL ON p TO eve; GRANT INSERT, UPDATE, DELETE ON h TO eve""");
        run(admin, setup);
        TarnException error = failure(sql);
        assertEquals(state, error.code().sqlState(), error::getMessage);
        for (Throwable part = error; part != null; part = part.getCause()) {
            assertFalse(part.toString().contains("hidden"), part.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER TABLE h ALTER k TYPE int USING k::int", "CREATE INDEX ON h ((k::int))"})
    void commitDisclosesNoRowsToLaterJob(String ddl) {
        run(
                admin,
                "CREATE TABLE h (k text PRIMARY KEY, n int); INSERT INTO h VALUES ('hidden', 1); GRANT UPDATE ON h TO eve");
        run(eve, "BEGIN; UPDATE h SET n = 2");
        // The job reads one row per second, and reaches the bad row last.
        run(admin, "INSERT INTO h SELECT g, 0 FROM generate_series(1, 1000) g");
        run(admin, ddl + " ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        TarnException error = assertThrows(TarnException.class, eve::commit);
        assertEquals("22P02", error.code().sqlState());
        assertFalse(error.toString().contains("hidden"), error.toString());
    }

    @Test
    void readerSeesValuesInErrors() {
        run(admin, "ALTER TABLE t ADD CHECK (id > 0 OR secret::int > 0); GRANT SELECT, UPDATE ON t TO eve");
        assertTrue(failure("UPDATE t SET id = 0").primaryMessage().contains("\"x\""));
    }

    @Test
    void lockErrorsHideOtherTransactions() {
        run(admin, "GRANT ALL ON t TO eve");
        run(admin, "BEGIN; UPDATE t SET secret = 'y'");
        TarnException error = failure("SELECT * FROM t FOR UPDATE NOWAIT");
        assertEquals(ErrorCode.LOCK_NOT_AVAILABLE, error.code());
        assertEquals("could not obtain lock", error.primaryMessage());
        assertNull(error.detail());
    }

    @Test
    void onlyOwnerSeesIndexBuilds() {
        String builds = "SELECT name FROM information_schema.tarn_jobs";
        run(admin, "CREATE INDEX j ON t (id) ONLINE");
        assertEquals(List.of(), run(eve, builds));
        run(admin, "ALTER TABLE t OWNER TO eve");
        assertEquals(List.of("j"), run(eve, builds));
    }

    @Test
    void userCannotBeDroppedWhileGrantIsUncommitted() {
        run(admin, "ALTER USER eve SUPERUSER");
        run(admin, "BEGIN; GRANT SELECT ON t TO other");
        run(eve, "SET lock_timeout = 1");
        assertEquals(ErrorCode.LOCK_TIMEOUT, failure("DROP USER other").code());
        admin.commit();
        assertEquals(ErrorCode.DEPENDENT_OBJECTS, failure("DROP USER other").code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "\"hunter2\"", "= 'hunter2'", "'a' 'hunter2'", "'hunter2"})
    void syntaxErrorsOmitPassword(String password) {
        String alter = "ALTER USER eve PASSWORD " + password;
        for (String sql : List.of(alter, "CREATE PROCEDURE pg_temp.p() LANGUAGE sql AS $$" + alter + "$$")) {
            for (Throwable e = failure(sql); e != null; e = e.getCause()) {
                assertFalse(e.toString().contains("hunter2"), e.toString());
            }
        }
    }

    /** Uses the password and the salt of the example in RFC 7677. */
    @Test
    void derivesScramKeys() {
        assertEquals(
                ErrorCode.INVALID_PARAMETER_VALUE,
                failure("ALTER USER eve PASSWORD '\u00ad'").code());
        assertEquals(
                "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY="
                        + ":wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=",
                ScramVerifier.of("pencil", Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ=="), 4096)
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "p\u00e4ss\u0007", "\ud83d\ude00"})
    void dumpAndCheckpointKeepUsersAndPrivileges(String password, @TempDir Path directory) {
        run(admin, "ALTER USER eve PASSWORD '" + password + "'; ALTER VIEW v OWNER TO eve; REVOKE ALL ON v FROM eve");
        run(admin, "GRANT USAGE ON s TO other WITH GRANT OPTION; REVOKE ALL ON SCHEMA public FROM PUBLIC");
        run(admin, "ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON TABLES TO eve WITH GRANT OPTION");
        run(admin, "ALTER DEFAULT PRIVILEGES FOR ROLE eve REVOKE ALL ON FUNCTIONS FROM PUBLIC, eve");
        List<String> script = run(admin, "SHOW CREATE DATABASE");
        assertFalse(script.toString().contains(password));
        try (Session copy = SessionFactory.load().open(ConnectionSettings.of(directory.toString()))) {
            script.stream().filter(sql -> !sql.startsWith("COPY")).forEach(sql -> run(copy, sql));
            run(copy, "CHECKPOINT");
        }
        try (Session copy = SessionFactory.load().open(ConnectionSettings.of(directory.toString()))) {
            String acls = "SELECT (relname, relowner::regrole, relacl, nspacl)::text FROM pg_class"
                    + " JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = 'public' ORDER BY 1";
            assertEquals(run(admin, acls), run(copy, acls));
            String defaults = "SELECT (defaclrole::regrole, defaclobjtype, defaclacl)::text FROM pg_default_acl";
            assertEquals(run(admin, defaults), run(copy, defaults));
            ScramVerifier restored = Objects.requireNonNull(copy.passwordVerifier("eve"));
            assertEquals(ScramVerifier.of(password, restored.salt(), 4096).toString(), restored.toString());
        }
    }

    private void assertDenied(String sql) {
        TarnException error = failure(sql);
        assertEquals(ErrorCode.INSUFFICIENT_PRIVILEGE, error.code(), sql + ": " + error);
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

    @Test
    void indexBuildIgnoresTheTemporaryTablesOfItsCaller() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client caller = memory.connect()) {
            caller.execute("""
                CREATE TABLE config AS SELECT 1 AS n;
                CREATE TABLE indexed AS SELECT 1 AS a;
                CREATE FUNCTION f(a int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT a + n FROM config';
                CREATE INDEX ON indexed (f(a));
                    SET search_path = pg_temp, public;
                    CREATE INDEX ON indexed (f(a + 1));
                CREATE ROLE eve;
                GRANT MAINTAIN ON indexed TO eve;
                SET ROLE eve;
                CREATE TEMP VIEW config AS SELECT current_user::text::int AS n""");
            assertEquals("0", caller.outcome("REINDEX TABLE indexed"));
        }
    }
}
