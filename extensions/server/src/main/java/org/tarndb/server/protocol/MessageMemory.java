package org.tarndb.server.protocol;

import java.util.concurrent.Semaphore;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The memory for large messages in one direction, shared by all connections. Thread-safe. */
public final class MessageMemory {
    private static final int MAX_MESSAGE_BYTES = 1 << 29;

    private final int maxMessageBytes;
    private final Semaphore available;

    public MessageMemory(long limitBytes) {
        maxMessageBytes = (int) Math.min(MAX_MESSAGE_BYTES, limitBytes / 2);
        available = new Semaphore(2 * maxMessageBytes);
    }

    /** Returns the size limit of an incoming message, which is half of the memory. */
    int maxMessageBytes() {
        return maxMessageBytes;
    }

    void reserve(int bytes) {
        if (!available.tryAcquire(bytes)) {
            throw exhausted();
        }
    }

    /** Creates the error for a message that does not fit beside those of other connections. */
    public static TarnException exhausted() {
        return new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory for large messages")
                .withHint("Retry when fewer clients transfer large values, or increase the maximum heap size.");
    }

    void release(int bytes) {
        available.release(bytes);
    }
}
