package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.SequenceCrashTest.withDatabase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests CREATE DATABASE, DROP DATABASE and shared roles on a file system that simulates power loss. */
class DatabaseCrashTest {
    private static final String STATE =
            "SELECT string_agg(n, ' ' ORDER BY n) FROM (SELECT datname::text FROM pg_database WHERE oid > 16384"
                    + " UNION SELECT rolname::text FROM pg_roles WHERE oid > 16383) s (n)";

    /** A statement, and the databases and roles that exist after it. */
    private record Step(String database, String sql, String state) {}

    private static final List<Step> STEPS = List.of(
            new Step("postgres", "SELECT 1", "a"),
            new Step("postgres", "CREATE DATABASE b TEMPLATE a", "a b"),
            new Step("b", "CREATE USER u; GRANT SELECT ON t TO u", "a b u"),
            new Step("b", "DROP DATABASE a", "b u"),
            new Step("b", "SET transaction_durability = off; REVOKE SELECT ON t FROM u", "b u"),
            new Step("tarn", "DROP USER u", "b"));

    /** Silenced because writes fail on purpose. The strong reference keeps the log level in effect. */
    private static final Logger LOGGER = Logger.getLogger("org.tarndb");

    @BeforeAll
    static void silenceWarnings() {
        LOGGER.setLevel(Level.OFF);
    }

    @AfterAll
    static void restoreWarnings() {
        LOGGER.setLevel(null);
    }

    private static DatabaseServer recover(Client main) {
        DatabaseServer server = main.session().engine().server();
        assertEquals(
                List.of(),
                server.databases.recover().stream()
                        .filter(text -> text.contains("unavailable"))
                        .toList());
        return server;
    }

    @Test
    @Tag("slow")
    void survivesPowerFailureAtAnyFileChange() {
        SimulatedFileSystem initial = new SimulatedFileSystem();
        withDatabase(initial, main -> {
            main.run("CREATE DATABASE a");
            Client a = main.session().engine().server().logIn("a", Client::new);
            a.run("CREATE TABLE t AS SELECT n FROM generate_series(1, 2000) n");
            a.run("CHECKPOINT");
            a.run("INSERT INTO t SELECT generate_series(1, 1000)");
        });
        AtomicInteger done = new AtomicInteger();
        for (long cut = 0; done.get() < STEPS.size(); cut += 5 * Sweep.stride(3)) {
            SimulatedFileSystem files = initial.kill();
            if (cut % 2 == 0) {
                files.allowDeletingOpenFiles(); // The copy then links the template's files.
            }
            String name = "power cut at change " + cut;
            done.set(0);
            files.cutPowerAt(cut);
            try {
                withDatabase(files, main -> {
                    DatabaseServer server = main.session().engine().server();
                    server.databases.recover();
                    for (Step step : STEPS) {
                        server.logIn(step.database, Client::new).run(step.sql);
                        done.incrementAndGet();
                    }
                });
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code(), name);
                assertTrue(files.changes() >= cut, () -> name + ": " + e);
            }
            SimulatedFileSystem after = files.crash(cut);
            withDatabase(after, main -> {
                DatabaseServer server = recover(main);
                String state = String.valueOf(main.value(STATE));
                assertTrue(
                        STEPS.subList(Math.max(0, done.get() - 1), Math.min(done.get() + 1, STEPS.size())).stream()
                                .anyMatch(step -> step.state.equals(state)),
                        name + ": " + state);
                assertEquals(state, server.logIn("postgres", Client::new).value(STATE), name);
                List<String> databases =
                        Stream.of("a", "b").filter(state::contains).toList();
                for (String database : databases) {
                    Client client = server.logIn(database, Client::new);
                    assertEquals(state, client.value(STATE), name);
                    assertEquals(3000L, client.value("SELECT count(n) FROM t"), name);
                    client.rows("SELECT relacl FROM pg_class WHERE relname = 't'"); // Fails for an unknown grantee.
                }
                assertEquals(
                        databases.size() + 1,
                        after.list(Path.of("/db/databases").toAbsolutePath()).size(),
                        name);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"postgres, tarn, CREATE USER u, a u", "tarn, postgres, CREATE TABLE t (n int), a"})
    void rejectsSharedChangesAfterJournalFailure(String failing, String other, String sql, String state) {
        SimulatedFileSystem files = new SimulatedFileSystem();
        withDatabase(files, main -> {
            DatabaseServer server = recover(main);
            main.run("CREATE DATABASE a");
            Client first = server.logIn(failing, Client::new);
            Client second = server.logIn(other, Client::new);
            first.run("CREATE TABLE opens_journal (n int)");
            files.fail(Operation.FORCE, "**", 0, Integer.MAX_VALUE, Fault.IO_ERROR);
            files.fail(Operation.TRUNCATE, "**", 0, Integer.MAX_VALUE, Fault.IO_ERROR);
            assertEquals(
                    ErrorCode.OUTCOME_UNKNOWN,
                    assertThrows(TarnException.class, () -> first.run(sql)).code());
            files.clearFaults();
            assertEquals(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    assertThrows(TarnException.class, () -> second.run("CREATE DATABASE b"))
                            .code());
            withDatabase(files.kill(), restarted -> {
                assertEquals(
                        state, recover(restarted).logIn("postgres", Client::new).value(STATE));
                assertEquals(state, restarted.value(STATE));
            });
        });
    }

    @Test
    void reportsChangeThatDoesNotReachMainDatabase() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        withDatabase(files, main -> {
            main.run("CREATE DATABASE a");
            Client a = recover(main).logIn("a", Client::new);
            String journal = Path.of("/db/journal").toAbsolutePath() + "/*";
            files.fail(Operation.FORCE, journal, 0, Integer.MAX_VALUE, Fault.IO_ERROR);
            assertEquals(
                    ErrorCode.OUTCOME_UNKNOWN,
                    assertThrows(TarnException.class, () -> a.run("CREATE USER u"))
                            .code());
            files.clearFaults();
            withDatabase(files.kill(), restarted -> {
                recover(restarted);
                assertEquals("a u", restarted.value(STATE));
            });
        });
    }

