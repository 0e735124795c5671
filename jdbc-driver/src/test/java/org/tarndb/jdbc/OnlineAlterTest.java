package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.ChildJvm;
import org.tarndb.storage.testkit.Sweep;

/** Tests ALTER TABLE ... ONLINE together with open transactions, backups and a killed process. */
@Timeout(600)
class OnlineAlterTest {
    private static final int ROWS = 300;
    private static final String CHANGE = "ALTER TABLE t ALTER v TYPE numeric, DROP CONSTRAINT t_pkey,"
            + " ADD n bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, ADD u uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE";
    private static final String SLOWLY = " ONLINE NOWAIT WITH (max_rows_per_second = 1)";
    private static final String JOBS = " FROM information_schema.tarn_jobs WHERE ended IS NULL";

    @TempDir
    Path directory;

    private String url(String name, String engine) {
        return "jdbc:tarn:" + directory.resolve(name) + ";memtable_size=16kB;default_engine=" + engine
                + ";allowed_locations=" + directory;
    }

    private Connection connect(String name, String engine) throws SQLException {
        return DriverManager.getConnection(url(name, engine));
    }

    private static void load(Connection db) throws SQLException {
        run(db, "CREATE TABLE t (id int PRIMARY KEY, v int); CREATE INDEX ON t (v)");
        run(db, "INSERT INTO t SELECT g, 0 FROM generate_series(1, " + ROWS + ") g");
    }

    private static String value(Connection db, String query) throws SQLException {
        return String.valueOf(column(db, query).get(0));
    }

    private static void awaitJobs(Connection db) throws SQLException {
        Sql.await(() -> column(db, "SELECT 1" + JOBS).isEmpty());
        assertTrue(column(db, "CHECK TABLE t").stream().allMatch("OK"::equals));
    }

