package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.Threads;
import org.tarndb.txn.DatabaseOptions;

/** Tests of jobs and migrations on partitioned tables. */
@Tag("both-tiers")
class OnlinePartitionTest {
    private static final String SLOWLY = " ONLINE NOWAIT WITH (max_rows_per_second = 1000)";
    private static final String JOB = "SELECT phase FROM information_schema.tarn_jobs WHERE kind = 'PARTITIONED'";
    private static final String INDEXES =
            "SELECT count(*) FROM pg_index WHERE indisvalid AND indexrelid::regclass::text LIKE '%v_idx'";

    private static Node withPartitions(int seed) {
        Node node = new Node(new SimulatedFileSystem(), seed);
        node.run(
                "CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY RANGE (id)",
                "CREATE TABLE a PARTITION OF t FOR VALUES FROM (0) TO (1000)",
                "CREATE TABLE b (v int, id int NOT NULL)",
                "ALTER TABLE t ATTACH PARTITION b FOR VALUES FROM (1000) TO (2000)",
                "CREATE TABLE c PARTITION OF t FOR VALUES FROM (2000) TO (4000)",
                "INSERT INTO t SELECT id, id FROM generate_series(0, 2999) id");
        return node;
    }

    private static void assertConsistent(Node node) {
        node.call(() -> {
            MigrationSchedule.assertConsistent(node.client);
            return true;
        });
    }

    /** The partition has 1,000 rows, and the check reads the smaller side. */
    @ParameterizedTest
    @CsvSource({"10, ''", "5000, ''", "10, NOT VALID"})
    void detachChecksOnlyReferencesToPartition(int rows, String validity) {
        try (Node node = withPartitions(0)) {
            node.run(
                    "CREATE TABLE line (id int PRIMARY KEY, t int)",
                    "INSERT INTO line SELECT i, i % 1000 FROM generate_series(1, " + rows + ") i",
                    "INSERT INTO line VALUES (0, 1999), (-1, " + (validity.isEmpty() ? "NULL" : "-1") + ")",
                    "ALTER TABLE line ADD FOREIGN KEY (t) REFERENCES t " + validity);
            node.expect("error 23503", "ALTER TABLE t DETACH PARTITION b");
            node.run("BEGIN", "UPDATE line SET t = 1000 WHERE id = 0");
            node.expect("error 23503", "ALTER TABLE t DETACH PARTITION b");
            node.run(
                    "ROLLBACK", "BEGIN", "DELETE FROM line WHERE id = 0", "ALTER TABLE t DETACH PARTITION b", "COMMIT");
        }
    }

    @Test
    void smallPartitionsShareCheckpoints() {
        try (Node node = new Node(new SimulatedFileSystem(), DatabaseOptions.defaults())) {
            node.run("CREATE TABLE t (id int, v int) PARTITION BY LIST (id)");
            for (int i = 0; i < 30; i++) {
                node.run("CREATE TABLE t" + i + " PARTITION OF t FOR VALUES IN (" + i + ")");
            }
            node.run(
                    "INSERT INTO t SELECT i % 30, i FROM generate_series(1, 30000) i",
                    "CHECKPOINT", "CREATE INDEX ON t (v) ONLINE");
            node.expect(
                    "[[true]]",
                    "SELECT value < 10 FROM information_schema.tarn_metrics WHERE name = 'checkpoints.completed'");
            try (Node recovered = new Node(node.files.crash(0), DatabaseOptions.defaults())) {
                recovered.expect("[[31]]", INDEXES);
                assertConsistent(recovered);
            }
        }
    }

    @Test
    void partitionForgetsDroppedParts() {
        try (Node node = withPartitions(0)) {
            Set<Integer> sizes = new HashSet<>();
            for (int i = 0; i < 4; i++) {
                node.run("CREATE INDEX i ON t (v)", "ALTER TABLE t ADD CONSTRAINT k CHECK (v >= 0)");
                sizes.add(node.engine.database().confirmedVersion().catalog().tables().stream()
                        .map(TableDef::partitionBound)
                        .mapToInt(bound -> bound == null ? 0 : bound.inherited().size())
                        .sum());
                node.run("DROP INDEX i", "ALTER TABLE t DROP CONSTRAINT k");
            }
            assertEquals(1, sizes.size(), sizes::toString);
            node.expect("error 42P16", "ALTER TABLE a DROP CONSTRAINT a_pkey");
        }
    }

