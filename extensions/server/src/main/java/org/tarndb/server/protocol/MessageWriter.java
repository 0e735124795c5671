package org.tarndb.server.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A buffered writer of backend messages. A message that is begun but never ended is discarded. Not thread-safe. */
public final class MessageWriter implements ValueEncoder.Output {
    private static final int FLUSH_BYTES = 16 << 10;
    /** Bounds both the idle buffer and the native buffer that the JDK keeps for each thread. */
    private static final int MAX_WRITE_BYTES = 2 * FLUSH_BYTES;

    private static final int INITIAL_BYTES = 1024;
    /** The size above which the buffer counts against the shared memory. */
    private static final int LARGE_BYTES = 2 * MAX_WRITE_BYTES;

    /** A destination of bytes. */
    @FunctionalInterface
    public interface Sink {
        void write(byte[] bytes, int offset, int length) throws IOException;
    }

    private final Sink sink;
    private final MessageMemory memory;
    private final byte[] digits = new byte[Long.toString(Long.MIN_VALUE).length()];
    private int reservedBytes;
    private ByteBuffer buffer = ByteBuffer.allocate(INITIAL_BYTES);
    /** The end of the last complete message. */
    private int complete;

    public MessageWriter(Sink sink, MessageMemory memory) {
        this.sink = sink;
        this.memory = memory;
    }

    public MessageWriter begin(char type) {
        buffer.position(complete);
        return int8(type).int32(0);
    }

    /** Completes the message, and sends the buffer if it is full. */
    public void end() throws IOException {
        buffer.putInt(complete + 1, buffer.position() - complete - 1);
        complete = buffer.position();
        if (complete >= FLUSH_BYTES) {
            flush();
        }
    }

    public void flush() throws IOException {
        int length = complete;
        complete = 0;
        for (int offset = 0; offset < length; offset += MAX_WRITE_BYTES) {
            sink.write(buffer.array(), offset, Math.min(MAX_WRITE_BYTES, length - offset));
        }
        if (buffer.capacity() > MAX_WRITE_BYTES) {
            buffer = ByteBuffer.allocate(MAX_WRITE_BYTES);
        }
        release();
    }

    /** Releases the memory reserved for a large message. The owner must call this when the connection ends. */
    public void release() {
        if (reservedBytes > 0) {
            memory.release(reservedBytes);
            reservedBytes = 0;
        }
    }

    /** Sends the unframed answer to an encryption request. */
    public void sendByte(char answer) throws IOException {
        sink.write(new byte[] {(byte) answer}, 0, 1);
    }

    private ByteBuffer reserve(int count) {
        if (buffer.remaining() < count) {
            long needed = (long) buffer.position() + count;
            int capacity = (int) Math.min(Integer.MAX_VALUE, needed + needed / 4 + INITIAL_BYTES);
            if (capacity > Math.max(LARGE_BYTES, reservedBytes)) {
                memory.reserve(capacity - reservedBytes);
                reservedBytes = capacity;
            }
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
        return buffer;
    }

    @Override
    public MessageWriter int8(int value) {
        reserve(1).put((byte) value);
        return this;
    }

    @Override
    public MessageWriter int16(int value) {
        reserve(Short.BYTES).putShort((short) value);
        return this;
    }

    @Override
    public MessageWriter int32(int value) {
        reserve(Integer.BYTES).putInt(value);
        return this;
    }

    @Override
    public MessageWriter int64(long value) {
        reserve(Long.BYTES).putLong(value);
        return this;
    }

    @Override
    public MessageWriter bytes(byte[] value) {
        return bytes(value, value.length);
    }

    public MessageWriter bytes(byte[] value, int length) {
        reserve(length).put(value, 0, length);
        return this;
    }

    @Override
    public MessageWriter text(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    /** Writes the length and the text of an integer. */
    public void integerText(long value) {
        // The digits come from the negative value, because the smallest long has no positive counterpart.
        long rest = value < 0 ? value : -value;
        int start = digits.length;
        do {
            digits[--start] = (byte) ('0' - rest % 10);
            rest /= 10;
        } while (rest != 0);
        if (value < 0) {
            digits[--start] = '-';
        }
        int length = digits.length - start;
        reserve(Integer.BYTES + length).putInt(length).put(digits, start, length);
    }

    /** Writes a string and a zero byte. */
    public MessageWriter string(String value) {
        return text(value.replace('\0', '?')).int8(0);
    }

    @Override
    public int beginValue() {
        return int32(0).buffer.position();
    }

    @Override
    public void endValue(int start) {
        buffer.putInt(start - Integer.BYTES, buffer.position() - start);
    }

    /** Writes CommandComplete, or EmptyQueryResponse if the tag is empty. */
    public void commandComplete(String tag) throws IOException {
        (tag.isEmpty() ? begin('I') : begin('C').string(tag)).end();
    }

    /** Writes ErrorResponse. The position is a 1-based character number, or 0 if there is none. */
    public void error(String severity, TarnException error, int position) throws IOException {
        report('E', severity, error.sqlState(), error.primaryMessage())
                .field('D', error.detail())
                .field('H', error.hint())
                .field('W', error.context())
                .field('P', position > 0 ? Integer.toString(position) : null);
        TarnException.Subject subject = error.subject();
        if (subject != null) {
            field('s', subject.schema())
                    .field('t', subject.table())
                    .field('c', subject.column())
                    .field('d', subject.dataType())
                    .field('n', subject.constraint());
        }
        // Clients prepare the statement again when they see the name of this PostgreSQL function.
        field('R', error.code() == ErrorCode.RESULT_TYPE_CHANGED ? "RevalidateCachedQuery" : null)
                .int8(0)
                .end();
    }

    /** Writes NoticeResponse. */
    public void notice(Notice notice) throws IOException {
        report('N', notice.severity().name(), notice.sqlState(), notice.message())
                .field('D', notice.detail())
                .field('H', notice.hint())
                .int8(0)
                .end();
    }

    private MessageWriter report(char type, String severity, String sqlState, String message) {
        return begin(type)
                .field('S', severity)
                .field('V', severity)
                .field('C', sqlState)
                .field('M', message);
    }

    private MessageWriter field(char code, @Nullable String value) {
        return value == null ? this : int8(code).string(value);
    }
}
