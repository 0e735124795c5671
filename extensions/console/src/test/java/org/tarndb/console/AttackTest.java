package org.tarndb.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.jdbc.TarnDataSource;

/** Attacks on the server. Each differs in one respect from a request that succeeds. See also {@link BrowserTest}. */
class AttackTest extends ConsoleFixture {
    /** Sends a deletion with other lines in place of a header, and checks that it is rejected. */
    private void assertRejected(int status, String session, String header, String... lines) throws Exception {
        List<String> headers = headers(session);
        headers.removeIf(line -> line.startsWith(header));
        headers.addAll(List.of(lines));
        for (String action : List.of(
                "open", "run", "fetch", "cancel", "ping", "close", "split", "plan", "migrate", "progress", "applied")) {
            Response response = send("POST /api/" + action, headers, "DELETE FROM t");
            assertEquals(status, response.status(), headers::toString);
        }
        assertEquals("1", sql("SELECT count(*) FROM t"));
    }

    @Test
    void requiresTokenInItsHeader() throws Exception {
        String earlier = token();
        restart("", false);
        assertTrue(token().length() >= 43, "256 bits");
        String session = open();
        assertRejected(401, session, "Authorization");
        for (String guess : List.of("", "null", earlier, token().substring(0, 42), token() + "A")) {
            assertRejected(401, session, "Authorization", "Authorization: Bearer " + guess);
        }
        assertRejected(401, session, "Authorization", "Cookie: token=" + token());
        assertEquals(1, run(session, "DELETE FROM t").get("count").asInt());
    }

    @Test
    void rejectsOtherOriginsEvenWithToken() throws Exception {
        String session = open();
        String own = "http://" + console.address().getAuthority();
        assertRejected(403, session, "Origin");
        for (String origin :
                List.of("null", "http://evil.test", "http://127.0.0.1", "http://127.0.0.1:1", own + ".evil.test")) {
            assertRejected(403, session, "Origin", "Origin: " + origin);
        }
        assertRejected(403, session, "Origin", "Origin: " + own, "Origin: http://evil.test");
        for (String method : List.of("GET", "HEAD", "OPTIONS", "PUT")) {
            Response response = send(method + " /api/run", headers(session), "DELETE FROM t");
            assertEquals(404, response.status());
            assertFalse(response.headers().toLowerCase(Locale.ROOT).contains("access-control"));
        }
    }

    @Test
    void rejectsRebindingButAllowsTunnel() throws Exception {
        int port = console.address().getPort();
        for (String host : List.of(
                "evil.test:" + port,
                "127.0.0.1.evil.test",
                "localhost.evil.test",
                "evil.localhost",
                "localhost@evil.test",
                "")) {
            List<String> headers =
                    List.of("Host: " + host, "Origin: http://" + host, "Authorization: Bearer " + token());
            assertEquals(403, send("POST /api/open", headers, "").status(), host);
            assertEquals(403, send("GET /", headers, "").status(), host);
        }
        assertRejected(403, open(), "Host");
        assertRejected(403, open(), "Host", "Host: 127.0.0.1:" + port, "Host: evil.test");
        List<String> tunnel =
                List.of("Host: localhost:9", "Origin: http://localhost:9", "Authorization: Bearer " + token());
        assertEquals(200, send("POST /api/open", tunnel, "").status());
    }

    @Test
    void listensOnOneLoopbackAddress() throws IOException {
        // On Linux, a wildcard listener would accept this address too.
        InetSocketAddress other =
                new InetSocketAddress("127.0.0.2", console.address().getPort());
        try (Socket socket = new Socket()) {
            assertThrows(IOException.class, () -> socket.connect(other, 2_000));
        }
    }

