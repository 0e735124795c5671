package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.tarndb.server.protocol.MessageMemory;

class TransportTest {
    @Test
    void endsInputAfterReadAheadHasLostBytes() throws IOException {
        InputStream losesFirstMessage = new ByteArrayInputStream(WireClient.encode('H', 4, 'S', 4)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                if (pos == 0) {
                    pos = 5;
                    throw new OutOfMemoryError();
                }
                return super.read(bytes, offset, length);
            }
        };
        Socket socket = new Socket() {
            @Override
            public InputStream getInputStream() {
                return losesFirstMessage;
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }
        };
        MessageMemory memory = new MessageMemory(1 << 20);
        try (Transport transport = new Transport(socket, memory, memory)) {
            for (int attempt = 0; attempt < 2; attempt++) {
                List<Runnable> tasks = new ArrayList<>();
                transport.readAhead(tasks::add, () -> {
                    throw new IllegalStateException("could not terminate the connection");
                });
                new FutureTask<>(tasks.get(0), true).run(); // Like a thread, this discards the exception.
            }
            assertThrows(EOFException.class, () -> transport.in().next("HS"));
        }
    }
}
