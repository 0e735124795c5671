package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests the work that a backfill needs for its planning and its rounds. */
class BackfillCostTest {
    private static void run(Client client, String... statements) {
        Stream.of(statements).forEach(client::execute);
    }

    /** Each run is forced to disk. The table is a memory table, so that only a round can write runs. */
    @Test
    void roundWritesNoRunsBecauseOfSmallMemtable(@TempDir Path directory) {
        StorageOptions storage = new StorageOptions(TableEngine.MEMORY, 256 << 10, 0);
        Database database = Database.open(
                directory, Env.system(), DatabaseOptions.defaults().withStorage(storage));
        try (InMemoryDatabase db = new InMemoryDatabase(database, SqlEngine.PlanningPath.SIMPLE_FIRST)) {
            Client migrator = db.connect();
            Client writer = db.connect();
            run(writer, "CREATE TABLE t (id int PRIMARY KEY, v int)", "INSERT INTO t SELECT generate_series(1, 3000)");
            run(migrator, "SET online_ddl = require", "SET online_dml = on", "BEGIN", "ALTER TABLE t ADD x int");
            run(migrator, "UPDATE t SET x = v WHERE id % 10 = 0");
            run(writer, "UPDATE t SET v = 1");
            long before = db.database().stores().directory().writtenBytes();
            run(migrator, "COMMIT");
            assertEquals(before, db.database().stores().directory().writtenBytes());
            assertEquals("[[300]]", writer.outcome("SELECT sum(x) FROM t"));
        }
    }

    /** Returns a migration of a table whose changes spill to runs. */
    private static Node beginLarge() {
        StorageOptions storage = new StorageOptions(TableEngine.LSM, 256 << 10, 1 << 20);
        Node node =
                new Node(new SimulatedFileSystem(), DatabaseOptions.defaults().withStorage(storage));
        node.run(
                "CREATE TABLE t (id int PRIMARY KEY, v text UNIQUE)",
                "INSERT INTO t SELECT i, md5(i::text) FROM generate_series(1, 10000) i",
                "CHECKPOINT",
                "SET online_ddl = require",
                "BEGIN",
                "ALTER TABLE t ADD x text");
        return node;
    }

    /** The shadow table shares runs in which some rows are outdated, and recovery reads them from the journal. */
    @Test
    void commitDoesNotWriteRowsAgain() {
        String totals = "SELECT count(*), count(*) FILTER (WHERE x = upper(v)), min(id), max(id) FROM t";
        try (Node node = beginLarge()) {
            LongSupplier written = node.engine.database().stores().directory()::writtenBytes;
            long start = written.getAsLong();
            node.run("UPDATE t SET x = upper(v)", "ALTER TABLE t ALTER x SET NOT NULL");
            long beforeCommit = written.getAsLong();
            node.call(() -> new Client(node.engine).run("""
                    WITH d AS (DELETE FROM t WHERE id IN (1, 5000)),
                         u AS (UPDATE t SET v = 'new' || id WHERE id % 999 = 0)
                    INSERT INTO t VALUES (10001, 'last')"""));
            node.run("COMMIT");
            long byCommit = written.getAsLong() - beforeCommit;
            assertTrue(byCommit < (beforeCommit - start) / 2, () -> byCommit + " after " + (beforeCommit - start));
            node.expect("[[9999, 9999, 2, 10001]]", totals);
            try (Node recovered = new Node(node.files.crash(1), 0)) {
                recovered.expect("[[9999, 9999, 2, 10001]]", totals);
            }
        }
    }

