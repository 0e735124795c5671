package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;
import static org.tarndb.server.WireClient.VERSION_3_0;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.ChildJvm;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Authentication, TLS, and the administration of the server and its connections. */
class SecurityTest {
    private static final int SSL_REQUEST = 80_877_103;

    @TempDir
    Path directory;

    @Test
    void readsPasswordFromNewDirectory() throws Exception {
        Files.writeString(directory.resolve("admin.password"), "chosen\n");
        try (Connection embedded = DriverManager.getConnection("jdbc:tarn:" + directory + ";listen=127.0.0.1:0");
                ResultSet port = embedded.createStatement().executeQuery("SHOW port")) {
            assertTrue(port.next());
            String url = "jdbc:postgresql://127.0.0.1:" + port.getString(1) + "/tarn";
            DriverManager.getConnection(url, "tarn", "chosen").close();
        }
    }

    @Test
    void generatesPrivatePasswordOnce() throws Exception {
        String url = "jdbc:tarn:" + directory + ";listen=127.0.0.1:0";
        Path file = directory.resolve("admin.password");
        try (Connection first = DriverManager.getConnection(url)) {
            assertTrue(first.getWarnings().toString().contains("admin.password"));
        }
        if (!OS.WINDOWS.isCurrentOs()) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
        String password = Files.readString(file).strip();
        DriverManager.getConnection(url).close();
        Files.delete(file);
        try (Connection again = DriverManager.getConnection(url)) {
            DriverManager.getConnection(
                            "jdbc:postgresql://127.0.0.1:" + run(again, "SHOW port") + "/tarn", "tarn", password)
                    .close();
            assertFalse(Files.exists(file));
        }
    }

    /** Prints the warning that names the password file, and exits without closing the database. */
    static final class InMemoryServer {
        public static void main(String[] args) throws SQLException {
            System.out.print(DriverManager.getConnection("jdbc:tarn:mem:exit;listen=0")
                    .getWarnings()
                    .getMessage());
            System.exit(0);
        }
    }

    @Test
    @Tag("slow")
    void exitDeletesTemporaryPasswordFile() throws Exception {
        Process server = ChildJvm.of(InMemoryServer.class.getName()).start();
        String warning = new String(server.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, server.waitFor());
        assertTrue(warning.endsWith(".password"), warning);
        assertFalse(Files.exists(Path.of(warning.replaceFirst(".* is in ", ""))));
    }

    @Test
    void defaultRoleDoesNotLiftConnectionLimit() throws Exception {
        try (TestServer server = new TestServer()) {
            server.run("CREATE ROLE boss SUPERUSER; CREATE USER app PASSWORD 'x' IN ROLE boss");
            server.run("ALTER ROLE app SET role boss; ALTER DATABASE tarn CONNECTION LIMIT 0");
            assertState("53300", () -> DriverManager.getConnection(server.url(""), "app", "x"));
        }
    }

    @Test
    void policiesFollowRevokedRole() throws Exception {
        try (TestServer server = new TestServer()) {
            server.run("CREATE USER app PASSWORD 'x'; CREATE ROLE other; GRANT other TO app");
            server.run("CREATE TABLE t (o) AS VALUES ('app'), ('other'); GRANT ALL ON t TO PUBLIC");
            server.run("ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (o = current_user)");
            server.run("ALTER ROLE app SET role other");
            try (Connection app = DriverManager.getConnection(server.url(""), "app", "x")) {
                run(app, "RESET SESSION AUTHORIZATION");
                assertEquals("other", run(app, "TABLE t"));
                server.run("REVOKE other FROM app");
                assertEquals("app", run(app, "TABLE t"));
                server.run("ALTER ROLE other RENAME TO renamed; GRANT renamed TO app");
                run(app, "DISCARD ALL");
                assertEquals("renamed", run(app, "SELECT current_user"));
            }
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void longStatementLeavesParseQueueWhileWaitingForLock() throws Exception {
        String comment = " -- " + "x".repeat((int) (Runtime.getRuntime().maxMemory() / 1024));
        try (TestServer server = new TestServer();
                Connection migration = server.connect("");
                Connection writer = server.connect("options=-c%20lock_timeout=0")) {
            server.run("CREATE TABLE t (a int)");
            run(migration, "BEGIN; ALTER TABLE t ADD b int");
            FutureTask<String> insert =
                    new FutureTask<>(() -> run(writer, "INSERT INTO t VALUES (1, 2) RETURNING b" + comment));
            new Thread(insert).start();
            while (!insert.isDone()
                    && server.run("SELECT count(*) FROM pg_locks WHERE NOT granted")
                            .equals("0")) {
                Thread.yield();
            }
            run(migration, "COMMIT" + comment);
            assertEquals("2", insert.get());
        }
    }

    @Test
    void clientsInheritAndOverrideOnlineDdl() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;online_ddl=require")) {
            server.run("CREATE TABLE t (a int); CREATE INDEX ON t (a)");
            assertState("0A000", () -> server.run("REINDEX TABLE t"));
            try (Connection client = server.connect("options=-c%20online_ddl=prefer")) {
                run(client, "RESET ALL; REINDEX TABLE t");
            }
        }
    }