    @Test
    void servesOnlyItsOwnFilesAndAlwaysWithPolicy() throws IOException {
        for (String path : List.of(
                "/",
                "/query.js",
                "/codemirror/lib/codemirror.js",
                "/uplot/dist/uPlot.min.css",
                "/Asset.class",
                "/../console/Asset.class",
                "/codemirror/%2e%2e/package.json",
                "/codemirror/LICENSE",
                "/etc/passwd")) {
            Response response = send("GET " + path, headers("").subList(0, 1), "");
            assertEquals(path.matches("/|.*\\.(js|css)") ? 200 : 404, response.status(), path);
            assertFalse(response.body().contains(token()));
            for (String rule :
                    List.of("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'", "nosniff")) {
                assertTrue(response.headers().contains(rule), rule);
            }
            assertFalse(response.headers().contains("unsafe"));
        }
    }

    @Test
    void requestCannotChooseDatabaseOrDriver(@TempDir Path directory) throws Exception {
        Path other = directory.resolve("other");
        String parameters = "url=jdbc:tarn:" + other.toUri().getRawPath() + "&driver=javax.naming.InitialContext";
        String session = call("open?" + parameters, "jdbc:tarn:" + other, parameters)
                .get("session")
                .asText();
        assertEquals("1", run(session, "TABLE t").at("/rows/0/0").asText());
        assertFalse(Files.exists(other));
        assertEquals("08003", state(run("jdbc:tarn:" + other, "SELECT 1")));
    }

    @Test
    void hasOnlyPrivilegesOfItsConnection(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("t.csv");
        assertEquals("42501", state(run(open(), "COPY t TO '" + file + "'")));
        assertFalse(Files.exists(file));
        restart(";read_only=true", false);
        assertEquals("25006", state(run(open(), "DELETE FROM t")));
        restart(";allowed_locations=" + directory, false);
        assertEquals("", state(run(open(), "COPY t TO '" + file + "'")));
    }

