package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which user a connection gets, and what a failed login reveals. */
class LoginTest {
    private static final String NOTES = """
            CREATE TABLE notes (author text); INSERT INTO notes VALUES ('alice'), ('bob');
            ALTER TABLE notes ENABLE ROW LEVEL SECURITY; GRANT SELECT ON notes TO PUBLIC;
            CREATE POLICY own ON notes USING (author = current_user)""";
    private static final String READ = "SELECT current_user, string_agg(author, '+' ORDER BY author) FROM notes";

    private final String database = "mem:" + UUID.randomUUID() + ";keep_open=false";

    enum Driver {
        EMBEDDED,
        IN_PROCESS
    }

    private Connection connect(Driver driver, String user) throws SQLException {
        return DriverManager.getConnection(
                driver == Driver.EMBEDDED ? "jdbc:tarn:" + database : InProcessSocketFactory.url(database), user, "");
    }

    @ParameterizedTest
    @EnumSource
    void trustedConnectionHasThePrivilegesOfItsRole(Driver driver) throws Exception {
        try (Connection owner = connect(driver, "postgres")) {
            run(owner, NOTES + "; CREATE ROLE staff");
            connect(driver, "sa").close();
            run(owner, "CREATE USER alice");
            assertEquals("tarn,alice+bob", run(owner, READ));
            try (Connection alice = connect(driver, "alice")) {
                assertEquals("alice,alice", run(alice, READ));
                assertState("42501", () -> run(alice, "SET ROLE tarn"));
                run(alice, "RESET SESSION AUTHORIZATION");
                assertEquals("alice,alice", run(alice, READ));
            }
            for (String name : List.of("Alice", "postgres", "staff")) {
                assertState("28000", () -> connect(driver, name));
            }
            try (Connection named = connect(driver, "tarn");
                    Connection embedded = DriverManager.getConnection("jdbc:tarn:" + database);
                    Connection inProcess = new InProcessDataSource(database).getConnection();
                    Connection byUrl = new InProcessDataSource(database + ";user=alice").getConnection()) {
                for (Connection administrator : List.of(named, embedded, inProcess)) {
                    assertEquals("tarn,alice+bob", run(administrator, READ));
                }
                assertEquals("alice,alice", run(byUrl, READ));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void openConnectionFollowsTheRolesThatAreCreatedLater(Driver driver) throws Exception {
        try (Connection migrating = connect(driver, "alice");
                Connection idle = connect(driver, "alice");
                Connection inTransaction = connect(driver, "alice");
                Connection misspelled = connect(driver, "Alice")) {
            run(migrating, NOTES);
            assertEquals("tarn,alice+bob", run(idle, READ));
            run(inTransaction, "BEGIN; SET SESSION AUTHORIZATION tarn; SET ROLE tarn");
            run(migrating, "BEGIN; CREATE USER alice; GRANT INSERT ON notes TO alice; COMMIT");
            for (Connection connection : List.of(migrating, idle, inTransaction)) {
                assertEquals("alice,alice", run(connection, READ));
            }
            run(inTransaction, "ROLLBACK");
            assertEquals("alice,alice", run(inTransaction, READ));
            assertEquals("alice", run(inTransaction, "SELECT session_user"));
            assertState("42501", () -> run(inTransaction, "SET ROLE tarn"));
            assertState("28000", () -> run(misspelled, READ));
            assertFalse(misspelled.isValid(0));
        }
    }

    @Test
    void logsFailedLogins() throws Exception {
        Logger logger = Logger.getLogger("org.tarndb.server");
        List<String> records = new CopyOnWriteArrayList<>();
        logger.setFilter(record -> !records.add(record.getLevel() + " " + record.getMessage()));
        try (TestServer server = new TestServer()) {
            assertState("28P01", () -> DriverManager.getConnection(server.url(""), "in\ntruder", "SECRET"));
            assertTrue(
                    records.stream()
                            .anyMatch(text -> text.matches(
                                    "WARNING login failed for user \"in\\?truder\" from 127.0.0.1:\\d+: .*28P01.*")),
                    records::toString);
            assertFalse(records.toString().contains("SECRET"));
        } finally {
            logger.setFilter(null);
        }
    }

    /** Returns the salt and the iteration count that the server presents. */
    private static String challenge(TestServer server, String user) throws IOException {
        try (WireClient client = new WireClient(server.port)) {
            client.startup(WireClient.VERSION_3_0, "user", user, "").until('R');
            return client.challenge().split(",", 2)[1];
        }
    }

    @Test
    void saltOfUnknownUserBelongsToTheDatabase(@TempDir Path first, @TempDir Path second) throws Exception {
        Set<String> salts = new HashSet<>();
        for (Path directory : List.of(first, second, first, second)) {
            try (TestServer server = new TestServer(directory + ";listen=0")) {
                salts.add(challenge(server, "x".repeat(63)));
                salts.add(challenge(server, "x".repeat(64))); // A real user has one salt for both names.
            }
        }
        assertEquals(2, salts.size());
    }

    @Test
    void unknownUsersHaveTheIterationCountsOfRealOnes() throws Exception {
        try (TestServer server = new TestServer()) {
            server.run("SET scram_iterations = 5000; CREATE USER a PASSWORD 'x'; ALTER USER tarn PASSWORD 'y'");
            DriverManager.getConnection(server.url(""), "a", "x").close();
            assertTrue(challenge(server, "a").endsWith("i=5000"));
            assertTrue(challenge(server, "unknown").endsWith("i=5000"));
            assertState("22023", () -> server.run("SET scram_iterations = 0"));
        }
    }

    /** The port is taken, so the file can exist only if the server has written it first. */
    @Test
    void writesPasswordFileBeforeOpeningPort(@TempDir Path directory) throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            SQLException error = assertThrows(
                    SQLException.class,
                    () -> DriverManager.getConnection("jdbc:tarn:" + directory + ";listen=" + taken.getLocalPort()));
            assertTrue(error.getMessage().contains("could not listen"), error::getMessage);
            assertTrue(Files.exists(directory.resolve("admin.password")));
        }
    }
}
