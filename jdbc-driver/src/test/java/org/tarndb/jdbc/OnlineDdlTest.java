package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of when schema changes make writers wait, and of what EXPLAIN predicts. */
class OnlineDdlTest {
    private static final int ROWS = 1000;
    private static final String WAITING = "SELECT mode FROM information_schema.tarn_locks WHERE is_granted = 'NO'";
    private static final String EXCLUSIVE_LOCKS = """
            SELECT mode FROM information_schema.tarn_locks WHERE kind = 'TABLE' AND object = 'table "t"'
            AND mode IN ('SHARE', 'SHARE ROW EXCLUSIVE', 'EXCLUSIVE', 'ACCESS EXCLUSIVE')""";

    private final String url = "jdbc:tarn:mem:" + UUID.randomUUID() + ";default_engine=lsm";
    private Connection migration;
    private Connection writer;
    private Connection monitor;

    @BeforeEach
    void createTables() throws SQLException {
        migration = DriverManager.getConnection(url);
        writer = DriverManager.getConnection(url);
        monitor = DriverManager.getConnection(url);
        run(migration, """
                CREATE DOMAIN d AS int;
                CREATE TABLE p (id int PRIMARY KEY);
                CREATE TABLE t (id serial PRIMARY KEY, a int, b varchar(9), c d, parent int REFERENCES p);
                CREATE INDEX t_a ON t (a);
                INSERT INTO p SELECT generate_series(1, %1$d);
                INSERT INTO t (a, b) SELECT i, i FROM generate_series(1, %1$d) i;
                ALTER TABLE t ADD CONSTRAINT later CHECK (a > 0) NOT VALID""".formatted(ROWS));
        run(migration, "VACUUM");
    }

