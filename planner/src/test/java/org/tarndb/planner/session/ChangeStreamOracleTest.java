package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.api.Subscription;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;

/**
 * Tests that a consumer of a change stream has the same rows as the tables, under random writes, online migrations and
 * power failures.
 */
@Tag("both-tiers")
class ChangeStreamOracleTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private SimulatedFileSystem files = new SimulatedFileSystem();

    private Database open(long seed) {
        return Database.open(
                DIRECTORY,
                Env.system().withFiles(files),
                TestStorage.forSeed(seed).optionsWithShadowTables());
    }

    @Test
    void consumerEqualsTables() throws Exception {
        Random seeds = new Random(Sweep.seed());
        for (int i = 0; i < Integer.getInteger("schedules", Sweep.count(1, 8)); i++) {
            run(Long.getLong("seed", seeds.nextInt()));
        }
    }

    private void run(long seed) throws Exception {
        files = new SimulatedFileSystem();
        Random random = new Random(seed);
        StreamConsumer consumer = new StreamConsumer();
        List<String> log = new ArrayList<>(List.of("seed " + seed));
        for (int life = 0; life < 3; life++) {
            SimulatedFileSystem image = null;
            try (Database database = open(seed);
                    Client client = new Client(new SqlEngine(database, () -> {}))) {
                if (life == 0) {
                    StreamWorkload.SETUP.forEach(client::run);
                    client.run("CREATE PUBLICATION roots FOR ALL TABLES WITH (publish_via_partition_root)");
                    client.run("CREATE PUBLICATION leaves FOR ALL TABLES");
                    client.run("SELECT * FROM pg_create_logical_replication_slot('idle', 'pgoutput')");
                }
                awaitResumedJobs(database);
                for (int round = 0; round < 3; round++) {
                    try (Subscription subscription = consumer.subscribe(client.session())) {
                        assertTrue(subscription.awaitCurrent(TIMEOUT));
                        consumer.assertEqualTo(client.session(), log);
                        write(client, random, log);
                        assertTrue(subscription.awaitCurrent(TIMEOUT));
                        consumer.assertEqualTo(client.session(), log);
                    }
                    write(client, random, log);
                }
                assertReplayHasSameLog(client, seed, log);
                files.cutPowerAt(files.changes() + random.nextInt(30));
                write(client, random, log);
                image = files.crash(seed + life);
                log.add("power failure");
            } catch (TarnException e) {
                if (image == null) { // Otherwise the database could not close without power.
                    throw new AssertionError(String.join("\n", log), e);
                }
            }
            files = image;
        }
    }

    /** Compares the positions and messages of a slot with those that recovery derives from the journal. */
    private void assertReplayHasSameLog(Client leader, long seed, List<String> log) {
        try (Database database = Database.open(
                        DIRECTORY,
                        Env.system().withFiles(files.crash(seed)),
                        TestStorage.forSeed(seed + 1).optionsWithShadowTables());
                Client replay = new Client(new SqlEngine(database, () -> {}))) {
            for (String publication : List.of("roots", "leaves")) {
                String digest =
                        "SELECT pg_current_wal_lsn(), count(*), count(DISTINCT lsn), sum(hashtext(lsn || md5(data)))"
                                + " FROM pg_logical_slot_peek_binary_changes('idle', NULL, NULL, 'proto_version', '1',"
                                + " 'messages', 'on', 'publication_names', '" + publication + "')";
                assertEquals(leader.text(digest), replay.text(digest), () -> String.join("\n", log));
            }
        }
        leader.run("SELECT * FROM pg_replication_slot_advance('idle', pg_current_wal_lsn())");
    }

    /** Waits for the jobs that the power failure has interrupted, which would change a table during the comparison. */
    private static void awaitResumedJobs(Database database) {
        long start = System.nanoTime();
        while (!database.confirmedVersion().catalog().tablesWithJobs().isEmpty()) {
            assertTrue(System.nanoTime() - start < TIMEOUT.toNanos(), "a job has not ended");
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static void write(Client client, Random random, List<String> log) {
        for (int i = 0; i < 3; i++) {
            for (String sql : StreamWorkload.next(random)) {
                String outcome = client.outcome(sql);
                log.add(sql + " -> " + outcome);
                assertFalse(outcome.startsWith(Client.ERROR + "XX"), () -> client.lastError() + log);
            }
        }
    }

    @Test
    void insertOnlyPublicationHasEachInsertionOnce() throws Exception {
        List<String> others = List.of(
                "DELETE FROM t WHERE id % 2 = 0",
                "UPDATE t SET v = v + 1",
                "UPDATE t SET id = id + 1000",
                "TRUNCATE t",
                "ALTER TABLE t ALTER v TYPE bigint USING v + 1",
                "ALTER TABLE t ALTER id TYPE bigint USING id + 1000",
                "ALTER TABLE t ADD c# float8 DEFAULT random()");
        Random random = new Random(Sweep.seed());
        List<String> inserted = new ArrayList<>();
        try (Database database = open(0);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            client.run("CREATE TABLE t (id int PRIMARY KEY, v int, s text)");
            client.run("CREATE PUBLICATION p FOR TABLE t WITH (publish = 'insert')");
            client.run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            client.run("SET online_dml = on");
            for (int i = 0; i < 48; i++) {
                if (i % 4 == 0) {
                    client.run("COMMIT");
                    client.run("SET online_ddl = " + (random.nextInt(4) > 0 ? "prefer" : "off"));
                    client.run("BEGIN");
                }
                if (random.nextInt(3) == 0) {
                    client.run("INSERT INTO t VALUES (" + i + ", 0, 'row" + i + ".')");
                    inserted.add("row" + i + ".");
                } else {
                    client.run(others.get(random.nextInt(others.size())).replace("#", Integer.toString(i)));
                }
            }
            client.run("COMMIT");
            assertEquals(
                    "[[" + String.join("", inserted) + "]]",
                    client.text(
                            "SELECT string_agg(substring(encode(data, 'escape') FROM 'row[0-9]+[.]'), '' ORDER BY lsn)"
                                    + " FROM pg_logical_slot_peek_binary_changes('s', NULL, NULL, 'proto_version', '1',"
                                    + " 'publication_names', 'p') WHERE get_byte(data, 0) = ascii('I')"));
        }
    }

    @Test
    void recoveryLogsNothingForFills() throws Exception {
        String backlog = "SELECT pg_current_wal_lsn(), count(*) FROM pg_logical_slot_peek_binary_changes("
                + "'s', NULL, NULL, 'proto_version', '1', 'publication_names', 'p')";
        String expected;
        try (Database database = Database.open(DIRECTORY, Env.system().withFiles(files), TestStorage.MEMORY.options());
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            client.run("CREATE TABLE t AS SELECT generate_series(1, 10) AS id");
            client.run("CREATE PUBLICATION p FOR TABLE t");
            client.run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            client.run("ALTER TABLE t ADD r float8 DEFAULT random() ONLINE");
            expected = client.text(backlog);
            files = files.crash(0);
        }
        try (Database database = open(0);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            assertEquals(expected, client.text(backlog));
        }
    }

    /** A snapshot of the volume preserves the identity of the files, so only the position reveals it. */
    @Test
    void rejectsPositionOfLostCommit() throws Exception {
        StreamConsumer consumer = new StreamConsumer();
        SimulatedFileSystem earlier;
        try (Database database = open(0);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            StreamWorkload.SETUP.forEach(client::run);
            try (Subscription subscription = consumer.subscribe(client.session())) {
                assertTrue(subscription.awaitCurrent(TIMEOUT));
            }
            client.run("DELETE FROM a WHERE id = 1");
            earlier = files.crash(0);
            client.run("DELETE FROM a WHERE id = 3");
            try (Subscription subscription = consumer.subscribe(client.session())) {
                assertTrue(subscription.awaitCurrent(TIMEOUT));
            }
        }
        files = earlier;
        try (Database database = open(0);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            client.run("DELETE FROM a WHERE id = 2");
            client.run("DELETE FROM a WHERE id = 4");
            String message = assertThrows(TarnException.class, () -> consumer.subscribe(client.session()))
                    .getMessage();
            assertTrue(message.contains("is not in the history"), message);
        }
    }
}
