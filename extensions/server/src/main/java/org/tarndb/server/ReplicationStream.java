package org.tarndb.server;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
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
 * client's status updates, so that neither direction can block the other.
 */
final class ReplicationStream implements PgOutput.Sink<IOException> {
    private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time in which a client must answer a keepalive that requests a reply. */
    private static final long REPLY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The shortest time between acknowledgments, each of which is a commit. */
    private static final long ACKNOWLEDGE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The size of a status update: its type, three positions, the time, and whether to reply. */
    private static final int STATUS_BYTES = 2 + 4 * Long.BYTES;

    private final MessageReader in;
    private final MessageWriter out;
    private final Env env;
    private final SlotReader reader;
    private final PgOutput encoder;
    private final Cancellation cancellation;
    private final Signal inputEnded = new Signal();
    private volatile long flushed;
    private volatile boolean replyRequested;
    private volatile boolean awaitsReply;
    private long replyDeadlineNanos;

    /** The type of the first message that is not CopyData, or 0 if the input has failed. */
    private volatile char lastMessage;

    private long acknowledged;
    private long nowMicros;

    ReplicationStream(Transport transport, Env env, SlotReader reader, PgOutput encoder, Cancellation cancellation) {
        this.in = transport.in();
        this.out = transport.out();
        this.env = env;
        this.reader = reader;
        this.encoder = encoder;
        this.cancellation = cancellation;
    }

    /** Sends transactions until the client ends the stream. */
    void send() throws IOException {
        out.begin('W').int8(0).int16(0).end(); // CopyBothResponse
        out.flush();
        long reported = 0;
        long keepaliveNanos = env.clock().deadlineAfter(KEEPALIVE_NANOS);
        long acknowledgeNanos = env.clock().nanoTime();
        while (!inputEnded.isSet()) {
            cancellation.throwIfCancelled();
            long nowNanos = env.clock().nanoTime();
            nowMicros = DateTimes.toMicros(env.clock().now()) - ValueEncoder.EPOCH_MICROS;
            if (nowNanos - acknowledgeNanos >= 0 && acknowledge()) {
                acknowledgeNanos = nowNanos + ACKNOWLEDGE_NANOS;
            }
            if (awaitsReply && nowNanos - replyDeadlineNanos > 0) {
                throw new EOFException("replication client has not replied");
            }
            StreamTransaction next = reader.next();
            if (next != null) {
                encoder.write(next, this);
            }
            // A client may acknowledge the position of a keepalive, so it follows only whole transactions.
            if (replyRequested || nowNanos - keepaliveNanos >= 0 || (next == null && reader.position() != reported)) {
                boolean asks = !awaitsReply && nowNanos - keepaliveNanos >= 0;
                if (asks) {
                    awaitsReply = true;
                    replyDeadlineNanos = env.clock().deadlineAfter(REPLY_NANOS);
                }
                replyRequested = false;
                reported = reader.position();
                keepaliveNanos = nowNanos - keepaliveNanos >= 0 ? nowNanos + KEEPALIVE_NANOS : keepaliveNanos;
                out.begin('d')
                        .int8('k')
                        .int64(reported)
                        .int64(nowMicros)
                        .int8(asks ? 1 : 0)
                        .end();
                out.flush();
            }
            if (next == null && !inputEnded.isSet()) {
                reader.await(flushed == acknowledged ? POLL_NANOS : ACKNOWLEDGE_NANOS);
            }
        }
        acknowledge();
    }

    /** Returns whether the client has reported a new position. */
    private boolean acknowledge() {
        long position = flushed;
        if (position == acknowledged) {
            return false;
        }
        reader.acknowledge(position);
        acknowledged = position;
        return true;
    }

    @Override
    public ValueEncoder.Output begin(long position) {
        return out.begin('d').int8('w').int64(position).int64(position).int64(nowMicros);
    }

    @Override
    public void end() throws IOException {
        cancellation.throwIfCancelled();
        try {
            out.end();
        } catch (IOException e) {
            acknowledge(); // The client may have disconnected right after its last update.
            throw e;
        }
    }

    /** Reads status updates until another message arrives. */
    void receive() {
        try {
            byte[] status = new byte[STATUS_BYTES];
            char type;
            while ((type = in.next(QueryProcessor.MESSAGE_TYPES)) == 'd') {
                awaitsReply = false;
                int length = 0;
                for (int count;
                        length < STATUS_BYTES
                                && (count = in.readCopyData(status, length, STATUS_BYTES - length)) >= 0; ) {
                    length += count;
                }
                if (length == STATUS_BYTES && status[0] == 'r') {
                    flushed = ByteBuffer.wrap(status).getLong(1 + Long.BYTES);
                    if (status[STATUS_BYTES - 1] != 0) {
                        replyRequested = true;
                    }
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
