package org.tarndb.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.WireClient.NONE;
import static org.tarndb.server.WireClient.ONE;
import static org.tarndb.server.WireClient.VERSION_3_0;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.Sweep;

/** Clients that misbehave or disappear must not affect other connections. */
class BadInputTest {
    private static final String CONNECTIONS = "SELECT count(*) FROM pg_stat_activity";

    @Test
    void closesMalformedConnections() throws Exception {
        try (TestServer server = new TestServer()) {
            for (byte[] bytes : List.of(
                    WireClient.encode("GET / HTTP/1.1"),
                    WireClient.encode(-1),
                    WireClient.encode(9, VERSION_3_0, 'x'))) {
                try (WireClient client = new WireClient(server.port)) {
                    assertEquals(
                            "E(FATAL 08P01) closed", client.raw((Object) bytes).until('Z'));
                }
            }
            for (byte[] bytes : List.of(
                    WireClient.encode('?', 4),
                    WireClient.encode('Q', 3),
                    WireClient.encode('Q', Integer.MAX_VALUE),
                    WireClient.encode('S', 20_000),
                    WireClient.encode('Q', 5, 'x'))) {
                try (WireClient client = server.logIn()) {
                    assertEquals(
                            "E(FATAL 08P01) closed", client.raw((Object) bytes).until('Z'));
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void survivesFuzzing() throws Exception {
        try (TestServer server = new TestServer();
                WireClient bystander = server.logIn()) {
            server.run("CREATE TABLE t (n int)");
            for (int seed = 0; seed < Sweep.count(100, 400); seed++) {
                boolean authenticated = seed % 2 == 0;
                try (WireClient client = authenticated ? server.logIn() : new WireClient(server.port)) {
                    byte[] bytes = (authenticated ? queries(client) : login(client)).takePending();
                    SplittableRandom random = new SplittableRandom(seed);
                    for (int i = random.nextInt(3); i >= 0; i--) {
                        bytes[random.nextInt(bytes.length)] =
                                (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 3));
                    }
                    String replies = sendAndClose(client, bytes);
                    assertFalse(
                            replies.contains("XX000") || (!authenticated && replies.contains("Z(I)")),
                            "seed " + seed + ": " + replies);
                }
            }
            server.await("1", CONNECTIONS);
            assertEquals("C(DROP TABLE) Z(I)", bystander.query("DROP TABLE t"));
        }
    }

    private static String sendAndClose(WireClient client, byte[] bytes) throws IOException {
        client.raw((Object) bytes).flush();
        client.socket.shutdownOutput();
        return client.until('?');
    }

    private static WireClient login(WireClient client) {
        return client.startup(VERSION_3_0, "user", "tarn", "options", "-c a.b=c", "")
                .send('p', "SCRAM-SHA-256", 9, "n,,n=,r=x".getBytes(UTF_8))
                .send('p', (Object) ("c=biws,r=x,p=" + "A".repeat(43) + "=").getBytes(UTF_8));
    }

    private static WireClient queries(WireClient client) {
        byte[] numerics = WireClient.encode(1, 0, 1700, 1, 1, 10, ONE, NONE, NONE, NONE, ONE);
        return client.send('Q', "BEGIN")
                .send('P', "s", "SELECT $1, $2", (short) 2, 1231, 1184)
                .send('D', 'S', "s")
                .send('B', "p", "s", ONE, ONE, (short) 2, numerics.length, numerics, 8, 0, 0, ONE, ONE)
                .execute("p", 1)
                .send('C', 'P', "p")
                .send('S')
                .send('Q', "COPY t FROM STDIN")
                .copyData("1\n")
                .send('c');
    }

    @Test
    void closesStalledConnectionsButNotIdleOnes() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;client_timeout=500ms");
                WireClient idle = logInWithinTimeout(server);
                WireClient stalled = logInWithinTimeout(server);
                WireClient silent = new WireClient(server.port)) {
            assertEquals("E(FATAL 08P01) closed", stalled.raw('Q', 1000, "SEL").until('Z'));
            assertEquals("E(FATAL 57014) closed", silent.until('Z'));
            assertEquals("I Z(I)", idle.query(""));
        }
    }

    /** The timeout also covers logins, so this repeats a login that a slow machine did not finish in time. */
    private static WireClient logInWithinTimeout(TestServer server) throws IOException {
        while (true) {
            long start = System.nanoTime();
            try {
                return server.logIn();
            } catch (IOException | AssertionError | RuntimeException e) {
                if (System.nanoTime() - start < 500_000_000) {
                    throw e;
                }
            }
        }
    }

    @Test
    void limitsConnections() throws Exception {
        List<WireClient> silent = new ArrayList<>();
        try (TestServer server = new TestServer("mem:;listen=0;max_connections=1")) {
            while (silent.size() < 80) {
                silent.add(new WireClient(server.port));
            }
            assertEquals("E(FATAL 53300) closed", silent.get(0).until('Z'));
            try (WireClient first = server.logIn()) {
                assertState("53300", () -> server.connect(""));
                assertEquals("closed", first.send('X').until('Z'));
            }
            server.logIn().close();
        } finally {
            for (WireClient client : silent) {
                client.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1",
                "SELECT pg_sleep(600)",
                "INSERT INTO t VALUES (0)",
                "COPY t FROM STDIN",
                "SELECT * FROM generate_series(1, 100000000000)"
            })
    void rollsBackWhenClientDisappears(String sql) throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;lock_timeout=10min");
                WireClient blocker = server.logIn()) {
            server.run("CREATE TABLE t (id int PRIMARY KEY)");
            blocker.query("BEGIN; INSERT INTO t VALUES (0)");
            try (WireClient client = server.logIn()) {
                client.query("BEGIN; INSERT INTO t VALUES (1); SELECT pg_advisory_lock(1)");
                client.send('Q', sql).flush();
                server.await(sql, "SELECT query FROM pg_stat_activity WHERE pid = " + client.processId());
                server.await(sql.startsWith("INSERT") ? "1" : "0", CONNECTIONS + " WHERE wait_event_type = 'Lock'");
                client.send('H').flush();
            }
            server.await("1", CONNECTIONS);
            server.run("INSERT INTO t VALUES (1); SELECT pg_advisory_lock(1)");
        }
    }

