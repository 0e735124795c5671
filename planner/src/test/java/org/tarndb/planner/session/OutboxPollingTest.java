package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.SequenceCrashTest.withDatabase;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Invariant I13: a poller that reads below the {@code xmin} of its statement's snapshot skips no commit. */
class OutboxPollingTest {
    private static final String CREATE =
            "CREATE TABLE outbox (tx xid8 DEFAULT pg_current_xact_id(), position bigserial, PRIMARY KEY (tx, position))";
    private static final String INSERT = "INSERT INTO outbox DEFAULT VALUES";
    private static final String ALL = "SELECT tx::text, position FROM outbox ORDER BY outbox.tx, position";
    private static final String XMIN = "pg_snapshot_xmin(pg_current_snapshot())";

    /** Counts the visible rows of other transactions that the snapshot reports as running. */
    private static final String CONTRADICTIONS =
            "SELECT count(*) FROM outbox WHERE NOT pg_visible_in_snapshot(tx, pg_current_snapshot())"
                    + " AND tx IS DISTINCT FROM pg_current_xact_id_if_assigned()";

    private static final List<String> WRITER_STEPS = List.of(
            "BEGIN",
            "BEGIN",
            "BEGIN ISOLATION LEVEL REPEATABLE READ",
            INSERT,
            INSERT,
            "COMMIT",
            "COMMIT",
            "ROLLBACK",
            "SELECT count(*) FROM outbox",
            "SELECT tarn_transaction_id()",
            "SELECT txid_current()",
            "UPDATE hot SET n = n + 1",
            "SELECT post(pg_current_xact_id())",
            "DO $$ DECLARE x xid8 := pg_current_xact_id(); BEGIN INSERT INTO outbox VALUES (x); END $$");

    private static final List<String> POLLER_STEPS = List.of(
            "BEGIN",
            "BEGIN ISOLATION LEVEL REPEATABLE READ",
            "BEGIN ISOLATION LEVEL SERIALIZABLE",
            "COMMIT",
            "COMMIT",
            "SELECT 1 FROM hot",
            "UPDATE hot SET n = n + 1");

    /** The rows that a poller has received. */
    private static final class Poller {
        final List<List<@Nullable Object>> received = new ArrayList<>();

        void poll(Client client, String limit) {
            List<@Nullable Object> last = received.isEmpty() ? List.of("0", 0L) : received.get(received.size() - 1);
            received.addAll(client.rows(
                    "SELECT tx::text, position FROM outbox WHERE (tx, position) > (?::xid8, ?) AND tx < " + limit
                            + " ORDER BY outbox.tx, position",
                    last.toArray()));
        }
    }

    @Test
    void skipsNoCommitInRandomSchedules() {
        for (long seed = 0; seed < 30; seed++) {
            runSchedule(Sweep.seed() + seed);
        }
    }

