package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestStorage;

/** Tests of the progress that {@code UPDATE ... ONLINE} and {@code DELETE ... ONLINE} keep across restarts. */
@Tag("both-tiers")
class OnlineDmlResumeTest {
    private static final String TABLE = "CREATE TABLE t (id int PRIMARY KEY, n int, u int, v text, w text)";
    private static final String PARTITIONED = TABLE + " PARTITION BY RANGE (id);"
            + "CREATE TABLE t1 PARTITION OF t FOR VALUES FROM (MINVALUE) TO (15);"
            + "CREATE TABLE t2 PARTITION OF t FOR VALUES FROM (15) TO (60);"
            + "CREATE TABLE t3 PARTITION OF t DEFAULT";
    private static final String SLOWLY = " ONLINE NOWAIT WITH (max_rows_per_second = 20)";
    private static final String COUNTED = "UPDATE t SET n = n + 1, u = nextval('calls')";
    private static final String ROWS_DONE = "SELECT rows_done FROM information_schema.tarn_jobs";

    /** The statements that follow the creation of a table, of which the last runs as a job. */
    private static final List<String> CASES = List.of(
            "CREATE INDEX ON t (n); UPDATE t SET n = n + 1, v = v || id",
            "UPDATE t SET n = n + 1 WHERE id % 10 = 0 OR id > 70",
            "UPDATE t SET v = v || id WHERE id < 30",
            "INSERT INTO t SELECT id, 50 FROM generate_series(201, 400) id; CREATE INDEX ON t (n, u DESC);"
                    + "DELETE FROM t WHERE n IN (0, 3) AND id % 3 > 0",
            "ALTER TABLE t DROP w; DELETE FROM t WHERE (id + n) % 3 <> 0",
            "CREATE UNIQUE INDEX ON t (u); UPDATE t SET u = u + 2",
            "UPDATE t SET n = n + 1 WHERE id BETWEEN 4 AND 20 OR id > 30",
            "CREATE TABLE c (id int REFERENCES t ON DELETE CASCADE); INSERT INTO c SELECT id FROM t;"
                    + "DELETE FROM t WHERE n % 2 = 0",
            "ALTER TABLE t ADD p int REFERENCES t ON DELETE SET NULL; UPDATE t SET p = 2;"
                    + "DELETE FROM t WHERE id % 4 = 2",
            "CREATE FUNCTION f() RETURNS trigger AS 'BEGIN RETURN jsonb_populate_record(NEW, to_jsonb(OLD) - ''n''); END'"
                    + " LANGUAGE plpgsql; CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f();"
                    + "UPDATE t SET n = n + 1, v = 'ignored'",
            "CREATE FUNCTION g(int) RETURNS int IMMUTABLE AS 'BEGIN RETURN -$1; END' LANGUAGE plpgsql;"
                    + "CREATE INDEX ON t (g(n)); UPDATE t SET n = n + 1 WHERE id % 7 <> 0",
            "CREATE TABLE c AS SELECT id FROM t; UPDATE t SET n = n + c.id FROM c WHERE c.id = t.id",
            "partitioned; CREATE INDEX ON t (n); UPDATE t SET n = n + 1, v = v || id",
            "partitioned; DELETE FROM t WHERE (id + n) % 3 <> 0");