    @Test
    void usersInheritAndCannotDisableSlowStatementLog() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;log_min_duration_statement=5min")) {
            server.run("CREATE USER app PASSWORD 'x'; RESET ALL");
            assertEquals("5min", server.run("SHOW log_min_duration_statement"));
            try (Connection app = DriverManager.getConnection(server.url(""), "app", "x")) {
                assertState("42501", () -> run(app, "SET log_min_duration_statement = -1"));
                run(app, "DISCARD ALL");
                assertEquals("5min", run(app, "SHOW log_min_duration_statement"));
            }
        }
    }

    @Test
    void commitSucceedsAfterRoleToRestoreIsDropped() throws Exception {
        try (TestServer server = new TestServer();
                Connection client = server.connect("")) {
            server.run("CREATE USER app; CREATE TABLE t (id int)");
            run(client, "SET ROLE app");
            run(client, "BEGIN; SET LOCAL ROLE NONE; SET LOCAL app.tenant = 'a'; INSERT INTO t VALUES (1)");
            server.run("DROP USER app");
            run(client, "COMMIT");
            assertEquals("1", server.run("SELECT id FROM t"));
            assertEquals("", run(client, "SHOW app.tenant"));
        }
    }

    @Test
    void rejectsBadLogins() throws Exception {
        try (TestServer server = new TestServer();
                WireClient impatient = new WireClient(server.port)) {
            server.run("CREATE USER nopassword; CREATE ROLE nologin PASSWORD 'x'");
            for (String user : List.of("tarn", "unknown", "nopassword")) {
                assertState("28P01", () -> DriverManager.getConnection(server.url(""), user, "x"));
            }
            assertState("28000", () -> DriverManager.getConnection(server.url(""), "nologin", "x"));
            assertState(
                    "3D000",
                    () -> DriverManager.getConnection(
                            server.url("").replace("/tarn", "/other"), "tarn", TestServer.PASSWORD));
            assertState("42704", () -> server.connect("options=--allowed_locations=*"));
            assertEquals(salt(server, "unknown"), salt(server, "unknown"));
            assertNotEquals(salt(server, "unknown"), salt(server, "other"));
            assertEquals('N', impatient.startup(SSL_REQUEST + 1).readByte());
            assertEquals('N', impatient.startup(SSL_REQUEST).readByte());
            impatient.startup(VERSION_3_0, "user", "tarn", "").until('R');
            assertEquals("E(FATAL 08P01) closed", impatient.query("SELECT 1"));
        }
    }

    private static String salt(TestServer server, String user) throws IOException {
        try (WireClient client = new WireClient(server.port)) {
            client.startup(VERSION_3_0, "user", user, "").until('R');
            return client.challenge().split(",", -1)[1];
        }
    }

    @Test
    void normalizesPasswordsWherePossible() throws Exception {
        try (TestServer server = new TestServer()) {
            server.run("CREATE USER a PASSWORD 'Ⅸ'; CREATE USER b PASSWORD 'Ⅸ\007'");
            DriverManager.getConnection(server.url(""), "a", "IX").close();
            DriverManager.getConnection(server.url(""), "b", "Ⅸ\007").close();
            assertState("28P01", () -> DriverManager.getConnection(server.url(""), "b", "IX\007"));
        }
    }

    @Test
    void servesTlsWithChannelBinding() throws Exception {
        createCertificate();
        Path certificate = directory.resolve("CERTIFICATE");
        try (TestServer server = new TestServer("mem:;listen=0;tls_certificate=" + certificate + ";tls_key="
                        + directory.resolve("PRIVATE KEY"));
                Connection connection =
                        server.connect("sslmode=verify-full&channelBinding=require&sslrootcert=" + certificate);
                WireClient attacker = new WireClient(server.port)) {
            assertEquals(
                    "TLS",
                    TestServer.run(
                            connection,
                            "SELECT left(version, 3) FROM pg_stat_ssl WHERE ssl AND pid = pg_backend_pid()"));
            assertEquals("f", run(connection, "SELECT encrypted FROM pg_stat_gssapi WHERE pid = pg_backend_pid()"));
            run(connection, "SELECT pg_sleep(0.4)");
            assertEquals("on", run(connection, "SHOW ssl"));
            assertEquals(
                    "E(FATAL 08P01) closed",
                    attacker.startup(SSL_REQUEST)
                            .startup(VERSION_3_0, "user", "tarn", "")
                            .until('Z'));
            server.run("SELECT pg_terminate_backend(pid) FROM pg_stat_activity");
            server.await("", "SELECT pid FROM pg_stat_activity");
            assertState("57P01", () -> run(connection, "SELECT 1"));
        }
    }

    @Test
    void rejectsWeakCiphersAndRenegotiation() throws Exception {
        createCertificate();
        KeyStore trusted = KeyStore.getInstance(directory.resolve("store").toFile(), "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(null, trust.getTrustManagers(), null);
        try (TestServer server = new TestServer("mem:;listen=0;tls_certificate=" + directory.resolve("CERTIFICATE")
                        + ";tls_key=" + directory.resolve("PRIVATE KEY"));
                SSLSocket weak = requestTls(context, server.port, "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA");
                SSLSocket strong = requestTls(context, server.port, "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")) {
            assertThrows(IOException.class, weak::startHandshake);
            strong.startHandshake();
            strong.startHandshake(); // The client does not wait for a renegotiation.
            assertThrows(SSLException.class, () -> strong.getInputStream().read());
        }
    }

    private static SSLSocket requestTls(SSLContext context, int port, String cipher) throws IOException {
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
        plain.setSoTimeout(30_000);
        plain.getOutputStream()
                .write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
        assertEquals('S', plain.getInputStream().read());
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, null, port, true);
        socket.setEnabledCipherSuites(new String[] {cipher});
        return socket;
    }

    @Test
    void keepsPasswordOfBuiltInAdministrator() throws Exception {
        try (TestServer server = new TestServer()) {
            assertState("0A000", () -> server.run("ALTER USER tarn PASSWORD NULL"));
            server.run("ALTER USER tarn NOLOGIN");
            assertState("28000", () -> server.connect(""));
        }
    }

    /** The salt of an unknown user is uniformly random, so a constant bit would reveal that a user exists. */
    @Test
    void saltsHaveNoConstantBits() throws Exception {
        try (TestServer server = new TestServer()) {
            BitSet zeros = new BitSet();
            BitSet ones = new BitSet();
            for (int i = 0; i < 40; i++) {
                server.run("CREATE USER u" + i + " PASSWORD 'x'");
                String verifier = server.run("SELECT rolpassword FROM pg_authid WHERE rolname = 'u" + i + "'");
                BitSet salt = BitSet.valueOf(Base64.getDecoder().decode(verifier.split("[$:]", -1)[2]));
                ones.or(salt);
                salt.flip(0, 128);
                zeros.or(salt);
            }
            assertEquals(256, ones.cardinality() + zeros.cardinality());
        }
    }

    private void createCertificate() throws Exception {
        Path file = directory.resolve("store");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", file.toString()));
        command.addAll(List.of("-genkeypair -keyalg EC -alias a -storepass secret -dname CN=test -ext san=ip:127.0.0.1"
                .split(" ", -1)));
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        writePem("CERTIFICATE", store.getCertificate("a").getEncoded());
        writePem("PRIVATE KEY", store.getKey("a", "secret".toCharArray()).getEncoded());
    }

    private void writePem(String label, byte[] content) throws IOException {
        Files.writeString(
                directory.resolve(label),
                "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                        + label + "-----\n");
    }

    @Test
    void rejectsPlaintextWhereTlsIsRequired() throws Exception {
        Server.Host host = new Server.Host() {
            @Override
            public Session openSession() {
                return SessionFactory.load().open(ConnectionSettings.of("mem:"));
            }

            @Override
            public RemoteSession openRemoteSession(
                    String user,
                    String database,
                    InetSocketAddress client,
                    InetSocketAddress server,
                    Consumer<TarnException> onTerminate) {
                throw new AssertionError();
            }
        };
        ServerSettings settings = new ServerSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, null, true, 1, Long.MAX_VALUE, null);
        try (Server server = new ServerProvider().start(settings, host);
                WireClient client = new WireClient(server.address().getPort())) {
            assertEquals(
                    "E(FATAL 28000) closed",
                    client.startup(VERSION_3_0, "user", "tarn", "").until('R'));
        }
    }

    @Test
    void invalidSettingsLeaveDatabaseClosed() throws Exception {
        try (TestServer occupied = new TestServer()) {
            for (String listen : List.of(
                    "0.0.0.0:0",
                    "x",
                    "70000",
                    "0;max_connections=0",
                    "0;tls_certificate=missing",
                    "" + occupied.port)) {
                assertState("08001", () -> new TestServer(directory + ";keep_open=true;listen=" + listen));
            }
        }
        new TestServer(directory + ";listen=0").close();
    }

    @Test
    void onlyAdministratorsSeeAndSignalOtherUsers() throws Exception {
        try (TestServer server = new TestServer();
                WireClient victim = server.logIn();
                Connection admin = server.connect("")) {
            victim.query("CREATE TABLE t (n int); CREATE USER ann PASSWORD 'hidden'");
            String target = " FROM pg_stat_activity WHERE pid = " + victim.processId();
            assertFalse(run(admin, "SELECT query" + target).contains("hidden"));
            assertState("42501", () -> DriverManager.getConnection(server.url("options=--role=tarn"), "ann", "hidden"));
            try (Connection ann = DriverManager.getConnection(server.url(""), "ann", "hidden")) {
                run(ann, "DISCARD ALL");
                assertEquals(
                        "tarn,<insufficient privilege>,null", run(ann, "SELECT usename, query, client_addr" + target));
                for (String sql : List.of(
                        "SELECT pg_cancel_backend(pid)" + target,
                        "SELECT pg_terminate_backend(pid)" + target,
                        "SHUTDOWN",
                        "PREPARE p AS TABLE t; EXECUTE p",
                        "DECLARE c CURSOR WITH HOLD FOR TABLE t",
                        "COPY t FROM STDIN")) {
                    assertState("42501", () -> run(ann, sql));
                }
            }
            assertState("42501", () -> run(admin, "BACKUP TO '" + directory + "'"));
            victim.send('Q', "BEGIN; SELECT pg_sleep(600)").flush();
            server.await("active,SELECT pg_sleep(600)", "SELECT state, query" + target);
            assertEquals("t", run(admin, "SELECT pg_cancel_backend(pid)" + target));
            assertTrue(victim.until('Z').endsWith("E(57014) Z(E)"));
            assertEquals(
                    "idle in transaction (aborted),t", run(admin, "SELECT state, pg_terminate_backend(pid)" + target));
            assertEquals("E(FATAL 57P01) closed", victim.until('Z'));
        }
    }

    @ParameterizedTest
    @CsvSource({"cancel, E(57014) Z(I), 0", "terminate, E(FATAL 57P01) closed, 1"})
    void signalAbortsConcurrentRefresh(String signal, String response, int killed) throws Exception {
        try (TestServer server = new TestServer();
                WireClient victim = server.logIn()) {
            server.run("CREATE TABLE t AS SELECT 0 x; CREATE MATERIALIZED VIEW m AS SELECT x FROM t, pg_sleep(x);"
                    + " CREATE UNIQUE INDEX ON m (x); INSERT INTO t VALUES (600)");
            victim.send('Q', "REFRESH MATERIALIZED VIEW CONCURRENTLY m").flush();
            String phase = "SELECT phase FROM information_schema.tarn_jobs WHERE name = 'm'";
            server.await("SCANNING", phase);
            server.run("SELECT pg_" + signal + "_backend(" + victim.processId() + ")");
            assertEquals(response, victim.until('Z'));
            server.await("CANCELED", phase);
            server.await(
                    "1,1," + killed + ",0,0,t",
                    "SELECT sessions, least(xact_rollback, 1), sessions_killed, sessions_abandoned, sessions_fatal,"
                            + " (active_time > 0 AND session_time >= active_time)::text::\"char\""
                            + " FROM pg_stat_database WHERE datname = current_database()");
        }
    }

    @Test
    void predefinedRolesAllowSignalsAndCheckpoints() throws Exception {
        try (TestServer server = new TestServer();
                WireClient admin = server.logIn()) {
            server.run("CREATE USER ann PASSWORD 'a'; CREATE USER bob PASSWORD 'b'");
            try (Connection ann = DriverManager.getConnection(server.url(""), "ann", "a");
                    Connection bob = DriverManager.getConnection(server.url(""), "bob", "b")) {
                String terminate = "SELECT pg_terminate_backend(" + run(bob, "SELECT pg_backend_pid()") + ")";
                assertState("42501", () -> run(ann, terminate));
                assertState("42501", () -> run(ann, "CHECKPOINT"));
                server.run("GRANT pg_signal_backend, pg_checkpoint TO ann");
                run(ann, "CHECKPOINT");
                assertState("42501", () -> run(ann, "SELECT pg_cancel_backend(" + admin.processId() + ")"));
                assertEquals("t", run(ann, terminate));
                server.await("", "SELECT pid FROM pg_stat_activity WHERE usename = 'bob'");
                server.run("REVOKE pg_checkpoint FROM ann");
                assertState("42501", () -> run(ann, "CHECKPOINT"));
            }
        }
    }

    @Test
    void reusedUserNameGivesNoAccess() throws Exception {
        try (TestServer server = new TestServer();
                WireClient slow = new WireClient(server.port)) {
            server.run("CREATE USER ann PASSWORD 'old'");
            try (Connection former = DriverManager.getConnection(server.url(""), "ann", "old")) {
                slow.startup(VERSION_3_0, "user", "ann", "").until('R');
                server.run("ALTER USER ann RENAME TO former; CREATE USER ann SUPERUSER PASSWORD 'new'");
                assertEquals("E(FATAL 28P01) closed", slow.prove("old"));
                try (Connection ann = DriverManager.getConnection(server.url(""), "ann", "new")) {
                    String target = " FROM pg_stat_activity WHERE pid = " + run(ann, "SELECT pg_backend_pid()");
                    assertEquals("<insufficient privilege>", run(former, "SELECT query" + target));
                    assertState("42501", () -> run(former, "SELECT pg_terminate_backend(pid)" + target));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ALTER TABLE s.t OWNER TO tarn, DROP TABLE s.t, E(42501)",
        "ALTER TABLE s.t OWNER TO tarn, ALTER TABLE s.t ADD m int, E(42501)",
        "ALTER TABLE s.t OWNER TO tarn, DROP OWNED BY ann, C(DROP OWNED)",
        "DROP TABLE s.t; CREATE TABLE s.t (n int); CREATE INDEX i ON s.t (n), DROP INDEX s.i, E(42501)",
        "DROP SCHEMA s CASCADE; CREATE SCHEMA s; CREATE TABLE s.t (n int), CREATE SEQUENCE s.q, E(42501)",
        "ALTER TABLE s.t ADD k int, ALTER TABLE s.t ADD m int, C(ALTER TABLE)",
        "SET ROLE ann; DROP TABLE s.t; CREATE TABLE s.t (n int), ALTER TABLE s.t ADD m int, C(ALTER TABLE)"
    })
    void ddlIsAuthorizedAfterLockWait(String change, String ddl, String expected) throws Exception {
        try (TestServer server = new TestServer();
                WireClient admin = server.logIn();
                WireClient ann = server.logIn()) {
            server.run("CREATE USER ann; CREATE SCHEMA s; GRANT ALL ON SCHEMA s TO ann");
            ann.query("SET ROLE ann; CREATE TABLE s.t (n int); CREATE INDEX i ON s.t (n)");
            admin.query("BEGIN; " + change);
            ann.send('Q', ddl).flush();
            server.await("Lock", "SELECT wait_event_type FROM pg_stat_activity WHERE pid = " + ann.processId());
            server.await(
                    Integer.toString(admin.processId()),
                    "SELECT DISTINCT held.pid FROM pg_locks held JOIN pg_locks awaited USING (locktype)"
                            + " WHERE NOT awaited.granted AND held.pid = ANY (pg_blocking_pids(awaited.pid))");
            admin.query("COMMIT");
            assertEquals(expected + " Z(I)", ann.until('Z'));
            assertEquals("", server.run("TABLE s.t"));
        }
    }

    @Test
    void shutdownEndsConnectionsAndThreads() throws Exception {
        try (TestServer server = new TestServer(directory + ";listen=" + ExternalPrograms.freePort());
                WireClient writer = server.logIn();
                WireClient admin = server.logIn()) {
            writer.query("BEGIN; CREATE TABLE t AS SELECT 1 n; COMMIT; BEGIN; DELETE FROM t");
            assertEquals("C(SHUTDOWN) Z(I)", admin.query("SHUTDOWN"));
            assertEquals("E(FATAL 57P01) closed", writer.until('Z'));
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().startsWith("tarn server " + server.port)) {
                    thread.join(60_000);
                    assertFalse(thread.isAlive(), thread.getName());
                }
            }
            try (TestServer again = new TestServer(directory + ";listen=" + server.port)) {
                assertEquals("1", again.run("TABLE t"));
            }
        }
    }
}