    @AfterEach
    void close() throws SQLException {
        writer.close();
        migration.close();
        monitor.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | CREATE TABLE n AS SELECT * FROM t
            false | CREATE TEMP TABLE n AS SELECT * FROM t
            false | CREATE TABLE IF NOT EXISTS p AS SELECT sum(a) FROM t
            true  | CREATE TABLE n AS SELECT sum(a) FROM t""")
    void explainPredictsWhetherCopyLocksItsSource(boolean locks, String sql) throws SQLException {
        run(migration, "INSERT INTO t (a) VALUES (1)"); // The table is no longer small.
        run(migration, "SET online_dml = on; SET online_ddl = prefer");
        run(migration, "BEGIN; CREATE TABLE other (a int)");
        List<String> plan = explain(sql);
        assertEquals(!locks, plan.contains("Writers: do not wait"), plan::toString);
        assertEquals(List.of(), column(monitor, EXCLUSIVE_LOCKS));

        run(migration, sql);
        assertEquals(locks, !column(monitor, EXCLUSIVE_LOCKS).isEmpty());
    }

    @Test
    void explainDoesNotKeepSmallWriteFromRunningOnline() throws SQLException {
        run(migration, "BEGIN; SET LOCAL online_ddl = require; DELETE FROM t WHERE id = 1");
        explain("ALTER TABLE t ALTER a SET NOT NULL");
        run(migration, "ALTER TABLE t ALTER a SET NOT NULL");
        assertEquals(List.of(), column(monitor, EXCLUSIVE_LOCKS));
    }

    @Test
    void ignoredChangeDoesNotProlongEnforcement() throws SQLException {
        String modes = "SELECT current_setting('online_ddl') || ' ' || current_setting('online_dml')";
        try (Connection own = DriverManager.getConnection("jdbc:tarn:mem:")) {
            for (String change : List.of("RESET ALL", "SET online_ddl = off; SET online_dml = off")) {
                run(own, "BEGIN; SET LOCAL online_ddl = enforce; SET LOCAL online_dml = on; " + change);
                assertEquals(List.of("enforce on"), column(own, modes));
                run(own, "COMMIT");
                assertEquals(List.of("off off"), column(own, modes));
            }
            run(own, "BEGIN; SET LOCAL online_ddl = enforce; SET online_ddl = enforce; COMMIT");
            assertEquals(List.of("enforce off"), column(own, modes));
        }
    }

    @Test
    void jobsUseTextStyleOfTheirStatement() throws SQLException {
        try (Connection own = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement sql = own.createStatement()) {
            sql.execute("CREATE TABLE u AS SELECT '03/04/2020' AS s, 0 AS i");
            sql.execute(
                    "SET datestyle = 'ISO, DMY'; SET intervalstyle = sql_standard; SET online_dml = on; SET online_ddl = require");
            assertEquals(
                    "23514",
                    assertThrows(
                                    SQLException.class,
                                    () -> sql.execute("ALTER TABLE u ADD CHECK (s::date < '2020-04-01')"))
                            .getSQLState());
            sql.execute("ALTER TABLE u ADD d date DEFAULT ('03/04/202' || floor(random()))::date");
            sql.execute("ALTER TABLE u ALTER s TYPE int USING s::date - '02/04/2020'::date ONLINE");
            sql.execute("ALTER TABLE u ALTER i TYPE int USING extract(epoch FROM interval '-1 2:00') / 3600 ONLINE");
            ResultSet row = sql.executeQuery("SELECT u::text FROM u");
            row.next();
            assertEquals("(1,-26,2020-04-03)", row.getString(1));
            assertEquals(
                    "{2020-04-03}",
                    own.createArrayOf("date", new String[] {"03/04/2020"}).toString());
        }
    }

    static Stream<Arguments> statementsAndForms() {
        return """
                ALTER TABLE t ADD n int DEFAULT 1
                ALTER TABLE t DROP b
                ALTER TABLE t ALTER id TYPE bigint, ALTER b TYPE text
                ALTER TABLE t ALTER a TYPE numeric
                ALTER TABLE t ALTER a TYPE int USING a + random()::int
                ALTER TABLE t ALTER parent TYPE int USING parent + 0
                ALTER TABLE t ALTER a SET NOT NULL, ADD n int
                ALTER TABLE t ADD CHECK (a < 5000)
                ALTER TABLE t ADD CHECK (a < 5) NOT VALID
                ALTER TABLE t ADD CHECK (now() IS NOT NULL)
                ALTER TABLE t VALIDATE CONSTRAINT later
                ALTER TABLE t ADD UNIQUE (b)
                ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES p
                ALTER TABLE t ADD n uuid DEFAULT gen_random_uuid()
                ALTER TABLE t ADD n int GENERATED ALWAYS AS (a + 1) STORED
                ALTER TABLE t DROP CONSTRAINT t_pkey
                ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (b)
                CREATE INDEX ON t (b)
                REINDEX TABLE t
                ALTER DOMAIN d ADD CHECK (VALUE > 0)
                CREATE TABLE n (t int REFERENCES t)
                COMMENT ON TABLE t IS 'x'
                DROP INDEX t_a
                TRUNCATE t
                DROP TABLE t""".lines().flatMap(sql -> Stream.of("off", "prefer", "require", "ONLINE")
                .filter(form -> !form.equals("ONLINE") || sql.matches("(ALTER TABLE|CREATE INDEX|REINDEX).*"))
                .map(form -> Arguments.of(form.equals("ONLINE") ? sql + " ONLINE" : sql, form)));
    }

    /**
     * An open writer holds up the statement when it requests a lock that excludes writers. The blocks that have been
     * read by then, and afterwards, show whether the statement reads rows without or with that lock.
     */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("statementsAndForms")
    void explainPredictsWhenWritersWait(String sql, String form) throws Exception {
        boolean online = form.equals("ONLINE");
        run(migration, "SET online_dml = on; SET online_ddl = " + (online ? "off" : form));
        run(writer, "BEGIN; DELETE FROM t WHERE false");
        Object schema = column(monitor, "SHOW CREATE DATABASE");
        long start = blockReads();
        run(migration, online ? "RESET lock_timeout" : "BEGIN");
        List<String> plan = explain(sql);
        assertEquals(start, blockReads());
        assertEquals(schema, column(monitor, "SHOW CREATE DATABASE"));
        assertEquals(List.of(), column(monitor, "SELECT name FROM information_schema.tarn_jobs"));
        if (plan.contains("Method: rejected")) {
            assertState("0A000", () -> run(migration, sql));
            return;
        }

        start = blockReads();
        Future<?> statement = start(sql);
        boolean statementWaits = waits(statement);
        if (!statementWaits && !online) {
            statement.get();
            statement = start("COMMIT");
        }
        Object mode = awaitedMode(statement);
        boolean waits = mode != null;
        long locking = blockReads();

        run(writer, "COMMIT");
        statement.get();

        // A cut-over reads one block to find out whether the table is empty.
        String method = blockReads() > locking + 1 ? "blocking" : locking > start ? "online" : "instant";
        String writers = method.equals("blocking")
                ? "wait during the work and until the transaction ends"
                : !waits
                        ? "do not wait"
                        : online
                                ? "wait only for the cut-over"
                                : "wait from " + (statementWaits ? "this statement" : "the cut-over")
                                        + " until the transaction ends";
        assertTrue(
                plan.containsAll(List.of("Method: " + method, "Writers: " + writers)), method + ", " + writers + plan);
        assertTrue(
                mode == null || plan.stream().anyMatch(line -> line.startsWith("Lock: " + mode + " on table \"t\"")),
                mode + " " + plan);
        assertFalse(method.equals("blocking") && (online || form.equals("require")));
    }

    @Test
    void explainEstimatesRowsAndSpace() throws SQLException {
        String copy = "ALTER TABLE t ALTER a TYPE text, DROP CONSTRAINT later";
        String work = explain(copy).stream()
                .filter(line -> line.startsWith("Work"))
                .findFirst()
                .orElseThrow();
        assertTrue(work.matches(".*  rows=1000 space=\\d\\d(\\.\\d)? ?[kK]B"), work);
        assertFalse(explain("(COSTS OFF) " + copy).toString().contains("rows="));
    }

    @Test
    void explainNeedsPrivilegesButNoWritableSession() throws SQLException {
        run(monitor, "CREATE USER u; GRANT ALL ON t TO u");
        run(migration, "SET ROLE u");
        assertState("42501", () -> explain("ALTER TABLE t ALTER a SET NOT NULL"));
        assertState("42501", () -> explain("CREATE TABLE n (a int)"));
        run(migration, "RESET ROLE");
        run(writer, "BEGIN; LOCK TABLE t");
        migration.setReadOnly(true);
        assertTrue(explain("ALTER TABLE t ADD n serial, ALTER a SET NOT NULL").contains("Method: blocking"));
        assertState("42703", () -> explain("CREATE INDEX ON t (missing) ONLINE"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LOCK TABLE t; CREATE INDEX ON t (b)",
                "LOCK TABLE p IN SHARE MODE; CREATE INDEX ON t (b)",
                "DELETE FROM t WHERE id = 1 RETURNING id; ALTER TABLE t ALTER a SET NOT NULL",
                "ALTER TABLE t ADD n int; DELETE FROM t WHERE id = 1 RETURNING id; CREATE INDEX ON p (id)",
                "ALTER TABLE p ADD n int; SELECT 1 FROM p WHERE id = 1; ALTER TABLE t VALIDATE CONSTRAINT later",
                "UPDATE t SET a = 2 WHERE a = 1; SAVEPOINT s; ALTER TABLE t ALTER a SET NOT NULL",
                "SELECT 1; REINDEX TABLE t",
                "TRUNCATE p CASCADE; REINDEX TABLE t",
                "ALTER TABLE t ADD n int; UPDATE t SET n = (SELECT max(a) FROM t WHERE random() < 2)",
                "ALTER TABLE t ADD n int; DO $$BEGIN UPDATE t SET n = a WHERE b > ''::text || n; IF FOUND THEN END IF; END$$",
                "ALTER TABLE t ADD n int; SELECT sum(a) FROM t",
                "ALTER TABLE t RENAME TO old; CREATE TABLE t AS SELECT sum(a) FROM old WHERE random() < 2",
                "ALTER TABLE t ADD n int; COPY t TO STDOUT",
                "ALTER TABLE t ADD n int; EXPLAIN ANALYZE DELETE FROM t"
            })
    void requireRejectsScanUnderLock(String statements) throws SQLException {
        int last = statements.contains("; DO") ? statements.indexOf("; DO") : statements.lastIndexOf(';');
        run(migration, "BEGIN; SET LOCAL online_ddl = require; " + statements.substring(0, last));
        String sql = statements.substring(last + 2);
        if (sql.matches("(ALTER|CREATE INDEX|REINDEX).*")) {
            assertTrue(explain(sql).contains("Method: rejected"));
        }
        String message = assertState("0A000", () -> execute(sql)).getMessage();
        assertTrue(String.valueOf(message).startsWith("statement would block writers"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT current_schema(), count(*) FROM pg_class",
                "SELECT reltuples FROM pg_class WHERE relname = 't'",
                "SHOW search_path; SET lock_timeout = 0; SAVEPOINT s; RELEASE s",
                "CREATE TABLE n (a int); INSERT INTO n SELECT id FROM p; CREATE INDEX ON n (a); ANALYZE n",
                "CREATE TABLE n AS TABLE p; EXPLAIN DELETE FROM n",
                "CREATE TABLE n (t int REFERENCES t); INSERT INTO n VALUES (1)",
                "CREATE TABLE n AS SELECT a FROM t WHERE id = 1",
                "INSERT INTO t (a) VALUES (1.5); DELETE FROM t WHERE id = 2; ANALYZE t",
                "ALTER DOMAIN d ADD CONSTRAINT c CHECK (VALUE > 0) NOT VALID; ALTER DOMAIN d VALIDATE CONSTRAINT c",
                "CREATE TEMP TABLE n (a int); INSERT INTO n VALUES (1); ALTER TABLE n ALTER a TYPE text",
                "CREATE VIEW v AS SELECT b FROM t JOIN p USING (id) WHERE a = 1; GRANT SELECT ON t TO PUBLIC",
                "EXPLAIN SELECT * FROM t JOIN p USING (id) WHERE a > 5",
                "CREATE INDEX i ON t (a); CREATE INDEX IF NOT EXISTS i ON t (b); ALTER INDEX i RENAME TO j",
                "ALTER TABLE t ADD n int REFERENCES p DEFERRABLE INITIALLY DEFERRED; SET CONSTRAINTS ALL IMMEDIATE",
                "PREPARE q AS UPDATE t SET a = 1",
                "DO $$BEGIN ALTER TABLE t ADD UNIQUE (b); END$$",
                "CREATE MATERIALIZED VIEW m AS TABLE t WITH NO DATA; CREATE TABLE n AS TABLE t WITH NO DATA"
            })
    void statementsThatUseNoAlteredTableLeaveWritersRunning(String statements) throws SQLException {
        run(
                migration,
                "SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE t ALTER a TYPE numeric USING a + 0.5");
        execute(statements);
        assertEquals(List.of(), column(monitor, EXCLUSIVE_LOCKS));
        run(writer, "UPDATE t SET a = 7 WHERE id = 1");
        run(migration, "CREATE INDEX ON t (b); COMMIT");
        assertEquals(List.of("7.5"), column(monitor, "SELECT a::text FROM t WHERE b = '1'"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT setval('t_id_seq', (SELECT max(id) FROM t))",
                "SELECT 1 FROM p WHERE id = (SELECT parent FROM t WHERE id = 1)",
                "INSERT INTO t (a) VALUES (1.5) RETURNING id",
                "DELETE FROM p WHERE id = 1 RETURNING id",
                "CREATE TABLE n (t int REFERENCES t); INSERT INTO n VALUES (1); TABLE n LIMIT 1",
                "CREATE VIEW v AS TABLE t; SELECT a FROM v WHERE id = 1",
                "DECLARE c CURSOR FOR SELECT a FROM t WHERE id < 5; FETCH c",
                "CREATE TABLE n AS SELECT a FROM t WHERE id < 5 AND random() < 2",
                "EXECUTE earlier"
            })
    void statementThatUsesAlteredTableCutsOver(String statements) throws SQLException {
        run(migration, "PREPARE earlier AS DELETE FROM t WHERE id = 2 RETURNING id");
        run(
                migration,
                "SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE t ALTER a TYPE numeric USING a + 0.5");
        run(writer, "UPDATE t SET a = 7 WHERE id = 1");
        execute(statements);
        assertTrue(column(monitor, EXCLUSIVE_LOCKS).contains("ACCESS EXCLUSIVE"));
        assertEquals(List.of("7.5"), column(migration, "SELECT a::text FROM t WHERE id = 1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE big SET z = 1 WHERE id > 0",
                "SELECT sum(z) FROM big WHERE id BETWEEN 1 AND 1000000 AND id % 2 = 2",
                "SELECT (SELECT z FROM big WHERE id = i) FROM generate_series(1, 10001) i ORDER BY 1",
                "UPDATE big SET z = 1 FROM generate_series(1, 10001) i WHERE id = i",
                "UPDATE big SET z = 1 WHERE id <= 6000; UPDATE big SET z = 1 WHERE id > 6000",
                "INSERT INTO big SELECT generate_series(1, 10001) ON CONFLICT DO NOTHING",
                "INSERT INTO big SELECT generate_series(20001, 30001)",
                "DELETE FROM p WHERE id = 1",
                "DELETE FROM big WHERE id = 1; CHECK TABLE big"
            })
    void requireLimitsRowsUnderLock(String statements) throws SQLException {
        run(migration, """
                CREATE TABLE big (id int PRIMARY KEY, parent int REFERENCES p ON DELETE CASCADE);
                INSERT INTO big SELECT generate_series(1, 10001), 1""");
        run(migration, "SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE big ADD z int; SAVEPOINT s");
        execute("SELECT z FROM big WHERE id = 1"); // The read causes the cut-over.
        String message = assertState("0A000", () -> execute(statements)).getMessage();
        assertTrue(String.valueOf(message).startsWith("statement would block writers"), message);

        run(migration, "ROLLBACK TO s");
        execute("UPDATE big SET z = 1 WHERE id <= 100");
        run(migration, "SET LOCAL online_ddl = prefer");
        execute(statements);
    }

    @Test
    void statementStartsMigrationOnlyIfItChangesManyRows() throws SQLException {
        run(migration, """
                CREATE TABLE big (id int PRIMARY KEY, n int);
                INSERT INTO big SELECT i, i FROM generate_series(1, 3000) i""");
        run(writer, "BEGIN; UPDATE big SET n = 0 WHERE id = 1");
        // A cut-over would wait for the open writer.
        run(
                migration,
                "SET online_dml = on; SET online_ddl = require; SET lock_timeout = '1ms'; UPDATE big SET n = -1 WHERE n = 7");
        run(writer, "ROLLBACK; SET lock_timeout = '1ms'");

        assertState("0A000", () -> execute("UPDATE big SET id = -id"));
        assertState("0A000", () -> execute("UPDATE big SET id = -id WHERE id / 9999 = 0 AND n / 9999 = 0"));

        // The optimizer underestimates this condition.
        run(
                migration,
                "BEGIN; UPDATE big SET n = 5 WHERE id = 3; UPDATE big SET n = n + 1 WHERE id / 9999 = 0 AND n / 9999 = 0");
        run(writer, "UPDATE big SET n = 10 WHERE id IN (2, 3)");
        run(migration, "COMMIT");
        assertEquals(List.of("2", "11", "6", "5"), column(monitor, "SELECT n::text FROM big WHERE id < 5 ORDER BY id"));
    }

    @Test
    void requireAcceptsDdlOnTruncatedTable() throws SQLException {
        run(migration, """
                SET online_dml = on; SET online_ddl = require; BEGIN; TRUNCATE t;
                ALTER TABLE t ADD n int NOT NULL UNIQUE REFERENCES p, ALTER a TYPE numeric; COMMIT""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "%s ONLINE",
                "EXPLAIN %s",
                "EXPLAIN %s ONLINE",
                "SET online_dml = on; SET online_ddl = require; %s"
            })
    void rejectsIncompatibleForeignKeyTypeInEveryForm(String form) {
        assertState("42804", () -> execute(form.formatted("ALTER TABLE p ALTER id TYPE text")));
        assertState("42804", () -> execute(form.formatted("ALTER TABLE t ALTER parent TYPE text")));
    }

    @Test
    void rejectsOnlineRename() {
        assertState("0A000", () -> execute("ALTER TABLE t RENAME TO u ONLINE"));
    }

    @Test
    void commitThatWaitsForCutOverCanBeCanceled() throws Exception {
        run(writer, "BEGIN; DELETE FROM t WHERE false");
        run(migration, "SET online_dml = on; SET online_ddl = prefer; BEGIN; CREATE INDEX i ON t (b)");
        try (Statement commit = migration.createStatement()) {
            FutureTask<SQLException> task =
                    new FutureTask<>(() -> assertState("57014", () -> commit.execute("COMMIT")));
            new Thread(task).start();
            assertTrue(waits(task));
            commit.cancel();
            task.get();
        }
        assertEquals(List.of("CANCELED"), column(migration, "SELECT phase FROM information_schema.tarn_jobs"));
        assertNull(column(migration, "SELECT to_regclass('i')").get(0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE s.t ALTER a TYPE numeric",
                "ALTER TABLE s.t ALTER a SET NOT NULL",
                "ALTER TABLE s.t VALIDATE CONSTRAINT later",
                "ALTER TABLE s.t ADD n serial"
            })
    void onlyOwnerSeesAndControlsJob(String sql) throws SQLException {
        run(migration, "CREATE SCHEMA s; ALTER TABLE t SET SCHEMA s; CREATE USER u; GRANT USAGE ON SCHEMA s TO u");
        run(migration, "SET search_path = public, s");
        Object schema = column(monitor, "SHOW CREATE TABLE s.t");
        String job = "SELECT name || ' ' || kind || ' ' || phase FROM information_schema.tarn_jobs ORDER BY id DESC";
        run(migration, sql + " ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        run(migration, "ALTER JOB t PAUSE");
        assertEquals("t ALTER TABLE PAUSED", column(migration, job).get(0));
        assertEquals(
                List.of(1L),
                column(monitor, "SELECT value FROM information_schema.tarn_metrics WHERE name = 'jobs.active'"));

        run(writer, "SET ROLE u");
        assertEquals(List.of(), column(writer, job));
        assertState("42501", () -> run(writer, "ALTER JOB s.t CANCEL"));

        run(migration, "ALTER JOB t CANCEL");
        assertEquals(schema, column(monitor, "SHOW CREATE TABLE s.t"));
        assertState("55000", () -> run(migration, "ALTER JOB t RESUME"));
        assertState("42704", () -> run(migration, "ALTER JOB missing RESUME"));

        run(migration, sql + " ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        run(migration, "ALTER JOB s.t SET (max_rows_per_second = DEFAULT)");
        Sql.await(() -> "t ALTER TABLE DONE".equals(column(migration, job).get(0)));
    }

    @Test
    void listenerFollowsProvisionalJob() throws SQLException {
        Set<String> phases = new TreeSet<>();
        try (Connection connection = DriverManager.getConnection(url + ";online_ddl=prefer");
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement
                    .unwrap(JobWatcher.class)
                    .setJobListener(job -> phases.add(job.name() + " " + job.phase() + " " + job.rowsDone()));
            statement.execute("CREATE INDEX i ON t (b)");
            assertTrue(phases.contains("i READY " + ROWS), phases::toString);
            assertNull(statement.getWarnings());
            connection.rollback();
            statement.execute("ALTER TABLE t ALTER a SET NOT NULL ONLINE"); // No transaction is open.
            assertState("23502", () -> run(writer, "INSERT INTO t DEFAULT VALUES"));
        }
        assertState("22023", () -> run(migration, "SET online_ddl = on"));
    }

    @Test
    void canceledJobFailsItsTransaction() throws SQLException {
        run(migration, "SET online_dml = on; SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER a TYPE numeric");
        run(monitor, "ALTER JOB t CANCEL");
        assertState("40001", () -> run(migration, "COMMIT"));
        assertEquals(List.of(1), column(migration, "SELECT a FROM t WHERE id = 1"));
    }

    @Test
    void failingListenerCancelsProvisionalJob() throws SQLException {
        run(migration, "SET online_dml = on; SET online_ddl = prefer");
        try (Statement statement = migration.createStatement()) {
            statement.unwrap(JobWatcher.class).setJobListener(job -> {
                throw new IllegalStateException();
            });
            assertState("38000", () -> statement.execute("CREATE INDEX i ON t (b)"));
        }
        run(migration, "CREATE INDEX i ON t (b)");
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE})
    void migrationWithReadSnapshotKeepsConcurrentWrites(int isolation) throws SQLException {
        migration.setTransactionIsolation(isolation);
        run(migration, "SET online_dml = on; SET online_ddl = require");
        migration.setAutoCommit(false);
        column(migration, "SELECT count(*) FROM p"); // Migration tools first read their history.
        run(migration, "ALTER TABLE t ALTER a TYPE numeric USING a + 0.5");
        run(writer, "UPDATE t SET a = 7 WHERE id = 1");
        run(migration, "CREATE INDEX ON t (b)");
        migration.commit();
        assertEquals(List.of("7.5"), column(monitor, "SELECT a::text FROM t WHERE b = '1'"));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = migration.createStatement()) {
            if (statement.execute(sql)) {
                statement.getResultSet().next(); // A query reads its tables on demand.
            }
        }
    }

    private List<String> explain(String sql) throws SQLException {
        return column(migration, "EXPLAIN " + sql).stream()
                .map(line -> String.valueOf(line).strip())
                .toList();
    }

    private long blockReads() throws SQLException {
        return ((Number) column(
                                monitor,
                                "SELECT sum(value) FROM information_schema.tarn_metrics WHERE name IN ('lsm.cache.hits', 'lsm.reads')")
                        .get(0))
                .longValue();
    }

    private Future<?> start(String sql) {
        FutureTask<Integer> task = new FutureTask<>(() -> run(migration, sql));
        new Thread(task).start();
        return task;
    }

    /** Returns whether a statement comes to wait for a lock, rather than ending. */
    private boolean waits(Future<?> statement) throws SQLException {
        return awaitedMode(statement) != null;
    }

    /** Returns the lock mode that a statement waits for, or null if it completes. A cut-over waits only intermittently. */
    private @Nullable Object awaitedMode(Future<?> statement) throws SQLException {
        List<Object> modes = new ArrayList<>();
        Sql.await(() -> statement.isDone() || modes.addAll(column(monitor, WAITING)));
        return statement.isDone() ? null : modes.get(0);
    }
}
