package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on large messages from clients. */
class LargeMessageTest {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final String ONE_ROW = "1 2 D(t) C(SELECT 1) Z(I)";

    /** The server cannot process two values of this size at once. */
    private final String value = "x".repeat((int) (HEAP_BYTES / 128));

    @ParameterizedTest
    @ValueSource(chars = {'Q', 'P', 'B'})
    void skipsOversizedMessage(char type) throws Exception {
        try (TestServer server = new TestServer();
                WireClient client = server.logIn()) {
            client.parse("", "SELECT 'previous'").sync();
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
            assertEquals(
                    type == 'B' ? "2 Z(I)" : "E(26000) Z(I)",
                    client.bind("", "").sync());
            assertEquals(ONE_ROW, client.run("SELECT true").sync());
        }
    }

    @Test
    void largeRequestWaitsUntilPermitOfBlockedOneExpires() throws Exception {
        try (TestServer server = new TestServer("mem:;listen=0;lock_timeout=10min");
                WireClient first = server.logIn();
                WireClient second = server.logIn()) {
            second.query("SELECT pg_advisory_lock(1)");
            long start = System.nanoTime();
            first.run("SELECT $1 <> '' FROM pg_advisory_lock(1)", value)
                    .send('S')
                    .flush();
            server.await("1", "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
            assertEquals(ONE_ROW, startRequest(second).get());
            assertTrue(System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(500));
            second.query("SELECT pg_advisory_unlock(1)");
            assertEquals(ONE_ROW, first.until('Z'));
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
