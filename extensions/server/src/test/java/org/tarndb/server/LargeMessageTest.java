package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on large messages from clients. */
class LargeMessageTest {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final String ONE_ROW = "1 2 D(t) C(SELECT 1) Z(I)";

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
}