    private static void speedUp(Connection db) throws SQLException {
        run(db, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
    }

    /** Returns the number of rows, the sum of V, and the numbers of distinct values in the new columns. */
    private static String summary(Connection db) throws SQLException {
        return value(db, "SELECT concat_ws(' ', count(*), sum(v), count(DISTINCT n), count(DISTINCT u)) FROM t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "lsm"})
    void fillNeitherWaitsForNorAbortsOpenTransactions(String engine) throws SQLException {
        try (Connection db = connect("db", engine);
                Connection writer = connect("db", engine)) {
            load(db);
            run(writer, "BEGIN ISOLATION LEVEL SERIALIZABLE");
            assertEquals("0", value(writer, "SELECT sum(v) FROM t"));
            column(writer, "SELECT v FROM t WHERE id = 1 FOR UPDATE");
            run(writer, "INSERT INTO t VALUES (0, 1); UPDATE t SET v = 1 WHERE id > 200");
            run(db, CHANGE + " ONLINE NOWAIT");
            Sql.await(() -> column(db, "SELECT wait_reason" + JOBS).contains("LOCK"));
            run(writer, "UPDATE t SET v = 1 WHERE id IN (1, 2); UPDATE t SET id = -3 WHERE id = 3; COMMIT");
            awaitJobs(db);
            run(db, "INSERT INTO t (id, v) VALUES (1, 1)");
            assertEquals("302 104 302 302", summary(db));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "lsm"})
    void laterStatementKeepsTheCounterOfProvisionalFill(String engine) throws SQLException {
        try (Connection db = connect("db", engine);
                Connection writer = connect("db", engine)) {
            load(db);
            run(db, "SET online_ddl = require; BEGIN");
            run(db, "ALTER TABLE t ADD n int GENERATED ALWAYS AS IDENTITY UNIQUE");
            run(db, "ALTER TABLE t ALTER n TYPE bigint");
            run(writer, "INSERT INTO t VALUES (0, 0); UPDATE t SET v = 1");
            run(db, "INSERT INTO t VALUES (-1, 0); COMMIT");
            assertEquals(List.of(302L, 301L, 1L), column(db, "SELECT n FROM t WHERE id <= 1 ORDER BY id"));
        }
    }

    @Test
    void fillsOnlyFromSequencesThatTheUserMayAdvance() throws SQLException {
        try (Connection db = connect("db", "memory")) {
            run(db, "CREATE USER u; CREATE SEQUENCE secret; GRANT CREATE ON SCHEMA public TO u; SET ROLE u");
            load(db);
            run(db, "ALTER TABLE t ADD blocking serial");
            run(db, "ALTER TABLE t ADD n int GENERATED ALWAYS AS IDENTITY, ADD s serial ONLINE");
            run(db, "SET online_ddl = prefer");
            for (String name : List.of("'secret'", "'public.secret'::text")) {
                Sql.assertState("42501", () -> run(db, "ALTER TABLE t ADD x int DEFAULT nextval(" + name + ")"));
            }
            run(db, "RESET ROLE; ALTER TABLE t ADD x int DEFAULT nextval('secret'::text)");
            assertEquals("300 300 300", value(db, "SELECT concat_ws(' ', max(n), max(s), max(x)) FROM t"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "lsm"})
    void timeTravelAndForksSpanTheCutOver(String engine) throws SQLException {
        String url = "jdbc:tarn:mem:altered_" + engine + ";memtable_size=16kB;default_engine=" + engine;
        try (Connection db = DriverManager.getConnection(url)) {
            run(db, "SET DATABASE retention '1 hour'");
            load(db);
            run(db, "ALTER TABLE t ALTER id TYPE text USING 'k' || id, ALTER v TYPE numeric USING v + 0.5" + SLOWLY);
            run(db, "UPDATE t SET v = 1 WHERE id <= 100");
            String during = value(db, "SELECT confirmed_csn FROM information_schema.tarn_database");
            try (Connection fork =
                    DriverManager.getConnection("jdbc:tarn:mem:forked_" + engine + ";template=altered_" + engine)) {
                run(fork, "DELETE FROM t WHERE id > 200");
                for (Connection each : List.of(db, fork)) {
                    speedUp(each);
                    awaitJobs(each);
                }
                assertEquals("k99 200.0", value(fork, "SELECT max(id) || ' ' || sum(v) FROM t"));
            }
            assertEquals("k99 250.0", value(db, "SELECT max(id) || ' ' || sum(v) FROM t"));
            assertEquals(
                    "100 100",
                    value(db, "SELECT max(id) || ' ' || sum(v) FROM t AS OF CSN " + during + " WHERE v = 1"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO child (parent) VALUES (7)",
                "INSERT INTO child VALUES (1, 7) ON CONFLICT (id) DO UPDATE SET parent = 8",
                "UPDATE child SET parent = 9 + 0 * nextval('child_id_seq')",
                "DELETE FROM t WHERE id = 1"
            })
    void waitingWriterContinuesAfterReferencedTableIsCopied(String write) throws Exception {
        try (Connection db = connect("db", "lsm");
                Connection writer = connect("db", "lsm");
                Connection monitor = connect("db", "lsm")) {
            load(db);
            run(db, "CREATE TABLE child (id serial PRIMARY KEY, parent int REFERENCES t ON DELETE CASCADE)");
            run(db, "INSERT INTO child (parent) VALUES (1)");
            for (String change : List.of("v TYPE text", "id TYPE numeric")) {
                run(db, "SET online_ddl = require; BEGIN; ALTER TABLE t ALTER " + change);
                column(db, "SELECT id FROM t WHERE id = 2");
                FutureTask<Void> waiting = new FutureTask<>(() -> {
                    run(writer, "BEGIN; " + write + "; ROLLBACK");
                    return null;
                });
                new Thread(waiting).start();
                Sql.await(() -> waiting.isDone()
                        || !column(monitor, "SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'")
                                .isEmpty());
                boolean waited = !waiting.isDone();
                run(db, "COMMIT");
                waiting.get();
                assertTrue(waited);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "lsm"})
    void restoresEveryPointAroundTheCutOver(String engine) throws SQLException {
        String repository = "'" + directory.resolve("backups") + "'";
        String csn = "SELECT confirmed_csn FROM information_schema.tarn_database";
        Map<String, String> targets = new LinkedHashMap<>();
        String lastValues;
        try (Connection db = connect("db", engine)) {
            run(db, "SET DATABASE archive " + repository);
            load(db);
            column(db, "BACKUP TO " + repository);
            run(db, CHANGE + SLOWLY);
            run(db, "UPDATE t SET v = 1 WHERE id % 3 = 0");
            targets.put("backup = 1, csn = " + value(db, csn), "300 100 300 300");
            column(db, "BACKUP TO " + repository);
            run(db, "INSERT INTO t VALUES (0, 5)");
            targets.put("backup = 2, csn = " + value(db, csn), "301 105 301 301");
            speedUp(db);
            awaitJobs(db);
            run(db, "INSERT INTO t (id, v) VALUES (0, 0.5)");
            targets.put("backup = 1", "302 105.5 302 302");
            targets.put("backup = 2", "302 105.5 302 302");
            lastValues = column(db, "SELECT t::text FROM t ORDER BY n").toString();
        }
        int count = 0;
        for (Map.Entry<String, String> target : targets.entrySet()) {
            String name = "copy" + count++;
            try (Connection other = connect("other", engine)) {
                column(
                        other,
                        "RESTORE FROM " + repository + " TO '" + directory.resolve(name) + "' WITH (" + target.getKey()
                                + ")");
            }
            try (Connection copy = connect(name, engine)) {
                if (target.getKey().contains("csn")) {
                    speedUp(copy);
                    run(copy, "ALTER JOB t RESUME");
                } else {
                    assertEquals(
                            lastValues,
                            column(copy, "SELECT t::text FROM t ORDER BY n").toString());
                }
                awaitJobs(copy);
                assertEquals(target.getValue(), summary(copy), target.getKey());
                run(copy, "INSERT INTO t (id) SELECT 0 FROM generate_series(1, 50)");
            }
        }
    }

    /** The system property {@code kills} sets the number of rounds. */
    @ParameterizedTest
    @ValueSource(strings = {"memory", "lsm"})
    @Tag("slow")
    void keepsAcknowledgedWritesOfKilledProcess(String engine) throws Exception {
        try (Connection db = connect("db", engine)) {
            load(db);
        }
        Random random = new Random(1);
        int kills = Integer.getInteger("kills", 3 / Sweep.nightlyStride(3));
        for (int round = 0; round < kills; round++) {
            Process child = ChildJvm.of(Child.class.getName(), url("db", engine), Long.toString(random.nextLong()))
                    .redirectErrorStream(true)
                    .start();
            long acknowledged = 0;
            try (BufferedReader output = child.inputReader(StandardCharsets.UTF_8)) {
                for (int i = 20 + random.nextInt(400); i > 0; i--) {
                    String line = output.readLine();
                    assertNotNull(line);
                    acknowledged = Long.parseLong(line);
                }
            } finally {
                child.destroyForcibly().waitFor();
            }
            try (Connection db = connect("db", engine)) {
                awaitJobs(db);
                assertEquals(
                        List.of(), column(db, "SELECT error FROM information_schema.tarn_jobs WHERE phase = 'FAILED'"));
                long last = Long.parseLong(value(db, "SELECT max(id) FROM t"));
                assertTrue(last >= acknowledged, last + " rows");
                assertEquals(last + " " + (last - ROWS), value(db, "SELECT count(*) || ' ' || sum(v) FROM t"));
            }
        }
    }

    /** The process to kill. Alters the table again and again, and prints the key that each of its writes inserts. */
    static final class Child {
        private static final List<String> ACTIONS = List.of(
                "ALTER v TYPE numeric",
                "ALTER v TYPE int, ALTER v SET NOT NULL",
                "ALTER id TYPE bigint USING id + 0",
                "DROP IF EXISTS n, ADD n serial UNIQUE",
                "DROP IF EXISTS u, ADD u uuid DEFAULT gen_random_uuid() NOT NULL");

        private Child() {}

        public static void main(String[] arguments) throws SQLException {
            Random random = new Random(Long.parseLong(arguments[1]));
            Connection writer = DriverManager.getConnection(arguments[0]);
            Connection migration = DriverManager.getConnection(arguments[0]);
            run(migration, "SET online_ddl = require");
            new Thread(() -> {
                        try {
                            while (true) {
                                run(
                                        migration,
                                        "ALTER TABLE t " + ACTIONS.get(random.nextInt(ACTIONS.size()))
                                                + (random.nextInt(4) > 0
                                                        ? " ONLINE WITH (max_rows_per_second = 5000)"
                                                        : ""));
                            }
                        } catch (SQLException e) {
                            System.out.println(e);
                        }
                    })
                    .start();
            for (long id = Long.parseLong(value(writer, "SELECT max(id) FROM t")) + 1; ; id++) {
                run(
                        writer,
                        "BEGIN; INSERT INTO t (id, v) VALUES (" + id + ", 0); UPDATE t SET v = v + 1 WHERE id = "
                                + (1 + id * 37 % ROWS) + "; COMMIT");
                System.out.println(id);
            }
        }
    }
}
