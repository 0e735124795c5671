package org.tarndb.server;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.tarndb.planner.api.Notification;
import org.tarndb.planner.api.NotificationInbox;
import org.tarndb.server.protocol.MessageWriter;

/**
 * The sender of NotificationResponse messages, which a client receives only between transactions. While the connection's
 * thread waits for a query, it lends its message writer to a second thread, which starts after the first LISTEN.
 */
final class NotificationSender {
    private final NotificationInbox inbox;
    private final Transport transport;
    private final Executor threads;

    /** The right to write, which is available only while the connection is idle. */
    private final Semaphore writer = new Semaphore(0, true);

    private boolean started;
    private boolean lent;
    private volatile boolean closed;

    NotificationSender(NotificationInbox inbox, Transport transport, Executor threads) {
        this.inbox = inbox;
        this.transport = transport;
        this.threads = threads;
    }

    /** Writes the notifications that are waiting now. */
    void writeBacklog() throws IOException {
        MessageWriter out = transport.out();
        Notification next;
        for (int count = inbox.backlog(); count > 0 && (next = inbox.poll()) != null; count--) {
            out.begin('A')
                    .int32(next.processId())
                    .string(next.channel())
                    .string(next.payload())
                    .end();
        }
    }

    /** Lets notifications be sent as they arrive. The caller must not write until it has called {@link #pause}. */
    void resume() {
        if (inbox.isListening()) {
            if (!started) {
                threads.execute(this::run);
                started = true;
            }
            lent = true;
            writer.release();
        }
    }

    void pause() {
        if (lent) {
            writer.acquireUninterruptibly();
            lent = false;
        }
    }

    /** Stops sending. The thread ends once the session has stopped too. */
    void close() {
        pause();
        closed = true;
        writer.release();
    }

    private void run() {
        while (inbox.await()) {
            writer.acquireUninterruptibly();
            try {
                if (closed) {
                    return;
                }
                writeBacklog();
                transport.out().flush();
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                transport.close(); // The client must not continue after it has lost a notification.
                return;
            } finally {
                writer.release();
            }
        }
    }
}
