package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on large messages from clients. */
class LargeMessageTest {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final String WAITING = "SELECT count(*) FROM pg_stat_activity WHERE query = '<waiting for memory>'";
    private static final String ONE_ROW = "1 2 D(t) C(SELECT 1) Z(I)";

    /** The server cannot process two values of this size at once. */
    private final String value = "x".repeat((int) (HEAP_BYTES / 128));

    @ParameterizedTest
    @ValueSource(chars = {'Q', 'P', 'B'})
    void skipsOversizedMessage(char type) throws Exception {
        try (TestServer server = new TestServer();
                WireClient client = server.logIn()) {
            byte[] chunk = new byte[1 << 20];
            long chunks = HEAP_BYTES / 16 / chunk.length + 1;
            client.raw(type, (int) (chunks * chunk.length + 4)).flush();
            for (int i = 0; i < chunks; i++) {
                client.socket.getOutputStream().write(chunk);
            }
            assertEquals(
                    "E(54000) Z(I)",
                    type == 'Q' ? client.until('Z') : client.execute("", 0).sync());
            assertTrue(client.error.get('D').contains("the limit is " + HEAP_BYTES / 16), client.error.toString());
            assertEquals(ONE_ROW, client.run("SELECT true").sync());
        }
    }

    @Test
    void queuesLargeRequestsButNotSmallOnes() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;lock_timeout=10min");
                WireClient first = server.logIn();
                WireClient second = server.logIn();
                WireClient small = server.logIn()) {
            startBlockedRequest(server, first);
            CompletableFuture<String> reply = startRequest(second);
            server.await("1", WAITING);
            assertEquals(
                    ONE_ROW, small.run("SELECT $1 <> ''", "x".repeat(20_000)).sync());
            server.run("SELECT pg_advisory_unlock(1)");
            assertEquals(ONE_ROW, first.until('Z'));
            assertEquals(ONE_ROW, reply.get());
        }
    }

    @Test
    void waitingTransactionDoesNotDeadlockWithRequestThatNeedsItsRow() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;lock_timeout=10min");
                WireClient first = server.logIn();
                WireClient second = server.logIn()) {
            server.run("CREATE TABLE t AS SELECT 1 AS n");
            second.query("BEGIN; UPDATE t SET n = 2");
            first.run("SELECT $1 <> '' FROM t FOR UPDATE", value).send('S').flush();
            server.await("1", "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
            assertEquals("1 2 D(t) C(SELECT 1) Z(T)", startRequest(second).get());
            second.query("COMMIT");
            assertEquals(ONE_ROW, first.until('Z'));
        }
    }

    @Test
    void endsWaitOnTimeoutCancellationAndTermination() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;lock_timeout=10min");
                WireClient first = server.logIn();
                WireClient second = server.logIn();
                WireClient timed = server.logIn()) {
            startBlockedRequest(server, first);
            CompletableFuture<String> reply = startRequest(second);
            server.await("1", WAITING);
            server.run("SELECT pg_cancel_backend(" + second.processId() + ")");
            assertEquals("1 E(57014) Z(I)", reply.get());
            assertEquals(ONE_ROW, second.run("SELECT true").sync());

            reply = startRequest(second);
            server.await("1", WAITING);
            server.run("SELECT pg_terminate_backend(" + second.processId() + ")");
            server.await("0", WAITING);
            reply.handle((replies, writeFailure) -> replies).get();

            timed.query("SET statement_timeout = '10ms'");
            assertEquals("E(57014) Z(I)", timed.query("--" + value));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"within message", "before Execute", "in transaction", "not reading", "disconnected"})
    void slowClientDoesNotBlockOthers(String state) throws Exception {
        try (TestServer server = new TestServer();
                WireClient slow = server.logIn();
                WireClient other = server.logIn()) {
            slow.query("BEGIN");
            slow.parse("", "SELECT $1::text");
            byte[] request = slow.bind("", "", value).takePending();
            int sent = request.length - (state.equals("within message") ? 1 : 0);
            slow.socket.getOutputStream().write(request, 0, sent);
            switch (state) {
                case "in transaction" -> slow.sync();
                case "not reading" -> slow.execute("", 0).send('S').until('2');
                case "disconnected" -> slow.socket.close();
                default -> {}
            }
            assertEquals(ONE_ROW, startRequest(other).get());
            if (sent < request.length) {
                slow.raw((Object) Arrays.copyOfRange(request, sent, request.length));
                assertEquals("1 2 Z(T)", slow.sync());
            }
        }
    }

    /** Starts a large request that runs until the embedded connection releases advisory lock 1. */
    private void startBlockedRequest(TestServer server, WireClient client) throws IOException, SQLException {
        server.run("SELECT pg_advisory_lock(1)");
        client.run("SELECT $1 <> '' FROM pg_advisory_lock(1)", value).send('S').flush();
        server.await("1", "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
    }

    /** Sends a large request on another thread, because the write blocks while the request waits. */
    private CompletableFuture<String> startRequest(WireClient client) {
        CompletableFuture<String> reply = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        reply.complete(client.run("SELECT $1 <> ''", value).sync());
                    } catch (IOException e) {
                        reply.completeExceptionally(e);
                    }
                })
                .start();
        return reply;
    }
}
