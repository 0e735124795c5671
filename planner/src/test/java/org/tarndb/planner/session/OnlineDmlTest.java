package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Sweep;

/** Tests of {@code UPDATE ... ONLINE} and {@code DELETE ... ONLINE}, on a deterministic scheduler and a virtual clock. */
@Tag("both-tiers")
class OnlineDmlTest {
    private static final String INCREMENT = "UPDATE t SET n = n + 1 ONLINE";
    private static final String SLOWLY = " NOWAIT WITH (max_rows_per_second = 1000)";
    private static final String FULL_SPEED = "ALTER JOB t SET (max_rows_per_second = DEFAULT)";
    private static final String WAIT = "ALTER JOB t WAIT";
    private static final String JOBS = "SELECT kind, phase, wait_reason FROM information_schema.tarn_jobs";
    private static final String VALUES = "SELECT n, count(*) FROM t GROUP BY n ORDER BY n";

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void isThrottledPausedAndIncludesConcurrentWrites(int seed) {
        try (Node node = Node.withRows(3000, seed)) {
            node.expect("0", INCREMENT + SLOWLY);
            node.pass(1000);
            node.expect("[[UPDATE, SCANNING, RATE LIMIT]]", JOBS);
            node.run("ALTER JOB t PAUSE");
            node.pass(5000);
            node.expect("[[UPDATE, PAUSED, RESUME]]", JOBS);
            node.expect(
                    "[[true, 3000]]",
                    "SELECT rows_done BETWEEN 900 AND 1100, rows_total FROM information_schema.tarn_jobs");
            node.run("UPDATE t SET n = 10 WHERE id IN (1, 3000)", "DELETE FROM t WHERE id = 2");
            node.run("INSERT INTO t VALUES (0, 20)");
            node.expect("[[0, 2997], [10, 2], [20, 1]]", VALUES);
            node.expect("error 55006", "DELETE FROM t ONLINE");
            node.expect("error 55006", "CREATE INDEX ON t (v) ONLINE");
            node.expect("error 0A000", "ALTER JOB t SET (memory = '1MB')");
            node.run(FULL_SPEED, "ALTER JOB t RESUME", WAIT);
            node.expect("[[1, 2997], [11, 2], [21, 1]]", VALUES);
            node.expect("[[DONE, 3000]]", "SELECT phase, rows_done FROM information_schema.tarn_jobs");
            node.expect("[[0]]", "SELECT id FROM t WHERE n = 21");
            node.run("ALTER TABLE t ADD later int");
        }
    }

    @Test
    void pauseDuringLockWaitReleasesWriters() {
        try (Node node = Node.withRows(10, 0)) {
            Client writer = new Client(node.engine);
            node.call(() -> writer.run("BEGIN") + writer.run("UPDATE t SET n = 10 WHERE id = 1"));
            node.run(INCREMENT + " NOWAIT");
            node.expect("[[UPDATE, ACTIVATING, LOCK]]", JOBS);
            node.run("ALTER JOB t PAUSE");
            node.call(() -> writer.run("COMMIT"));
            node.pass(1000);
            node.run("UPDATE t SET n = 20 WHERE id = 2");
            node.expect("[[0, 8], [10, 1], [20, 1]]", VALUES);
            node.run("ALTER JOB t RESUME", WAIT);
            node.expect("[[1, 8], [11, 1], [21, 1]]", VALUES);
        }
    }

    @Test
    void canceledOrFailedJobChangesNothing() {
        try (Node node = Node.withRows(3000, 0)) {
            node.run("DELETE FROM t ONLINE" + SLOWLY, "ALTER JOB t CANCEL");
            node.run("SET statement_timeout = '1s'");
            node.expect("error 57014", INCREMENT + " WITH (max_rows_per_second = 1)");
            node.run("RESET ALL", "UPDATE t SET n = 10 / (n + 1) ONLINE" + SLOWLY, "INSERT INTO t VALUES (0, -1)");
            node.expect("error 22012", WAIT);
            node.expect("[[DELETE, CANCELED, null], [UPDATE, CANCELED, null], [UPDATE, FAILED, null]]", JOBS);
            node.expect("[[-1, 1], [0, 3000]]", VALUES);
            node.run("DROP TABLE t");
        }
    }