    /** The commit waits up to a second of simulated time whenever the shadow table has too many layers. */
    @Test
    void shadowTableIsCompactedWhileItFills() {
        try (Node node = beginLarge()) {
            node.run("UPDATE t SET x = md5(v) || md5(v || 1) || md5(v || 2) || md5(v || 3)");
            Clock clock = InMemoryDatabase.env(node.scheduler).clock();
            long start = clock.nanoTime();
            node.run("COMMIT");
            assertEquals(0, TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - start));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x = v", "x = v WHERE id > 1000", "x = v, v = upper(v)"})
    void largeUpdateKeepsIndexCurrent(String assignments) {
        try (Node node = beginLarge()) {
            node.run("UPDATE t SET " + assignments, "COMMIT");
            node.expect("[[5000]]", "SELECT id FROM t WHERE v = (SELECT v FROM t WHERE id = 5000)");
        }
    }

    /** The null is in a columnar block, in a block without the column, or in a row that replaces one of a block. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET x = CASE WHEN id <> 7777 THEN v END",
                "UPDATE t SET x = v WHERE id > 1000",
                "UPDATE t SET x = v; UPDATE t SET x = NULL WHERE id = 7777"
            })
    void notNullFindsNullAmongBlocks(String statements) {
        try (Node node = beginLarge()) {
            node.run(statements.split(";"));
            node.expect("error 23502", "ALTER TABLE t ALTER x SET NOT NULL");
        }
    }

    /** Each query reads the previous one twice, so the number of paths to the table doubles with each. */
    @ParameterizedTest
    @CsvSource({"10, 1200", "40, error 0A000"})
    void plansChainOfCommonTables(int length, String outcome) {
        StringBuilder sql = new StringBuilder("WITH c0 AS (SELECT id, v FROM t)");
        for (int i = 1; i <= length; i++) {
            sql.append(
                    ", c%d AS (SELECT id, greatest(a.v, b.v) v FROM c%d a JOIN c%<d b USING (id))".formatted(i, i - 1));
        }
        sql.append(" UPDATE t SET x = c.v FROM c").append(length).append(" c WHERE c.id = t.id");
        try (InMemoryDatabase db = new InMemoryDatabase()) {
            Client migrator = db.connect();
            run(
                    migrator,
                    "CREATE TABLE t (id int PRIMARY KEY, v int)",
                    "INSERT INTO t SELECT generate_series(1, 1200)");
            run(migrator, "SET online_ddl = require", "BEGIN", "ALTER TABLE t ADD x int");
            assertEquals(outcome, migrator.outcome(sql.toString()));
        }
    }

    /** The statement is canceled just after its only wait. Each index that it goes on to define takes an ID. */
    @Test
    void onlineIndexOnPartitionsStopsWhenCanceled() {
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1);
                InMemoryDatabase db = new InMemoryDatabase(scheduler)) {
            Client migrator = db.connect();
            Client other = db.connect();
            Actor actor = scheduler.actor("other");
            actor.call(() -> {
                run(migrator, "SET online_ddl = prefer", "CREATE TABLE first ()"); // The history takes an ID.
                run(other, "CREATE TABLE p (id int) PARTITION BY LIST (id)");
                for (int i = 0; i < 30; i++) {
                    run(other, "CREATE TABLE p" + i + " PARTITION OF p FOR VALUES IN (" + i + ")");
                }
                run(other, "BEGIN", "LOCK TABLE ONLY p IN SHARE UPDATE EXCLUSIVE MODE");
            });
            Call<String> create = scheduler.actor("migrator").submit(() -> {
                run(migrator, "SET online_ddl = prefer", "BEGIN");
                return migrator.outcome("CREATE INDEX ON p (id)");
            });
            scheduler.runUntilIdle();
            actor.call(() -> {
                run(other, "COMMIT");
                migrator.cancel();
            });
            scheduler.runUntilIdle();
            assertEquals("error 57014", create.result());
            actor.call(() -> {
                run(other, "CREATE TABLE last ()");
                String oids = "SELECT 'last'::regclass::bigint + 'p28'::regclass::bigint - 2 * 'p29'::regclass::bigint";
                assertEquals("[[0]]", other.outcome(oids));
            });
        }
    }
}
