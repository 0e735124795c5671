package org.tarndb.server.protocol;

import java.util.concurrent.Semaphore;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The memory for large incoming messages, shared by all connections. One message may use half of it. Thread-safe. */
public final class MessageMemory {
    private static final int MAX_MESSAGE_BYTES = 1 << 29;

    private final int maxMessageBytes;
    private final Semaphore available;

    public MessageMemory(long limitBytes) {
        maxMessageBytes = (int) Math.min(MAX_MESSAGE_BYTES, limitBytes / 2);
        available = new Semaphore(2 * maxMessageBytes);
    }

    int maxMessageBytes() {
        return maxMessageBytes;
    }

    void reserve(int bytes) {
        if (!available.tryAcquire(bytes)) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory for incoming messages");
        }
    }

    void release(int bytes) {
        available.release(bytes);
    }
}
