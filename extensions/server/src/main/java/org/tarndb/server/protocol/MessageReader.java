package org.tarndb.server.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A reader of frontend messages, which decodes their fields in place. The buffer grows only as data arrives, never
 * because of a declared length. CopyData is streamed. Not thread-safe.
 */
public final class MessageReader {
    private static final int BUFFER_BYTES = 16 << 10;
    /** PostgreSQL's limit for startup packets and for messages without SQL or data. They fit in the initial buffer. */
    private static final int MAX_SMALL_MESSAGE_BYTES = 10_000;

    /** PostgreSQL's limit for other messages. A greater length is taken as a sign of corrupt input. */
    private static final int MAX_LARGE_MESSAGE_BYTES = (1 << 30) - 2;

    private static final int HEADER_BYTES = 1 + Integer.BYTES;
    private static final char REPLACEMENT_CHARACTER = 0xFFFD;

    /** A source of bytes, with the contract of {@link java.io.InputStream#read(byte[], int, int)}. */
    @FunctionalInterface
    public interface Source {
        int read(byte[] bytes, int offset, int length) throws IOException;
    }

    private final Source source;
    private final MessageMemory memory;
    private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private int reservedBytes;
    private int position;
    /** The end of the current message. */
    private int end;
    /** The end of the received data. */
    private int limit;

    /** The bytes of the current message that follow {@link #end}. */
    private int unreadBytes;

    private boolean broken;
    private volatile boolean partial;

    public MessageReader(Source source, MessageMemory memory) {
        this.source = source;
        this.memory = memory;
    }

    /** Creates the error for a message that breaks the protocol's rules. */
    public static TarnException violation(String message) {
        return new TarnException(ErrorCode.PROTOCOL_VIOLATION, message);
    }

    /** Creates a violation after which the connection must close. */
    public TarnException malformed(String message) {
        broken = true;
        return violation(message);
    }

    /** Returns whether the input has ended or was malformed. */
    public boolean isBroken() {
        return broken;
    }

    /** Returns whether the latest read from the source was for the rest of a message. Thread-safe. */
    public boolean isPartial() {
        return partial;
    }

    /** Reads a message without a type byte, and returns its protocol version or request code. */
    public int nextStartup() throws IOException {
        receive(Integer.BYTES, false);
        receive(readLength(MAX_SMALL_MESSAGE_BYTES), true);
        return int32();
    }

    /**
     * Reads the next message and returns its type, which must be one of the given characters. The body of a large
     * message is left for {@link #receiveBody}, and is skipped if the caller does not ask for it.
     */
    public char next(String allowedTypes) throws IOException {
        while (unreadBytes > 0) {
            receivePart(Integer.MAX_VALUE);
        }
        if (reservedBytes > 0) {
            shrink();
        }
        receive(1, false);
        char type = (char) int8();
        if (allowedTypes.indexOf(type) < 0) {
            throw malformed("invalid frontend message type " + (int) type);
        }
        // During COPY, clients flush their buffers in the middle of a message and may then pause.
        receive(Integer.BYTES, type != 'd');
        if (type == 'd') {
            unreadBytes = readLength(Integer.MAX_VALUE);
            return type;
        }
        int length = readLength(
                type == 'B' || type == 'P' || type == 'Q' || type == 'F'
                        ? MAX_LARGE_MESSAGE_BYTES
                        : MAX_SMALL_MESSAGE_BYTES);
        if (length > BUFFER_BYTES) {
            unreadBytes = length;
        } else {
            receive(length, true);
        }
        return type;
    }