    @Test
    void dropSucceedsIfFilesCannotBeDeleted() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        Path directories = Path.of("/db/databases").toAbsolutePath();
        withDatabase(files, main -> {
            main.run("CREATE DATABASE a");
            files.fail(Operation.DELETE, "**", 0, Integer.MAX_VALUE, Fault.IO_ERROR);
            main.run("DROP DATABASE a");
            files.clearFaults();
            assertNotEquals(List.of(), files.list(directories));
            SimulatedFileSystem after = files.kill();
            withDatabase(after, DatabaseCrashTest::recover);
            assertEquals(List.of(), after.list(directories));
        });
    }

    @Test
    void copyOfTemplateOpensAfterRoleWasRenamed() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        withDatabase(files, main -> {
            main.run("CREATE USER u");
            main.run("CREATE DATABASE a");
            try (Client a = recover(main).logIn("a", Client::new)) {
                a.run("CREATE TABLE t (n int); GRANT SELECT ON t TO u");
            }
            main.run("CREATE DATABASE b TEMPLATE a");
            main.run("ALTER USER u RENAME TO v");
            for (long seed = 0; seed < 6; seed++) {
                withDatabase(files.crash(seed), DatabaseCrashTest::recover);
            }
        });
    }

    @Test
    void warnsIfDirectoryOfMaintenanceDatabaseIsMissing(@TempDir Path directory) throws IOException {
        Path db = directory.resolve("db");
        try (Database database = Database.open(db, Env.system(), DatabaseOptions.defaults())) {
            DatabaseServer server = new SqlEngine(database, () -> {}).server();
            assertEquals(List.of(), server.databases.recover());
            try (Client client = server.logIn("postgres", Client::new)) {
                client.run("CREATE TABLE t (n int)");
            }
        }
        Files.move(db.resolve("databases"), directory.resolve("lost"));
        try (Database database = Database.open(db, Env.system(), DatabaseOptions.defaults())) {
            String warnings = new SqlEngine(database, () -> {})
                    .server()
                    .databases
                    .recover()
                    .toString();
            assertTrue(warnings.contains("\"postgres\" is empty"), warnings);
        }
    }
}