    @Test
    void differentDefaultsMatterOnlyIfAssigned() {
        try (Node node = withPartitions(0)) {
            node.run("ALTER TABLE a ALTER v SET DEFAULT 1", "UPDATE t SET v = v + 1 ONLINE");
            node.expect("error 0A000", "UPDATE t SET v = DEFAULT ONLINE");
            node.expect("error 0A000", "UPDATE t SET (v) = ROW(DEFAULT) ONLINE");
        }
    }

    @Test
    void migrationReadsTableThatJobIsRewriting() {
        try (Node node = Node.withRows(3000, 0)) {
            node.run("ALTER TABLE t ALTER n TYPE text" + SLOWLY, "SET online_ddl = prefer", "SET online_dml = on");
            node.run("BEGIN", "CREATE TABLE copy AS SELECT * FROM t");
            node.call(() -> new Client(node.engine).run("INSERT INTO t (id, n) VALUES (0, 7)"));
            node.run("COMMIT");
            node.expect("[[3001, 7]]", "SELECT count(*), sum(n) FROM copy");
        }
    }

    @Test
    void partitionObeysRateLimitEvenIfItsThreadRunsFirst() {
        Env system = Env.system();
        Threads eager = (name, body) -> {
            CompletableFuture<Thread> started = new CompletableFuture<>();
            Threads.Handle handle = system.threads().start(name, () -> {
                started.complete(Thread.currentThread());
                body.run();
            });
            while (name.startsWith("tarn-job") && started.join().getState() == Thread.State.RUNNABLE) {
                Thread.yield();
            }
            return handle;
        };
        Env env = new Env(system.files(), system.clock(), system.waits(), eager, system.entropy());
        try (InMemoryDatabase database = new InMemoryDatabase(env, DatabaseOptions.defaults());
                Client client = database.connect()) {
            client.run("CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY RANGE (id)");
            client.run("CREATE TABLE a PARTITION OF t DEFAULT");
            client.run("INSERT INTO t SELECT id, id FROM generate_series(1, 1000) id");
            client.run("CREATE INDEX ON t (v) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
            String part = "SELECT phase FROM information_schema.tarn_jobs WHERE table_name = 'a'"
                    + " AND phase <> 'REGISTERING' AND (rows_done > 0 OR wait_reason IS NOT NULL)";
            while (client.text(part).equals("[]")) {
                Thread.yield();
            }
            assertEquals("[[SCANNING]]", client.text(part));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void indexIsOneJobThatCanBePaused(int seed) {
        try (Node node = withPartitions(seed)) {
            node.run("CREATE INDEX ON t (v)" + SLOWLY);
            node.pass(1500);
            node.run("ALTER JOB t_v_idx PAUSE");
            node.pass(10_000);
            node.expect("[[PAUSED]]", JOB);
            node.expect("[[0]]", INDEXES);
            node.run("UPDATE t SET v = -1 WHERE id IN (1, 1001, 2001)", "UPDATE t SET id = 3500, v = -1 WHERE id = 2");
            node.expect("error 55P03", "DROP TABLE c");
            node.run("ALTER JOB t_v_idx RESUME", "ALTER JOB t_v_idx WAIT");
            node.expect("[[DONE]]", JOB);
            node.expect("[[4]]", INDEXES);
            node.expect("[[1], [1001], [2001], [3500]]", "SELECT id FROM t WHERE v = -1 ORDER BY id");
            assertConsistent(node);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "ROLLBACK", "crash"})
    void readyJobsShareOneThread(String end) {
        SimulatedFileSystem image;
        try (Node node = new Node(new SimulatedFileSystem(), 0)) {
            node.run("CREATE TABLE t (id int, v int) PARTITION BY LIST (id)");
            for (int i = 0; i < 20; i++) {
                node.run("CREATE TABLE t" + i + " PARTITION OF t FOR VALUES IN (" + i + ")");
            }
            long threads = node.scheduler.backgroundCount();
            node.run("SET online_ddl = require", "SET online_dml = on", "BEGIN", "CREATE INDEX ON t (v)");
            assertEquals(threads + 1, node.scheduler.backgroundCount());
            if (!end.equals("crash")) {
                node.run(end);
                assertEquals(threads, node.scheduler.backgroundCount());
                node.expect(
                        end.equals("COMMIT") ? "[[DONE, 20]]" : "[[CANCELED, 20]]",
                        "SELECT phase, count(*) FROM information_schema.tarn_jobs GROUP BY 1");
            }
            image = node.files.crash(0);
        }
        try (Node node = new Node(image, 0)) {
            node.run("ALTER TABLE t ADD later int");
            node.expect(end.equals("COMMIT") ? "[[21]]" : "[[0]]", INDEXES);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ATTACH PARTITION x FOR VALUES FROM (4000) TO (9000)", "ADD FOREIGN KEY (v) REFERENCES x (v)"})
    void resumedJobFailsIfAnotherTableHasTakenName(String change) {
        SimulatedFileSystem image;
        try (Node node = withPartitions(0)) {
            node.run("CREATE TABLE x (LIKE t, UNIQUE (v)); CREATE TABLE y (LIKE x INCLUDING ALL)");
            node.run("UPDATE t SET v = 4000; INSERT INTO x SELECT n, n FROM generate_series(4000, 7000) n");
            node.run("INSERT INTO y TABLE x");
            node.run("ALTER TABLE t " + change + SLOWLY);
            node.pass(1500);
            node.run("ALTER JOB t PAUSE");
            image = node.shutDown();
        }
        try (Node node = new Node(image, 0)) {
            node.run("ALTER TABLE x RENAME TO old", "ALTER TABLE y RENAME TO x", "ALTER JOB t RESUME");
            node.expect("error 42P01", "ALTER JOB t WAIT");
        }
    }

    @Test
    void exclusionConstraintCoversRowsThatAreWrittenMeanwhile() {
        try (Node node = withPartitions(0)) {
            String add = "ALTER TABLE t ADD CONSTRAINT apart EXCLUDE USING gist (id WITH =, r WITH &&)";
            node.run(
                    "CREATE EXTENSION btree_gist",
                    "ALTER TABLE t DROP CONSTRAINT t_pkey, ADD r int4range DEFAULT '[1,5)'");
            node.run(add + SLOWLY);
            node.pass(1500);
            node.run("INSERT INTO t VALUES (1, 0, '[5,9)'), (2500, 0, '[4,9)')"); // The job has yet to reach the last
            // one.
            node.expect("error 23P01", "ALTER JOB t WAIT");
            node.run("DELETE FROM t WHERE r = '[4,9)'", add + SLOWLY);
            node.pass(1500);
            node.run("INSERT INTO t VALUES (2, 0, '[5,9)'), (2500, 0, '[5,9)')", "ALTER JOB t WAIT");
            for (int id : List.of(1, 2, 2500)) {
                node.expect("error 23P01", "INSERT INTO t VALUES (" + id + ", 0, '[8,10)')");
            }
            assertConsistent(node);
        }
    }

    @Test
    void backfillReadsPartitionedTable() {
        try (Node node = withPartitions(0)) {
            Client writer = new Client(node.engine);
            node.call(() -> writer.run("SET lock_timeout = 1"));
            node.run(
                    "SET online_ddl = require",
                    "SET online_dml = on",
                    "BEGIN",
                    "CREATE TABLE copy AS SELECT *, tableoid::regclass::text AS origin FROM t");
            node.call(() -> writer.run("UPDATE t SET id = 3500 WHERE id = 1")
                    + writer.run("UPDATE b SET v = -1 WHERE id = 1001"));
            node.run("COMMIT");
            node.expect("[[1001, -1, b], [3500, 1, c]]", "SELECT * FROM copy WHERE id <> v OR id = 1 ORDER BY id");
            node.expect("error 0A000", "UPDATE t SET v = o.v FROM t o WHERE o.id = t.id - 1000");
        }
    }

    @Test
    void failedOrCanceledJobLeavesNothing() {
        try (Node node = withPartitions(0)) {
            node.run("CREATE INDEX ON t (v)" + SLOWLY);
            node.pass(1500);
            node.run("ALTER JOB t_v_idx CANCEL");
            node.expect("error 23514", "ALTER TABLE t ADD CHECK (v < 2500) ONLINE");
            node.expect("error 0A000", "CREATE UNIQUE INDEX ON t (v) ONLINE");
            node.pass(1000);
            node.expect("[[0]]", INDEXES);
            node.run("INSERT INTO t VALUES (3000, 9999)", "UPDATE t SET v = 9999 WHERE id = 1", "DROP TABLE a");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500, 1500, 2500, 4000})
    void jobCompletesAfterCrash(int millis) {
        SimulatedFileSystem image;
        try (Node node = withPartitions(millis / 500)) {
            node.run("ALTER TABLE t ALTER v TYPE text USING 'v' || v" + SLOWLY, "DELETE FROM t WHERE id = 5");
            node.pass(millis);
            image = node.files.crash(millis);
        }
        try (Node node = new Node(image, millis / 500)) {
            node.pass(10_000);
            node.expect("[[2999]]", "SELECT count(*) FROM t WHERE v = 'v' || id");
            node.run("ALTER TABLE t ADD later int");
            assertConsistent(node);
        }
    }

    @Test
    void constraintsAndDataStatementsRunOnline() {
        try (Node node = withPartitions(0)) {
            node.run(
                    "CREATE TABLE r (id int PRIMARY KEY)",
                    "INSERT INTO r SELECT id FROM t",
                    "ALTER TABLE t ADD FOREIGN KEY (v) REFERENCES r ONLINE",
                    "ALTER TABLE r ADD FOREIGN KEY (id) REFERENCES t ONLINE",
                    "ALTER TABLE t ADD UNIQUE (v, id) ONLINE",
                    "ALTER TABLE t ALTER v SET NOT NULL ONLINE",
                    "REINDEX TABLE t ONLINE");
            node.expect("3000", "UPDATE t SET v = v / 2 ONLINE");
            node.expect("error 23503", "UPDATE t SET v = -1 WHERE id = 2500");
            node.expect("error 23503", "DELETE FROM t WHERE id = 2500");
            node.expect("error 0A000", "UPDATE t SET id = id + 1 ONLINE");
            assertConsistent(node);
        }
    }

    @Test
    void conversionCanNameRowTypeOfPartition() {
        try (Node node = withPartitions(0)) {
            node.run("ALTER TABLE t ALTER v TYPE bigint USING (ROW(id, v + 1)::A).v ONLINE");
            node.expect("[[3000]]", "SELECT count(*) FROM t WHERE v = id + 1");
        }
    }

    @Test
    void attachValidatesRowsThatAreWrittenMeanwhile() {
        try (Node node = withPartitions(0)) {
            node.run("ALTER TABLE t DETACH PARTITION c", "SET online_ddl = require", "SET online_dml = on", "BEGIN");
            node.run("ALTER TABLE t ATTACH PARTITION c FOR VALUES FROM (2000) TO (3000)");
            Client writer = new Client(node.engine);
            node.call(
                    () -> writer.run("INSERT INTO c VALUES (3000, 0)") + writer.run("UPDATE t SET v = 0 WHERE id = 1"));
            node.expect("error 23514", "COMMIT");
            node.run("ALTER TABLE t ATTACH PARTITION c FOR VALUES FROM (2000) TO (3001) ONLINE");
            node.expect("[[3001]]", "SELECT count(*) FROM t");
        }
    }

    @Test
    void backfillIncludesPartitionThatItWaitedFor() {
        try (Node node = withPartitions(0)) {
            Client other = new Client(node.engine);
            node.call(() -> other.run("BEGIN")
                    + other.run("CREATE TABLE d PARTITION OF t DEFAULT")
                    + other.run("INSERT INTO t VALUES (-1, -1)"));
            node.run("UPDATE t SET v = 0 ONLINE NOWAIT");
            node.call(() -> other.run("COMMIT"));
            node.run("ALTER JOB t WAIT");
            node.expect("[[0]]", "SELECT DISTINCT v FROM t");
        }
    }

    /** The migration of docs/guide/partitioning.md. A writer that had to wait would fail with its lock timeout. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void swapsTableForPartitionedCopyWithoutBlocking(int seed) {
        try (Node node = Node.withRows(5000, seed)) {
            Client writer = new Client(node.engine);
            node.call(() -> writer.run("SET lock_timeout = 1"));
            node.run("SET online_ddl = require", "SET online_dml = on", "BEGIN");
            int step = 0;
            for (String sql : List.of(
                    "CREATE TABLE copy (LIKE t INCLUDING ALL) PARTITION BY RANGE (id)",
                    "CREATE TABLE low PARTITION OF copy FOR VALUES FROM (MINVALUE) TO (3000)",
                    "CREATE TABLE high PARTITION OF copy DEFAULT",
                    "INSERT INTO copy SELECT * FROM t",
                    "DROP TABLE t",
                    "ALTER TABLE copy RENAME TO t")) {
                node.run(sql);
                int id = ++step;
                node.call(() -> writer.run("INSERT INTO t VALUES (-" + id + ", 1)")
                        + writer.run("UPDATE t SET id = id + 9000, n = 2 WHERE id = " + id)
                        + writer.run("DELETE FROM t WHERE id = 4000 + " + id));
            }
            node.run("COMMIT");
            node.expect(
                    "[[high, 0, 1995], [high, 2, 6], [low, 0, 2993], [low, 1, 6]]",
                    "SELECT tableoid::regclass::text, n, count(*) FROM t GROUP BY 1, 2 ORDER BY 1, 2");
            assertConsistent(node);
        }
    }
}