    @Test
    void reportsProgressAndUpdateCount() {
        try (Node node = Node.withRows(1000, 0)) {
            List<Long> done = new ArrayList<>();
            node.client.session().setJobListener(progress -> done.add(progress.rowsDone()));
            node.run("CREATE TABLE c (id int REFERENCES t ON DELETE CASCADE)", "INSERT INTO c VALUES (1), (2)");
            node.expect("500", "DELETE FROM t WHERE id % 2 = 0 ONLINE WITH (max_rows_per_second = 500)");
            assertEquals(done.stream().sorted().toList(), done);
            assertTrue(done.contains(500L) && done.contains(1000L), done::toString);
            node.expect("[[1]]", "TABLE c");
            node.expect("1", "WITH w AS (TABLE c) UPDATE t SET n = 7 FROM w WHERE w.id = t.id ONLINE");
            node.expect("0", "UPDATE t SET n = 8 WHERE false ONLINE");
            node.run("PREPARE p (int) AS UPDATE t SET n = $1 WHERE id = 3 ONLINE WITH (max_rows_per_second = 9)");
            node.expect("1", "EXECUTE p (9)");
            node.expect("[[0, 498], [7, 1], [9, 1]]", VALUES);
            node.expect("1", "DELETE FROM t online WHERE online.id = 3");
            for (int i = 1; i <= 6; i++) { // The later ones could share a generic plan.
                node.expect("1", "UPDATE t SET n = n + " + i + " WHERE id = 5 ONLINE");
            }
            node.expect("[[21]]", "SELECT n FROM t WHERE id = 5");
        }
    }

    @Test
    void rejectsWhatNoJobCanRun() {
        try (Node node = Node.withRows(10, 0)) {
            node.run("CREATE TEMP TABLE s (id int)", "CREATE USER ann", "GRANT ALL ON t TO ann");
            node.run("CREATE SEQUENCE q; CREATE TEMP SEQUENCE q; CREATE DOMAIN d int; CREATE DOMAIN pg_temp.d int");
            for (String sql : List.of(
                    "UPDATE t SET id = -id ONLINE NOWAIT",
                    "UPDATE t SET n = nextval('q') ONLINE",
                    "UPDATE t SET n = nextval('q'::regclass) ONLINE",
                    "UPDATE t SET n = nextval(chr(113)) ONLINE",
                    "UPDATE t SET n = n::d ONLINE",
                    "DELETE FROM t RETURNING (id) AS x ONLINE",
                    "DELETE FROM s ONLINE",
                    "DELETE FROM t USING s WHERE s.id = t.id ONLINE NOWAIT",
                    INCREMENT + " WITH (memory = '1MB')",
                    "EXPLAIN ANALYZE " + INCREMENT,
                    "CREATE PROCEDURE p() BEGIN ATOMIC " + INCREMENT + "; END")) {
                node.expect("error 0A000", sql);
            }
            String plan = node.call(() -> node.client.text("EXPLAIN UPDATE t q SET n = length('d') ONLINE"));
            assertTrue(plan.contains("Update") && plan.contains("Writers: do not wait"), plan);
            plan = node.call(() -> node.client.text("EXPLAIN UPDATE t SET id = -id ONLINE"));
            assertTrue(plan.contains("cannot run ONLINE"), plan);
            node.expect("error 25001", "DO $$BEGIN " + INCREMENT + "; END$$");
            node.run("BEGIN");
            node.expect("error 25001", INCREMENT);
            node.run("ROLLBACK", "SET ROLE ann");
            node.expect("error 42501", INCREMENT);
            node.run("RESET ROLE", "SET default_transaction_read_only = on");
            node.expect("error 25006", INCREMENT);
            node.expect("[]", JOBS);
        }
    }