    @Test
    void keepsMessagesThatArriveDuringLongStatement() throws Exception {
        try (TestServer server = new TestServer();
                WireClient client = server.logIn()) {
            client.send('Q', "SELECT pg_sleep(0.6)").flush();
            server.await("1", CONNECTIONS + " WHERE query <> ''");
            client.run("SELECT length($1)", "x".repeat(50_000)).send('S').until('Z');
            assertEquals("1 2 D(50000) C(SELECT 1) Z(I)", client.until('Z'));
        }
    }

    @Test
    void terminatesClientThatDoesNotRead() throws Exception {
        try (TestServer server = new TestServer();
                WireClient client = server.logIn()) {
            client.send('Q', "SELECT repeat('x', 12000000)").until('T');
            server.run("SELECT pg_terminate_backend(" + client.processId() + ")");
            server.await("0", CONNECTIONS);
        }
    }

    @Test
    void keepsCancelRequestBetweenPlanningAndExecution() throws Exception {
        try (TestServer server = new TestServer();
                WireClient client = server.logIn()) {
            String cancel = "SELECT pg_cancel_backend(" + client.processId() + ")";
            client.parse("", "SELECT 1").send('H').until('1');
            server.run(cancel);
            assertEquals("2 E(57014) Z(I)", client.bind("", "").execute("", 0).sync());
            server.run(cancel);
            assertEquals(
                    "2 D(1) C(SELECT 1) Z(I)",
                    client.bind("", "").execute("", 0).sync(),
                    "an idle session ignores the request");
        }
    }

    @Test
    void limitsPortalMemory() throws Exception {
        try (TestServer server = new TestServer();
                WireClient client = server.logIn()) {
            client.parse("s", "SELECT 1 --" + "x".repeat(200_000));
            for (int i = 0; i < 2000; i++) {
                client.bind("p" + i, "s");
            }
            assertTrue(client.sync().endsWith("2 E(54000) Z(I)"));
            assertEquals("2 Z(I)", client.bind("p0", "s").sync());
        }
    }
}
