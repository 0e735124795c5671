package org.tarndb.server;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.tarndb.planner.api.PgOutput;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.StreamTransaction;

/**
 * The two directions of START_REPLICATION. The connection's thread sends the changes, and a second thread receives the
 * client's status updates, so that neither direction can block the other. The watchdog keeps the time.
 */
final class ReplicationStream implements PgOutput.Sink<IOException> {
    /** The longest silence of a client before it is asked to report. */
    private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The interval at which an idle stream checks for cancellation and for a change of leader. */
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The size of a status update: its type, three positions, the time, and whether to reply. */
    private static final int STATUS_BYTES = 2 + 4 * Long.BYTES;

    /** The progress of a request for a status update. */
    private enum Ping {
        NONE,
        DUE,
        SENT
    }

    private final Transport transport;
    private final MessageReader in;
    private final MessageWriter out;
    private final Env env;
    private final SlotReader reader;
    private final PgOutput encoder;
    private final Cancellation cancellation;
    private final long timeoutNanos;

    /** The requested position. A subscriber that later requests an earlier one has lost changes. */
    private final long start;

    private final Signal inputEnded = new Signal();
    private final AtomicReference<Ping> ping = new AtomicReference<>(Ping.NONE);
    private volatile boolean replyRequested;
    private volatile boolean sending = true;
    private volatile long heardNanos;
    private volatile long pingedNanos;

    /** The type of the first message that is not CopyData, or 0 if the input has failed. */
    private volatile char lastMessage;

    /** The end of the last whole transaction. A client may acknowledge the position of a keepalive. */
    private long sent;

    private long nowMicros;

    ReplicationStream(
            Transport transport,
            Env env,
            SlotReader reader,
            PgOutput encoder,
            long start,
            Cancellation cancellation,
            long timeoutNanos) {
        this.transport = transport;
        this.in = transport.in();
        this.out = transport.out();
        this.env = env;
        this.reader = reader;
        this.encoder = encoder;
        this.cancellation = cancellation;
        this.timeoutNanos = timeoutNanos;
        this.heardNanos = env.clock().nanoTime();
        this.sent = reader.position();
        this.start = start;
        if (!encoder.mayBeSubscriber()) {
            reader.trackChanges(encoder::isChange);
        }
    }

    /** Sends transactions until the client sends CopyDone. Throws IOException if the connection ends instead. */
    void send() throws IOException {
        try {
            out.begin('W').int8(0).int16(0).end(); // CopyBothResponse
            out.flush();
            sendTransactions();
        } finally {
            sending = false;
        }
        if (lastMessage != 'c') {
            throw new EOFException("connection to client lost");
        }
    }

    private void sendTransactions() throws IOException {
        long reported = 0;
        while (!inputEnded.isSet()) {
            cancellation.throwIfCancelled();
            nowMicros = DateTimes.toMicros(env.clock().now()) - ValueEncoder.EPOCH_MICROS;
            StreamTransaction next = reader.next();
            if (next != null && encoder.write(next, this)) {
                reader.onSent(next);
            }
            sent = reader.position();
            if (isKeepaliveDue() || (next == null && sent != reported)) {
                sendKeepalive();
                reported = sent;
            }
            if (next == null && !inputEnded.isSet()) {
                reader.await(POLL_NANOS);
            }
        }
    }

    private boolean isKeepaliveDue() {
        return replyRequested || ping.get() == Ping.DUE;
    }

    private void sendKeepalive() throws IOException {
        replyRequested = false;
        boolean asks = ping.get() == Ping.DUE;
        if (asks) {
            pingedNanos = env.clock().nanoTime();
            ping.compareAndSet(Ping.DUE, Ping.SENT);
        }
        out.begin('d').int8('k').int64(sent).int64(nowMicros).int8(asks ? 1 : 0).end();
        out.flush();
    }

    /**
     * Asks a silent client to report, and returns whether it has exceeded {@code wal_sender_timeout}. The time in which
     * the server could not ask does not count, unless the client has stopped reading. Thread-safe.
     */
    boolean hasTimedOut(long nowNanos) {
        long silentNanos = nowNanos - heardNanos;
        boolean isLimited = timeoutNanos > 0;
        if (silentNanos > (isLimited ? Math.min(KEEPALIVE_NANOS, timeoutNanos / 2) : KEEPALIVE_NANOS)
                && ping.compareAndSet(Ping.NONE, Ping.DUE)) {
            reader.wake();
            return false;
        }
        return sending
                && isLimited
                && silentNanos > timeoutNanos
                && (ping.get() == Ping.SENT ? nowNanos - pingedNanos > timeoutNanos / 2 : transport.isWriting());
    }

    @Override
    public ValueEncoder.Output begin(long position) {
        return out.begin('d').int8('w').int64(position).int64(position).int64(nowMicros);
    }

    @Override
    public void end() throws IOException {
        out.end();
        onProgress();
    }

    @Override
    public void onProgress() throws IOException {
        cancellation.throwIfCancelled();
        if (isKeepaliveDue()) {
            sendKeepalive();
        }
    }

    /** Reads status updates until another message arrives. */
    void receive() {
        try {
            byte[] status = new byte[STATUS_BYTES];
            char type;
            while ((type = in.next(QueryProcessor.MESSAGE_TYPES)) == 'd') {
                heardNanos = env.clock().nanoTime();
                ping.set(Ping.NONE);
                int length = 0;
                for (int count;
                        length < STATUS_BYTES
                                && (count = in.readCopyData(status, length, STATUS_BYTES - length)) >= 0; ) {
                    length += count;
                }
                if (length == STATUS_BYTES && status[0] == 'r') {
                    if (status[STATUS_BYTES - 1] != 0) {
                        replyRequested = true;
                    }
                    reader.report(ByteBuffer.wrap(status).getLong(1 + Long.BYTES), start);
                    reader.wake();
                }
            }
            lastMessage = type;
        } catch (IOException | RuntimeException e) {
            // The connection's thread reports the end of the input.
        } finally {
            inputEnded.set();
            reader.wake();
        }
    }

    /** Waits until {@link #receive} has returned, and returns the type of the message that it has left unread. */
    char awaitLastMessage() throws IOException {
        env.waits().awaitUninterruptibly(inputEnded);
        if (lastMessage == 0) {
            throw new EOFException("connection to client lost");
        }
        return lastMessage;
    }
}