    @Test
    void restartKeepsSessionStateAndPause() {
        SimulatedFileSystem files;
        try (Node node = Node.withRows(1000, 0)) {
            node.run("CREATE USER ann", "CREATE SCHEMA s AUTHORIZATION ann", "ALTER TABLE t OWNER TO ann");
            node.run("ALTER TABLE t SET SCHEMA s", "SET search_path = s", "SET ROLE ann");
            node.run("SET TimeZone = 'Asia/Tokyo'", "SET app.tag = 'x'");
            node.pass(2000);
            String now = node.call(() -> String.valueOf(node.client.value("SELECT now()::text")));
            String sql = "UPDATE t SET n = n + ?, v = concat_ws(' ', current_user, current_setting('app.tag'), ?::text,"
                    + " ?::text, now() >= ?::text::timestamptz) ONLINE";
            node.call(() -> node.client.run(sql + SLOWLY, 5, "y", null, now));
            node.run("ALTER JOB t PAUSE");
            files = node.shutDown();
        }
        try (Node node = new Node(files, 0)) {
            node.pass(5000);
            node.expect("[[UPDATE, PAUSED, RESUME]]", JOBS);
            node.run("ALTER JOB s.t RESUME", "ALTER JOB s.t WAIT");
            node.expect("[[5, ann x y t]]", "SELECT DISTINCT n, v FROM s.t");
        }
    }

    @Test
    void completesByItselfAfterCrash() {
        SimulatedFileSystem image;
        try (Node node = Node.withRows(3000, 0)) {
            node.run(INCREMENT + SLOWLY);
            node.pass(1500);
            node.run("INSERT INTO t VALUES (0, 10)");
            image = node.files.crash(0);
        }
        try (Node node = new Node(image, 0)) {
            node.pass(1500); // The scan continues after its first step, at the same rate.
            node.expect("[[0, 3000], [10, 1]]", VALUES);
            node.pass(700);
            node.expect("[[1, 3000], [11, 1]]", VALUES);
            node.expect("[[UPDATE, DONE, null]]", JOBS);
        }
    }

    /** The larger table needs a shadow table. */
    @ParameterizedTest
    @ValueSource(ints = {10, 2100})
    void takesEffectOnceAfterPowerLossAtEachStep(int rows) {
        Set<String> outcomes = new HashSet<>();
        boolean acknowledged = false;
        for (int cut = 0; !acknowledged; cut += rows < 100 ? 1 : Sweep.stride(3)) {
            assertTrue(cut < 1000);
            SimulatedFileSystem image;
            boolean started;
            try (Node node = Node.withRows(rows, cut)) {
                node.files.cutPowerAt(node.files.changes() + cut);
                started = node.call(() -> node.client.outcome(INCREMENT + " NOWAIT"))
                        .equals("0");
                acknowledged =
                        started && node.call(() -> node.client.outcome(WAIT)).equals("0");
                image = node.files.crash(cut);
            }
            try (Node node = new Node(image, cut)) {
                String resumed = node.call(() -> node.client.outcome(WAIT));
                String values = node.call(() -> node.client.text(VALUES));
                assertTrue(
                        values.equals("[[1, " + rows + "]]") || (!started && values.equals("[[0, " + rows + "]]")),
                        "cut " + cut + ": " + values);
                assertFalse(acknowledged && resumed.equals("0"));
                outcomes.add(resumed);
                node.call(() -> node.client.rows("CHECK TABLE t")).forEach(row -> assertEquals("OK", row.get(0)));
                node.run("ALTER TABLE t ADD later int");
            }
        }
        assertEquals(Set.of("0", Client.ERROR + ErrorCode.OBJECT_NOT_IN_STATE.sqlState()), outcomes);
    }

    @Test
    void plainCastOfForeignKeyColumnsRunsOnline() {
        try (Node node = Node.withRows(10, 0)) {
            node.run("CREATE TABLE c (id int REFERENCES t, s text)", "INSERT INTO c VALUES (1, 'abc')");
            node.run("ALTER TABLE t ALTER id TYPE bigint USING id::bigint ONLINE");
            node.run("ALTER TABLE c ALTER id TYPE bigint USING CAST(c.id AS int8) ONLINE");
            node.run("ALTER TABLE c ALTER id TYPE int USING id::int ONLINE");
            node.expect("error 0A000", "ALTER TABLE t ALTER id TYPE bigint USING n::bigint ONLINE");
            node.expect("error 23503", "INSERT INTO c VALUES (11)");
            node.run("ALTER TABLE c ALTER s TYPE varchar(2) USING s::varchar(2) ONLINE");
            node.expect("[[1, ab]]", "TABLE c");
        }
    }
}