    /** Interleaves the statements of three writers and a poller with syncs and failures of the journal. */
    private static void runSchedule(long seed) {
        Random random = new Random(seed);
        ControlledJournal journal = new ControlledJournal();
        journal.setAutomatic(true);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1);
                InMemoryDatabase db = new InMemoryDatabase(
                        Database.withJournal(
                                "outbox",
                                InMemoryDatabase.env(scheduler),
                                DatabaseOptions.defaults(),
                                JobOptions.DEFAULT,
                                journal),
                        SqlEngine.PlanningPath.SIMPLE_FIRST)) {
            List<Client> clients = List.of(db.connect(), db.connect(), db.connect(), db.connect());
            Client reader = clients.get(0);
            reader.run(CREATE);
            reader.run("CREATE TABLE hot AS SELECT 0 n");
            reader.run("CREATE FUNCTION post(x xid8) RETURNS void LANGUAGE sql AS 'INSERT INTO outbox VALUES (x)'");
            reader.run("CREATE FUNCTION horizon() RETURNS xid8 STABLE LANGUAGE plpgsql AS 'BEGIN RETURN " + XMIN
                    + "; END'");
            journal.setAutomatic(false);
            Poller poller = new Poller();
            List<Actor> actors = new ArrayList<>();
            List<Call<?>> calls = new ArrayList<>();
            for (int i = 0; i < clients.size(); i++) {
                actors.add(scheduler.actor("client " + i));
                calls.add(actors.get(i).call(() -> 0));
            }
            for (int step = 0; step < 150; step++) {
                int i = random.nextInt(clients.size() + 1);
                if (i == clients.size()) {
                    decide(journal, random);
                    scheduler.runUntilIdle();
                } else if (calls.get(i).isDone()) {
                    calls.get(i).result();
                    Client client = clients.get(i);
                    List<String> steps = i == 0 ? POLLER_STEPS : WRITER_STEPS;
                    String sql = steps.get(random.nextInt(steps.size()));
                    String limit = random.nextBoolean() ? XMIN : "horizon()";
                    boolean polls = i == 0 && random.nextBoolean();
                    calls.set(i, actors.get(i).call(() -> {
                        try {
                            if (polls) {
                                poller.poll(client, limit);
                            } else {
                                client.run(sql);
                            }
                            assertEquals(0L, client.value(CONTRADICTIONS), "seed " + seed);
                        } catch (TarnException e) {
                            assertTrue(e.code().sqlState().matches("(25|40|53|58)..."), e::toString);
                            client.outcome("ROLLBACK");
                        }
                        return 0;
                    }));
                }
            }
            journal.acknowledgeAll();
            journal.setAutomatic(true);
            for (int i = 0; i < clients.size(); i++) {
                Client client = clients.get(i);
                actors.get(i).submit(() -> client.outcome("ROLLBACK"));
            }
            scheduler.runUntilIdle();
            calls.forEach(Call::result);
            poller.poll(reader, XMIN);
            assertEquals(reader.rows(ALL), poller.received, "seed " + seed);
        }
    }

    private static void decide(ControlledJournal journal, Random random) {
        List<Long> pending = journal.pendingCsns();
        if (!pending.isEmpty() && random.nextInt(5) == 0) {
            journal.reject(pending.get(random.nextInt(pending.size())));
        } else if (!pending.isEmpty()) {
            journal.acknowledge(pending.get(random.nextInt(pending.size())));
        }
    }

    @Test
    void skipsNoCommitAfterPowerFailure() {
        SimulatedFileSystem initial = new SimulatedFileSystem();
        withDatabase(initial, client -> client.run(CREATE));
        boolean finished = false;
        for (long cut = 0; !finished; cut++) {
            SimulatedFileSystem files = initial.kill();
            Poller poller = new Poller();
            files.cutPowerAt(cut);
            try {
                withDatabase(files, client -> {
                    Client slow = new Client(client.session().engine());
                    for (int round = 0; round < 2; round++) {
                        slow.run("BEGIN");
                        slow.run(INSERT);
                        client.run(INSERT);
                        poller.poll(client, XMIN);
                        slow.run("COMMIT");
                        poller.poll(client, XMIN);
                    }
                });
                finished = true;
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code());
            }
            String name = "power cut at change " + cut;
            withDatabase(files.crash(cut), client -> {
                poller.poll(client, XMIN);
                client.run(INSERT);
                poller.poll(client, XMIN);
                assertEquals(client.rows(ALL), poller.received, name);
            });
        }
    }

    @Test
    void restoredDatabaseContinuesAboveItsSource(@TempDir Path directory) {
        Poller poller = new Poller();
        Path source = directory.resolve("source");
        Path restored = directory.resolve("restored");
        IndexKindsRecoveryTest.withDatabase(source, client -> {
            client.run(CREATE);
            client.run("BACKUP TO '" + directory.resolve("backups") + "'");
            client.run("RESTORE FROM '" + directory.resolve("backups") + "' TO '" + restored + "'");
        });
        for (Path database : List.of(source, source, restored)) {
            IndexKindsRecoveryTest.withDatabase(database, client -> {
                client.run(INSERT);
                poller.poll(client, XMIN);
            });
        }
        assertEquals(3, poller.received.size());
    }

    @Test
    void forkContinuesAboveItsSource() {
        try (InMemoryDatabase source = new InMemoryDatabase()) {
            Poller poller = new Poller();
            source.connect().run(CREATE);
            source.connect().run(INSERT);
            poller.poll(source.connect(), XMIN);
            try (InMemoryDatabase fork = new InMemoryDatabase(
                    source.database().fork("fork", DatabaseOptions.defaults()), SqlEngine.PlanningPath.SIMPLE_FIRST)) {
                fork.connect().run(INSERT);
                poller.poll(fork.connect(), XMIN);
                assertEquals(2, poller.received.size());
            }
        }
    }

    @Test
    void transactionsWithoutAnIdDoNotDelayPollers() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection idle = db.connect();
            Connection other = db.connect();
            other.run(CREATE);
            idle.run("BEGIN");
            idle.run("CREATE TABLE t (id serial, v int)");
            idle.run("INSERT INTO t (v) VALUES (1)");
            other.run(INSERT);
            assertEquals("[[1]]", other.run("SELECT count(*) FROM outbox WHERE tx < " + XMIN));
            idle.run(INSERT);
            idle.run("UPDATE t SET v = 2");
            idle.run("COMMIT");
            assertEquals(
                    "[[1, committed], [2, committed]]",
                    other.run("SELECT position, pg_xact_status(tx) FROM outbox ORDER BY tx"));
        }
    }

    /** A migration keeps its ID and holds pollers back, whether it stays online or runs its statements again. */
    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "UPDATE t SET b = 1 WHERE " + XMIN + " IS NOT NULL", "LOCK t", "TABLE t"})
    void migrationCommitsUnderItsId(String statement) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection migration = db.connect();
            Connection writer = db.connect();
            writer.run(CREATE);
            writer.run("CREATE TABLE t AS SELECT generate_series(1, 50) a");
            migration.run("SET online_ddl = prefer");
            migration.run("BEGIN");
            migration.run("ALTER TABLE t ADD b int, ADD tx xid8");
            migration.run("UPDATE t SET tx = pg_current_xact_id()");
            String id = migration.run("SELECT pg_current_xact_id()");
            writer.run("INSERT INTO t VALUES (0)");
            writer.run(INSERT);
            migration.run(statement);
            assertEquals(id, writer.run("SELECT " + XMIN));
            migration.run("COMMIT");
            assertEquals(id, writer.run("SELECT DISTINCT tx FROM t WHERE tx < " + XMIN));
        }
    }

    @Test
    void onlineStatementCannotReadSnapshot() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection migration = db.connect();
            migration.run("CREATE TABLE t AS SELECT generate_series(1, 50) a");
            migration.run("SET online_ddl = require");
            migration.run("BEGIN");
            migration.run("ALTER TABLE t ADD tx xid8");
            String message = migration.fails(ErrorCode.FEATURE_NOT_SUPPORTED, "UPDATE t SET tx = " + XMIN);
            assertTrue(message.contains("snapshot of running transactions"), message);
        }
    }

    @Test
    void restartedStatementReportsItsNewSnapshot() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection writer = db.connect();
            Connection poller = db.connect();
            writer.run(CREATE);
            writer.run("BEGIN");
            writer.run(INSERT);
            writer.run("ALTER TABLE outbox ADD payload text");
            Call<String> poll = poller.startBlocked("DELETE FROM outbox WHERE tx < " + XMIN);
            writer.run("COMMIT");
            db.scheduler.runUntilIdle();
            assertEquals("1", poll.result());
        }
    }
}