    private DatabaseOptions options = TestStorage.LSM.optionsWithShadowTables();
    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(Node::close);
        nodes.clear();
    }

    private Node open(SimulatedFileSystem files) {
        Node node = new Node(files, options);
        nodes.add(node);
        return node;
    }

    /** Creates a table with the even IDs from 2 to 100. */
    private Node create(String table) {
        Node node = open(new SimulatedFileSystem());
        node.run(table.split(";", -1));
        node.run(
                "CREATE SEQUENCE calls",
                "INSERT INTO t SELECT id, 0, id, 'value', 'other' FROM generate_series(2, 100, 2) id");
        return node;
    }

    private static long number(Node node, String sql) {
        return node.call(() -> ((Number) node.client.value(sql)).longValue());
    }

    private static Catalog catalog(Node node) {
        return node.engine.database().confirmedVersion().catalog();
    }

    /** Starts a job, pauses it after about 30 rows, and restarts the database. */
    private Node restartDuring(Node node, String statement) {
        node.run(statement + SLOWLY);
        node.pass(1500);
        node.run("ALTER JOB t PAUSE");
        return open(node.files.crash(0));
    }

    /** Completes the job, and returns the number of calls of {@code nextval} that this takes. */
    private static long finish(Node node) {
        long before = number(node, "SELECT nextval('calls')");
        node.run("ALTER JOB t SET (max_rows_per_second = DEFAULT)", "ALTER JOB t RESUME", "ALTER JOB t WAIT");
        assertEquals(List.of(), catalog(node).backfillShadows());
        return number(node, "SELECT nextval('calls')") - before - 1;
    }

    @ParameterizedTest
    @CsvSource({"MEMORY, false, true", "LSM, false, false", "LSM_ON_DISK, true, false", "MEMORY, true, true"})
    void evaluatesOnlyRemainingAndChangedRows(TestStorage storage, boolean partitioned, boolean closes) {
        options = storage.optionsWithShadowTables();
        Node node = create(partitioned ? PARTITIONED : TABLE);
        node.run(COUNTED + SLOWLY);
        node.pass(1700);
        node.run("ALTER JOB t PAUSE", "UPDATE t SET n = 10 WHERE id = 2", "DELETE FROM t WHERE id = 4");
        long done = number(node, ROWS_DONE);
        assertTrue(done > 30 && done < 40, "rows: " + done);

        node = open(closes ? node.shutDown() : node.files.crash(0));
        node.expect("[[" + done + "]]", ROWS_DONE);
        node.run("INSERT INTO t VALUES (3, 20)");
        assertEquals(50 - done + 2, finish(node));
        node.expect("[[1, 48], [11, 1], [21, 1]]", "SELECT n, count(*) FROM t GROUP BY n ORDER BY n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RENAME id TO other", "DROP id", "ADD n int DEFAULT 2"})
    void failsIfNameRefersToAnotherColumn(String change) {
        Node node = restartDuring(
                create(TABLE + "; CREATE TABLE c AS SELECT 2 AS id"),
                "DELETE FROM t WHERE id IN (SELECT id + n FROM c)");
        node.run("ALTER TABLE c " + change, "ALTER JOB t SET (max_rows_per_second = DEFAULT)", "ALTER JOB t RESUME");
        TarnException error =
                node.call(() -> assertThrows(TarnException.class, () -> node.client.run("ALTER JOB t WAIT")));
        assertEquals("42P01", error.code().sqlState());
        node.expect("[[50]]", "SELECT count(*) FROM t");
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "LSM"})
    void keepsProgressOfIndexScan(TestStorage storage) {
        options = storage.options();
        Node node = create(TABLE);
        node.run(
                "UPDATE t SET n = -(id * 7 % 50) - 1",
                "INSERT INTO t SELECT id, 100 FROM generate_series(101, 500) id", "CREATE INDEX ON t (n)");
        String sql = "UPDATE t SET n = n - 100, u = nextval('calls') WHERE n < 0";
        assertTrue(node.call(() -> node.client.text("EXPLAIN " + sql)).contains("IndexScan"));
        Node restarted = restartDuring(node, sql);
        long done = number(restarted, ROWS_DONE);
        assertTrue(done > 25 && done < 35, "rows: " + done);
        restarted.run("UPDATE t SET n = -1 WHERE id = 500");
        assertEquals(50 - done + 1, finish(restarted));
        restarted.expect("[[51]]", "SELECT count(*) FROM t WHERE n BETWEEN -150 AND -101");
    }

    @Test
    void keepsFinishedScanWhileCutOverIsPaused() {
        Node node = create(TABLE);
        Client writer = new Client(node.engine);
        node.call(() -> writer.run("BEGIN") + writer.run("DELETE FROM t WHERE id = 2"));
        node.run(COUNTED + " ONLINE NOWAIT", "ALTER JOB t PAUSE");
        node.call(() -> writer.run("COMMIT"));
        Node restarted = open(node.files.crash(0));
        restarted.expect("[[49]]", ROWS_DONE);
        assertEquals(0, finish(restarted));
        restarted.expect("[[1, 49]]", "SELECT n, count(*) FROM t GROUP BY n");
    }

    @Test
    void failsIfSourceIsReplacedAfterRestart() {
        Node node = create(TABLE);
        node.run("CREATE TABLE c AS SELECT id FROM t");
        Node restarted = restartDuring(node, "DELETE FROM t WHERE NOT EXISTS (SELECT FROM c WHERE c.id = t.id)");
        restarted.run("ALTER TABLE c RENAME TO old", "CREATE TABLE c (id int)", "ALTER JOB t RESUME");
        restarted.pass(10_000);
        restarted.expect("[[FAILED, 50]]", "SELECT phase, (SELECT count(*) FROM t) FROM information_schema.tarn_jobs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER TYPE e ADD VALUE 'b'", "CREATE SEQUENCE first.calls"})
    void doesNotMixTwoMeaningsOfName(String ddl) {
        Node node = create(TABLE);
        node.run(
                "CREATE SCHEMA first",
                "SET search_path = first, public",
                "CREATE TYPE e AS ENUM ('a')",
                "CREATE FUNCTION f(int) RETURNS text STABLE LANGUAGE plpgsql AS 'BEGIN RETURN enum_range(NULL::e); END'",
                "UPDATE t SET v = f(id), u = " + (ddl.contains("calls") ? "nextval('calls')" : "id") + SLOWLY);
        node.pass(1500);
        node.run("ALTER JOB t PAUSE", ddl, "INSERT INTO t VALUES (1)");
        finish(node);
        node.expect("[[1, 51]]", "SELECT count(DISTINCT v), count(DISTINCT u) FROM t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statement_timestamp()", "now()", "txid_current()", "pg_backend_pid()"})
    void stableFunctionHasOneValue(String call) {
        Node node = restartDuring(create(TABLE), "UPDATE t SET v = " + call + "::text");
        node.call(() -> new Client(node.engine)); // Changes the job's process ID.
        finish(node);
        node.expect("[[1]]", "SELECT count(DISTINCT v) FROM t");
    }

    /** In the second case, the function changes while the job runs, but is not called again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startsAgainIfFunctionHasChanged(boolean afterResume) {
        String function = "CREATE OR REPLACE FUNCTION %s RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN %s; END'";
        Node node = create(TABLE);
        node.run(
                function.formatted("inner_value()", "1"),
                function.formatted("f(int)", "0")
                        .replace("BEGIN", "BEGIN IF $1 < 9 THEN RETURN inner_value(); END IF;"));
        node = restartDuring(node, "UPDATE t SET n = f(id)");
        if (afterResume) {
            node.run("ALTER JOB t RESUME");
        }
        node.run(function.formatted("inner_value()", "2"), "ALTER JOB t RESUME", "ALTER JOB t WAIT");
        node.expect("[[8]]", "SELECT sum(n) FROM t");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    nextval('calls')                     | ALTER SEQUENCE calls RESTART | 50
                    jsonb_populate_record(NULL::o, '{}') | ALTER TABLE o ADD b int      | 1
                    current_user                         | ALTER ROLE r RENAME TO s     | 1
                    """)
    void startsAgainIfOtherDefinitionHasChanged(String value, String ddl, int distinctValues) {
        Node node = create(TABLE + ";CREATE TABLE o (a int);CREATE ROLE r SUPERUSER;SET ROLE r");
        node = restartDuring(node, "UPDATE t SET v = " + value + "::text");
        node.run(ddl);
        finish(node);
        node.expect("[[" + distinctValues + "]]", "SELECT count(DISTINCT v) FROM t");
    }

    @Test
    void startsAgainIfRowTypeHasChangedBeforeFirstSave() {
        Node node = create(TABLE + ";CREATE TABLE o (a int)");
        node.run("UPDATE t SET v = jsonb_populate_record(NULL::o, '{}')::text" + SLOWLY);
        node.pass(300);
        node.run("ALTER TABLE o ADD b int", "ALTER JOB t PAUSE");
        node = open(node.files.crash(0));
        finish(node);
        node.expect("[[1]]", "SELECT count(DISTINCT v) FROM t");
    }

    @Test
    void savesNoServerStartTime() {
        restartDuring(create(TABLE), "UPDATE t SET v = pg_postmaster_start_time()")
                .expect("[[0]]", ROWS_DONE);
    }

    @Test
    void startsAgainIfPartitionHasChanged() {
        Node node = restartDuring(create(PARTITIONED), COUNTED);
        node.run("ALTER TABLE t1 ADD CHECK (n = 0)", "ALTER JOB t RESUME");
        node.expect("error 23514", "ALTER JOB t WAIT");
        assertEquals(List.of(), catalog(node).backfillShadows());
    }

    @Test
    void succeedsIfFailingRowIsRepairedAfterRestart() {
        Node node = restartDuring(create(TABLE), "UPDATE t SET n = 1 + 0 / (u - 100)");
        node.run("UPDATE t SET u = 0 WHERE id = 100");
        finish(node);
        node.expect("[[50]]", "SELECT sum(n) FROM t");
    }

    @Test
    void savesNoRowWhoseKeyHasChanged() {
        Node node = create(TABLE);
        node.run(
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.id = 999; RETURN NEW; END'",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW WHEN (OLD.id = 4) EXECUTE FUNCTION f()",
                COUNTED + SLOWLY);
        node.expect("error 0A000", "ALTER JOB t WAIT");
        assertEquals(List.of(), catalog(node).backfillShadows());
    }

    @Test
    void countsSavedRowsAfterRolledBackSave() {
        Node node = create(TABLE);
        Client waiting = new Client(node.engine);
        Call<Long> update =
                node.scheduler.actor("waiting").submit(() -> waiting.run(COUNTED + SLOWLY.replace(" NOWAIT", "")));
        node.pass(1000);
        node.run("ALTER JOB t PAUSE", "ALTER JOB t RESUME");
        node.pass(500);
        // The commit of the second save fails.
        Actor job = node.scheduler.background("tarn-job-t");
        job.hold();
        node.run("ALTER JOB t PAUSE");
        node.files.fail(Operation.WRITE, "**.journal", 0, 1, Fault.DISK_FULL);
        job.release();
        node.pass(500);
        node.run("ALTER JOB t RESUME", "ALTER JOB t WAIT");
        assertEquals(50, update.result());
        node.expect("[[1, 50]]", "SELECT restarts, rows_done FROM information_schema.tarn_jobs");
        node.expect("[[1, 50, true]]", "SELECT n, count(*), min(u) = 1 FROM t GROUP BY n");
    }

    @Test
    void findsDuplicateOfSavedRow() {
        Node node = create(TABLE + ";CREATE UNIQUE INDEX ON t (u)");
        node = restartDuring(node, "UPDATE t SET u = 1000 + u % 98");
        node.run("ALTER JOB t RESUME");
        node.expect("error 23505", "ALTER JOB t WAIT");
        node.expect("[[100]]", "SELECT max(u) FROM t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER JOB t CANCEL", "DROP TABLE t"})
    void dropsProgressWithJob(String sql) {
        Node node = restartDuring(create(TABLE), COUNTED);
        assertEquals(3, catalog(node).backfillShadows().size());
        node.run(sql);
        assertEquals(List.of(), catalog(node).backfillShadows());
    }

    @Test
    void savesNoCopiesBeyondMemoryLimit() {
        options = TestStorage.MEMORY.options().withMemoryLimitBytes(16 << 20);
        Node node = create(TABLE);
        node.run("UPDATE t SET w = repeat('x', 200000)");
        assertEquals(50, finish(restartDuring(node, COUNTED)));
    }

    /** The rows are so wide that one step needs several commits. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void survivesPowerLossAtEachChangeOfSave(int seed) {
        options = TestStorage.forSeed(seed).options();
        long remaining = 50;
        for (int cut = 0; remaining > 20; cut += Sweep.stride(seed == 0 ? 4 : 24)) {
            assertTrue(cut < 1000);
            Node node = create(TABLE);
            node.run(COUNTED + ", v = repeat('x', 20000)" + SLOWLY);
            node.pass(1500);
            node.files.cutPowerAt(node.files.changes() + cut);
            Node failing = node;
            node.call(() -> failing.client.outcome("ALTER JOB t PAUSE"));
            node = open(node.files.crash(cut));
            node.run("ALTER JOB t PAUSE");
            remaining = 50 - number(node, ROWS_DONE);
            assertEquals(remaining, finish(node), "cut " + cut);
            node.expect("[[1, 20000, 50]]", "SELECT n, length(v), count(*) FROM t GROUP BY 1, 2");
            closeNodes();
        }
    }

    /** Compares a job amid writes and faults with running those writes first, and then the blocking statement. */
    @Test
    void equalsSerialExecution() {
        int resumed = 0;
        long first = Long.getLong("seed", 0);
        for (long seed = first; seed < first + Integer.getInteger("schedules", Sweep.count(14, 56)); seed++) {
            List<String> log = new ArrayList<>();
            try {
                resumed += runSchedule(seed, log);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + String.join("\n", log), e);
            }
            closeNodes();
        }
        assertTrue(resumed > 0);
    }

    /** Returns the number of restarts that have found progress. */
    private int runSchedule(long seed, List<String> log) {
        Random random = new Random(new Random(seed).nextLong());
        List<String> setup =
                new ArrayList<>(List.of(CASES.get((int) (seed % CASES.size())).split(";(?! END)", -1)));
        String statement = setup.remove(setup.size() - 1);
        String table = setup.remove("partitioned") ? PARTITIONED : TABLE;
        options = TestStorage.MEMORY.options();
        Node serial = create(table);
        serial.run(setup.toArray(String[]::new));
        options = TestStorage.forSeed(seed).optionsWithShadowTables();
        Node node = create(table);
        node.run(setup.toArray(String[]::new));
        node.run(statement + SLOWLY);

        int resumed = 0;
        for (int i = 0; i < 40 && !catalog(node).tablesWithJobs().isEmpty(); i++) {
            int id = random.nextInt(110);
            String event = List.of(
                            "UPDATE t SET n = n + 3, v = 'new value' WHERE id BETWEEN " + id + " AND " + (id + 3),
                            "DELETE FROM t WHERE id = " + id,
                            "INSERT INTO t (id, n, u, v) VALUES (%d, %d, %d, 'added') ON CONFLICT DO NOTHING"
                                    .formatted(id, i, 1000 + 10 * i),
                            "CHECKPOINT",
                            "run",
                            "run",
                            "pause",
                            "crash",
                            "close")
                    .get(random.nextInt(9));
            log.add(event);
            if (event.equals("run")) {
                node.run("ALTER JOB t RESUME");
                node.pass(random.nextInt(700));
            } else if (event.equals("pause")) {
                node.run("ALTER JOB t PAUSE");
            } else if (event.equals("crash") || event.equals("close")) {
                Node old = node;
                if (event.equals("crash")) {
                    node.files.cutPowerAt(node.files.changes() + random.nextInt(60));
                    node.call(() -> old.client.outcome("ALTER JOB t " + (id % 2 == 0 ? "PAUSE" : "RESUME")));
                    node.pass(random.nextInt(300));
                }
                node = open(event.equals("crash") ? node.files.crash(seed) : node.shutDown());
                resumed += catalog(node).backfillShadows().isEmpty() ? 0 : 1;
            } else if (event.equals("CHECKPOINT")) {
                node.run(event);
            } else {
                // The write's lock keeps the job from committing, so the order of the two is known.
                node.run("BEGIN", event);
                boolean isFirst = !catalog(node).tablesWithJobs().isEmpty();
                node.run(isFirst ? "COMMIT" : "ROLLBACK");
                serial.run(isFirst ? event : "SELECT");
            }
        }
        if (!catalog(node).tablesWithJobs().isEmpty()) {
            node.run("ALTER JOB t RESUME", "ALTER JOB t WAIT");
        }
        serial.run(statement);
        for (String sql : List.of("TABLE t ORDER BY id", "TABLE c ORDER BY id")) {
            node.expect(serial.call(() -> serial.client.outcome(sql)), sql);
        }
        Node last = node;
        node.call(() -> last.client.rows("CHECK TABLE t")).forEach(row -> assertEquals("OK", row.get(0)));
        node.pass(100);
        assertEquals(List.of(), catalog(node).backfillShadows());
        return resumed;
    }
}
