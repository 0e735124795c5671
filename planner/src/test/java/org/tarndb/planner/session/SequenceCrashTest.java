package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests the durability of sequences and the other catalog objects on a file system that simulates power loss. */
class SequenceCrashTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();

    /** Runs an action on a deterministic schedule. The database is not closed unless the action closes it. */
    static void withDatabase(SimulatedFileSystem files, Consumer<Client> action) {
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1)) {
            Env env = InMemoryDatabase.env(scheduler).withFiles(files);
            Call<?> call = scheduler
                    .actor("client")
                    .submit(() -> action.accept(new Client(
                            new SqlEngine(Database.open(DIRECTORY, env, DatabaseOptions.defaults()), () -> {}))));
            scheduler.runUntilIdle();
            if (call.failure() instanceof TarnException e) {
                throw e;
            }
            call.result();
        }
    }

    private static SimulatedFileSystem runAndCrash(SimulatedFileSystem files, String... statements) {
        withDatabase(files, client -> Arrays.stream(statements).forEach(client::run));
        return files.crash(1);
    }

    private static long number(Client client, String sql) {
        return (Long) Objects.requireNonNull(client.value(sql));
    }

    /**
     * Advances the sequence through inserts, nextval and setval, and records the highest value that a successful
     * statement returned.
     */
    private static void advanceSequence(Client client, AtomicLong highest) {
        for (String durability : List.of("sync", "off", "sync")) {
            client.run("SET transaction_durability = " + durability);
            client.run("INSERT INTO t (v) SELECT generate_series(1, 45)");
            highest.set(number(client, "SELECT max(nextval('t_id_seq')) FROM generate_series(1, 40)"));
            client.run("BEGIN");
            client.run("ALTER SEQUENCE t_id_seq RESTART");
            client.run("SELECT nextval('t_id_seq')");
            client.run("ROLLBACK");
            client.run("CHECKPOINT");
            highest.set(number(client, "SELECT nextval('t_id_seq')"));
            client.run("ALTER SEQUENCE t_id_seq INCREMENT " + highest);
            client.run("INSERT INTO t (v) VALUES (0)");
            highest.set(number(client, "SELECT setval('t_id_seq', currval('t_id_seq') * 50)"));
        }
        highest.set(number(client, "SELECT nextval('t_id_seq')"));
        client.session().engine().database().close();
    }

    @Test
    @Tag("slow")
    void neverReissuesValueAfterPowerFailureAtAnyFileChange() {
        SimulatedFileSystem initial = runAndCrash(
                new SimulatedFileSystem(),
                "CREATE TABLE t (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v int)");
        SimulatedFileSystem complete = initial.kill();
        withDatabase(complete, client -> advanceSequence(client, new AtomicLong()));
        assertTrue(complete.changes() > 60);
        for (long cut = 0; cut < complete.changes(); cut += Sweep.stride(5)) {
            SimulatedFileSystem files = initial.kill();
            AtomicLong highest = new AtomicLong();
            String name = "power cut at change " + cut;
            files.cutPowerAt(cut);
            try {
                withDatabase(files, client -> advanceSequence(client, highest));
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code(), name);
            }
            withDatabase(files.crash(cut), client -> {
                long used = Math.max(highest.get(), number(client, "SELECT coalesce(max(id), 0) FROM t"));
                assertTrue(number(client, "SELECT nextval('t_id_seq')") > used, name);
            });
        }
    }

    @Test
    void crashSkipsFewValuesOfSmallSequence() {
        withDatabase(
                runAndCrash(
                        new SimulatedFileSystem(),
                        "CREATE TABLE t (id smallserial, n int)",
                        "INSERT INTO t (n) SELECT generate_series(1, 16400)"),
                client -> {
                    long next = number(client, "SELECT nextval('t_id_seq')");
                    assertTrue(next > 16_400 && next <= 16_433, "next value " + next);
                });
    }

    @Test
    @Tag("slow")
    void keepsEffectsOfRoutinesAndTriggersAtomicAfterPowerFailure() {
        SimulatedFileSystem initial = runAndCrash(
                new SimulatedFileSystem(),
                "CREATE TYPE pair AS (n int)",
                "CREATE TABLE t (p pair UNIQUE INITIALLY DEFERRED)",
                "CREATE TABLE audit (r t)",
                "CREATE MATERIALIZED VIEW m AS SELECT (p).n, p FROM t",
                "CREATE UNIQUE INDEX ON m (n)",
                "CREATE FUNCTION twice(n int) RETURNS int IMMUTABLE RETURN 2 * n",
                "CREATE INDEX ON m (twice(n))",
                "CREATE FUNCTION lies() RETURNS float8 IMMUTABLE RETURN random()",
                "CREATE TABLE drawn (n int CHECK (lies() >= 0), x float8 GENERATED ALWAYS AS (n + lies()) STORED UNIQUE)",
                "CREATE FUNCTION version() RETURNS int RETURN 0",
                "CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit SELECT new; RETURN new; END'",
                "CREATE CONSTRAINT TRIGGER log AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION log()",
                """
                CREATE PROCEDURE step(i int) LANGUAGE plpgsql AS $$ BEGIN
                    INSERT INTO t (p.n) VALUES (i);
                    INSERT INTO drawn VALUES (i);
                    SET CONSTRAINTS ALL IMMEDIATE;
                    EXECUTE format('ALTER TYPE pair ADD ATTRIBUTE a%s text', i);
                    EXECUTE format('CREATE OR REPLACE FUNCTION public.version() RETURNS int RETURN %s', i);
                    REFRESH MATERIALIZED VIEW CONCURRENTLY m;
                END $$""");
        boolean finished = false;
        for (long cut = 0; !finished; cut += Sweep.stride(7)) {
            SimulatedFileSystem files = initial.kill();
            AtomicLong confirmed = new AtomicLong();
            String name = "power cut at change " + cut;
            files.cutPowerAt(cut);
            try {
                withDatabase(files, client -> {
                    for (int i = 1; i <= 3; i++) {
                        client.run("CALL step(" + i + ")");
                        confirmed.set(i);
                        client.run(i == 1 ? "CHECKPOINT" : "SELECT 1");
                    }
                });
                finished = true;
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code(), name);
            }
            withDatabase(files.crash(cut), client -> {
                long steps = number(client, "SELECT public.version()") + 1;
                assertTrue(steps > confirmed.get(), name);
                client.run("CALL step(" + steps + ")");
                assertEquals(List.of(List.of(steps, steps, steps + 1)), client.rows("""
                                SELECT count(*), count(DISTINCT m.n), (SELECT count(*) FROM jsonb_each(to_jsonb(
                                    (SELECT p FROM m WHERE n = 1))))
                                FROM audit LEFT JOIN t ON (r).p = t.p LEFT JOIN m ON m.p = t.p"""), name);
                assertEquals(steps, number(client, "SELECT n FROM m WHERE twice(n) = " + 2 * steps), name);
                assertEquals(steps, number(client, "SELECT count(*) FROM drawn WHERE x > 0"), name);
            });
        }
    }

    @Test
    void syncsJournalOncePerBlockOfValues() {
        withDatabase(runAndCrash(new SimulatedFileSystem(), "CREATE SEQUENCE s"), client -> {
            for (int i = 1; i <= 10_000; i++) {
                assertEquals(i, number(client, "SELECT nextval('s')"));
            }
            assertTrue(client.session().engine().database().journalStatistics().forces() < 15);
        });
    }

    @Test
    void doesNotReissueValuesUsedByCreatingTransaction() {
        withDatabase(
                runAndCrash(
                        new SimulatedFileSystem(),
                        "BEGIN",
                        "CREATE SEQUENCE s",
                        "SELECT nextval('s')",
                        "CHECKPOINT",
                        "COMMIT"),
                client -> assertTrue(number(client, "SELECT nextval('s')") > 1));
    }

    @Test
    void newSequenceDoesNotInheritPositionOfUncommittedOne() {
        SimulatedFileSystem files =
                runAndCrash(new SimulatedFileSystem(), "BEGIN", "CREATE SEQUENCE s", "SELECT nextval('s')");
        withDatabase(
                runAndCrash(files, "CREATE SEQUENCE s"),
                client -> assertEquals(1, number(client, "SELECT nextval('s')")));
    }

    @Test
    void replaysCatalogObjectsAndDropsTemporaryOnes() {
        SimulatedFileSystem files = runAndCrash(
                new SimulatedFileSystem(),
                "CREATE TEMP TABLE scratch (id serial, v text)",
                "INSERT INTO scratch (v) VALUES ('unsaved'), ('unsaved')",
                "CHECKPOINT",
                "UPDATE scratch SET v = v || id",
                "CREATE UNIQUE INDEX ON scratch (v)",
                "CREATE TABLE t (a int PRIMARY KEY, p int REFERENCES t)",
                "INSERT INTO t VALUES (7, 7)",
                "ALTER TABLE t ALTER a TYPE bigint, ADD n serial",
                "CREATE VIEW v AS SELECT * FROM t",
                "COMMENT ON VIEW v IS 'text'",
                "ALTER TABLE t RENAME a TO b");
        files.allFiles()
                .forEach(file ->
                        assertFalse(new String(files.contents(file), StandardCharsets.ISO_8859_1).contains("unsaved")));
        withDatabase(files, client -> {
            assertEquals("[[7, 1, text]]", client.text("SELECT a, n, obj_description('v'::regclass) FROM v"));
            client.run("DROP TABLE t CASCADE");
            assertEquals(List.of(), List.copyOf(client.session().catalog().objects()));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHECKPOINT", "SELECT 1"})
    void recoversAlteredDomainInItsUsers(String between) {
        SimulatedFileSystem files = runAndCrash(
                new SimulatedFileSystem(),
                "CREATE DOMAIN d AS int",
                "CREATE DOMAIN e AS d",
                "CREATE TABLE t (v e, list d[], n int)",
                "INSERT INTO t VALUES (0)",
                between,
                "ALTER DOMAIN d ADD CHECK (VALUE > 0) NOT VALID",
                "ALTER DOMAIN e SET DEFAULT 7",
                "ALTER DOMAIN e RENAME TO f",
                "BEGIN",
                "DROP DOMAIN d CASCADE");
        withDatabase(files, client -> {
            client.run("INSERT INTO t DEFAULT VALUES");
            assertEquals("[[0, f], [7, f]]", client.text("SELECT v, pg_typeof(v) FROM t ORDER BY v"));
            for (String sql : List.of("INSERT INTO t VALUES (0)", "UPDATE t SET list = '{0}'")) {
                assertEquals(
                        ErrorCode.CHECK_VIOLATION,
                        assertThrows(TarnException.class, () -> client.run(sql)).code());
            }
        });
    }

    @Test
    void fullDiskFailsOnlyTheStatement() {
        SimulatedFileSystem files = runAndCrash(new SimulatedFileSystem(), "CREATE TABLE t (id serial)");
        withDatabase(files, client -> {
            client.run("SET autocommit = off");
            client.run("INSERT INTO t VALUES (0)");
            files.fail(Operation.WRITE, "**.journal", 0, 1, Fault.DISK_FULL);
            TarnException error = assertThrows(TarnException.class, () -> client.run("INSERT INTO t DEFAULT VALUES"));
            assertEquals(ErrorCode.DISK_FULL, error.code());
            assertEquals(1, number(client, "SELECT count(*) FROM t"));
        });
    }
}