    /** Returns the size of the body that {@link #next} has left unread, or 0. Throws if it exceeds the limit. */
    public int pendingBodyBytes() {
        if (unreadBytes > maxMessageBytes()) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "statement or its parameters are too large")
                    .withDetail(
                            "The message has " + unreadBytes + " bytes, and the limit is " + maxMessageBytes() + ".")
                    .withHint("Send smaller values, or increase the maximum heap size.");
        }
        return unreadBytes;
    }

    /** Reads the body of a large message. */
    public void receiveBody() throws IOException {
        receive(pendingBodyBytes(), true);
        unreadBytes = 0;
    }

    /** Returns the size limit of a message that is not streamed. */
    public int maxMessageBytes() {
        return memory.maxMessageBytes();
    }

    private int readLength(int maxBytes) {
        int length = int32();
        if (length < Integer.BYTES || length > maxBytes) {
            throw malformed("invalid message length " + length).withDetail("The limit is " + maxBytes + " bytes.");
        }
        return length - Integer.BYTES;
    }

    /** Reads part of the current CopyData message. Returns -1 at its end. */
    public int readCopyData(byte[] bytes, int offset, int length) throws IOException {
        if (unreadBytes == 0) {
            return -1;
        }
        receivePart(length);
        buffer.get(position, bytes, offset, remaining());
        return remaining();
    }

    private void receivePart(int maxBytes) throws IOException {
        receive(1, false);
        end = position + Math.min(Math.min(maxBytes, unreadBytes), limit - position);
        unreadBytes -= remaining();
    }

    /** Skips any unread fields and makes the next {@code count} bytes readable. */
    private void receive(int count, boolean continuation) throws IOException {
        position = end;
        if (limit - position < count) {
            broken = true;
            partial = continuation;
            moveTo(buffer);
            while (limit < count) {
                if (limit == buffer.capacity()) {
                    grow(Math.min(count, 2 * limit));
                }
                int received = source.read(buffer.array(), limit, Math.min(BUFFER_BYTES, buffer.capacity() - limit));
                if (received < 0) {
                    throw new EOFException("connection to client lost");
                }
                limit += received;
            }
            broken = false;
        }
        end = position + count;
    }

    private void grow(int capacity) {
        memory.reserve(capacity - reservedBytes);
        reservedBytes = capacity;
        moveTo(ByteBuffer.allocate(capacity));
    }

    private void shrink() {
        position = end;
        moveTo(ByteBuffer.allocate(BUFFER_BYTES));
        release();
    }

    private void moveTo(ByteBuffer target) {
        System.arraycopy(buffer.array(), position, target.array(), 0, limit - position);
        buffer = target;
        limit -= position;
        position = 0;
        end = 0;
    }

    /** Returns the memory of a large message. The owner must call this when the connection ends. */
    public void release() {
        memory.release(reservedBytes);
        reservedBytes = 0;
    }

    /** Returns whether bytes after the current message have been received. */
    public boolean hasBufferedInput() {
        return limit > end;
    }

    /** Returns whether the next message has been received and is Sync. */
    public boolean isSyncNext() {
        return limit - end >= HEADER_BYTES && buffer.get(end) == 'S' && buffer.getInt(end + 1) == Integer.BYTES;
    }

    /** Returns whether the start of an Execute message has been received after the current message. */
    public boolean isExecuteNext() {
        return limit > end && buffer.get(end) == 'E';
    }

    /** Returns the number of unread bytes in the current message. */
    public int remaining() {
        return end - position;
    }

    public void requireEnd() {
        if (position != end) {
            throw malformed("invalid message format");
        }
    }

    private int advance(int count) {
        if (count < 0 || count > remaining()) {
            throw malformed("insufficient data left in message");
        }
        position += count;
        return position - count;
    }

    public int int8() {
        return buffer.get(advance(1)) & 0xFF;
    }

    public int uint16() {
        return buffer.getChar(advance(Short.BYTES));
    }

    public int int32() {
        return buffer.getInt(advance(Integer.BYTES));
    }

    public byte[] bytes(int count) {
        int start = advance(count);
        return Arrays.copyOfRange(buffer.array(), start, start + count);
    }

    /** Returns a view of the next bytes, which is valid until the next message. */
    ByteBuffer slice(int count) {
        return buffer.slice(advance(count), count);
    }

    /** Reads a string that ends with a zero byte. */
    public String string() {
        int length = 0;
        while (length < remaining() && buffer.get(position + length) != 0) {
            length++;
        }
        return decode(buffer.array(), advance(length + 1), length);
    }

    /** Reads a string with a known length in bytes. */
    public String text(int length) {
        return decode(buffer.array(), advance(length), length);
    }

    static String decode(byte[] bytes, int offset, int length) {
        String text = length == 0 ? "" : new String(bytes, offset, length, UTF_8);
        // The constructor is much faster than a strict decoder, but it replaces invalid input.
        if (text.indexOf(0) >= 0
                || (text.indexOf(REPLACEMENT_CHARACTER) >= 0
                        && !UTF_8.encode(text).equals(ByteBuffer.wrap(bytes, offset, length)))) {
            throw new TarnException(
                    ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "invalid byte sequence for encoding \"UTF8\"");
        }
        return text;
    }
}