    @Test
    void sqlCannotLeaveReadOnlyMode(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("in.csv"), "2\n");
        sql("""
                CREATE SEQUENCE s;
                CREATE FUNCTION f() RETURNS int LANGUAGE sql SECURITY DEFINER AS 'DELETE FROM t RETURNING id';
                CREATE PROCEDURE p() LANGUAGE plpgsql AS 'BEGIN COMMIT; DELETE FROM t; END'""");
        restart(";allowed_locations=*", true);
        for (String escape : List.of(
                "SET default_transaction_read_only = off",
                "SET SESSION CHARACTERISTICS AS TRANSACTION READ WRITE",
                "SELECT set_config('default_transaction_read_only', 'off', false)",
                "BEGIN READ WRITE",
                "BEGIN; SET TRANSACTION READ WRITE",
                "BEGIN; SET transaction_read_only = off",
                "BEGIN; RESET transaction_read_only",
                "BEGIN; SET LOCAL transaction_read_only TO DEFAULT",
                "BEGIN; COMMIT AND CHAIN",
                "COMMIT",
                "RESET ALL",
                "RESET default_transaction_read_only",
                "DISCARD ALL",
                "SET autocommit = off",
                "SET SESSION AUTHORIZATION DEFAULT")) {
            String session = open();
            var first = run(session, escape);
            boolean aborts = escape.startsWith("BEGIN; ") && !state(first).isEmpty();
            assertEquals(aborts ? "25P02" : "25006", state(run(session, "DELETE FROM t")), escape);
            call("close", session, "");
        }
        String session = open();
        for (String write : List.of(
                "COMMIT; DELETE FROM t",
                "DO 'BEGIN COMMIT; SET TRANSACTION READ WRITE; DELETE FROM t; END'",
                "DO 'BEGIN EXECUTE ''DELETE FROM t''; END'",
                "CALL p()",
                "SELECT f()",
                "SELECT nextval('s')",
                "WITH d AS (DELETE FROM t RETURNING id) SELECT * FROM d",
                "EXPLAIN ANALYZE DELETE FROM t",
                "DELETE FROM t ONLINE",
                "SELECT * INTO u FROM t",
                "TRUNCATE t",
                "REINDEX TABLE t",
                "CREATE INDEX ON t (id) ONLINE NOWAIT",
                "CREATE USER mallory PASSWORD 'x'",
                "CREATE DATABASE other",
                "ALTER ROLE tarn SET default_transaction_read_only = off",
                "SET DATABASE retention '1 day'",
                "COPY t FROM '" + file + "'",
                "COPY t TO '" + directory.resolve("out.csv") + "'",
                "BACKUP TO '" + directory.resolve("backup") + "'",
                "SELECT tarn_cluster_add('mallory', '127.0.0.1:1')",
                "SHUTDOWN")) {
            assertEquals("25006", state(run(session, write)), write);
        }
        assertNotEquals("", state(run(session, "COPY t TO PROGRAM 'true'")));
        assertEquals("[[\"1\"]]", run(session, "TABLE t").get("rows").toString());
        assertEquals(List.of("in.csv"), List.of(directory.toFile().list()));
    }

    @Test
    void rejectsDriverWhoseReadOnlyModeIsUnknown() {
        Connection foreign = proxy(Connection.class, false);
        assertThrows(SQLFeatureNotSupportedException.class, () -> TarnConsole.start(proxy(DataSource.class, foreign)));
    }

    private static <T> T proxy(Class<T> type, Object result) {
        return type.cast(Proxy.newProxyInstance(
                AttackTest.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> result));
    }

    @Test
    void neverShowsConnectionProperties() throws IOException, SQLException {
        TarnDataSource dataSource = new TarnDataSource(url + ";password=hunter2");
        console.close();
        console = TarnConsole.start(dataSource);
        String session = open();
        for (String query : List.of("SHOW ALL", "TABLE information_schema.tarn_database", "TABLE pg_database")) {
            assertFalse(run(session, query).get("rows").toString().contains("hunter2"), query);
        }
        dataSource.setUrl(url + ";isolation=hunter2");
        assertEquals(
                "could not connect to the database",
                call("open", "", "").at("/error/message").asText());
    }

    @Test
    void incompleteRequestsCannotOccupyAllThreads() throws IOException {
        String session = open();
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 5 * RequestHandler.MAX_UNAUTHORIZED; i++) {
                stalled.add(new Socket("127.0.0.1", console.address().getPort()));
                String start = i % 2 == 0 ? "G" : "POST /api/run HTTP/1.1\r\nContent-Length: 9\r\n\r\n";
                stalled.get(i).getOutputStream().write(start.getBytes(UTF_8));
            }
            // A request can be displaced only while the server is still taking up the stalled ones.
            for (int attempt = 0; ; attempt++) {
                try {
                    assertEquals("1", run(session, "TABLE t").at("/rows/0/0").asText());
                    return;
                } catch (IOException e) {
                    assertTrue(attempt < stalled.size(), e::toString);
                }
            }
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void truncatedRequestsDoNotLeakConnections() throws Exception {
        long before = countConnections();
        for (int i = 0; i < 100; i++) {
            try (Socket socket = new Socket("127.0.0.1", console.address().getPort())) {
                String request = (i % 2 == 0 ? "POST" : "HEAD") + " /api/run HTTP/1.1\r\nContent-Length: 9\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(UTF_8));
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            }
        }
        assertTrue(countConnections() < before + 20);
    }

    /** Counts the reachable connection objects of the JDK's HTTP server. */
    private static long countConnections() throws JMException {
        Object histogram = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {null},
                        new String[] {String[].class.getName()});
        Matcher line = Pattern.compile("(\\d+) +\\d+ +sun.net.httpserver.HttpConnection ")
                .matcher(histogram.toString());
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    @Test
    void limitsSessionsAndRequestSize() throws IOException {
        String session = "";
        for (int i = 0; i < Sessions.LIMIT; i++) {
            session = open();
        }
        assertEquals("53300", state(call("open", "", "")));
        String tooLong = " ".repeat(RequestHandler.MAX_BODY_BYTES + 1);
        assertEquals(413, send("POST /api/run", headers(session), tooLong).status());
        call("close", session, "");
        call("close", session, "");
        open();
        assertEquals("53300", state(call("open", "", "")));
    }
}
