package org.tarndb.jdbc.convert;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Blob;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** A {@link Blob} backed by an in-memory copy of a binary value. Not thread-safe. */
public final class BinaryLob implements Blob {
    private byte @Nullable [] content;

    /** Creates a blob that takes ownership of the array. */
    public BinaryLob(byte[] content) {
        this.content = content;
    }

    private byte[] content() throws SQLException {
        byte[] data = content;
        if (data == null) {
            throw SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "Blob has been freed");
        }
        return data;
    }

    @Override
    public long length() throws SQLException {
        return content().length;
    }

    @Override
    public byte[] getBytes(long position, int length) throws SQLException {
        byte[] data = content();
        LobRange.check(position, Math.min(length, 0), data.length);
        int from = (int) position - 1;
        return Arrays.copyOfRange(data, from, from + Math.min(length, data.length - from));
    }

    @Override
    public InputStream getBinaryStream() throws SQLException {
        return new ByteArrayInputStream(content());
    }

    @Override
    public InputStream getBinaryStream(long position, long length) throws SQLException {
        byte[] data = content();
        LobRange.checkWithin(position, length, data.length);
        return new ByteArrayInputStream(data, (int) position - 1, (int) length);
    }

    @Override
    public long position(byte[] pattern, long start) throws SQLException {
        byte[] data = content();
        LobRange.check(start, 0, data.length);
        for (int from = (int) start - 1; from <= data.length - pattern.length; from++) {
            if (Arrays.equals(data, from, from + pattern.length, pattern, 0, pattern.length)) {
                return from + 1L;
            }
        }
        return -1;
    }

    @Override
    public long position(Blob pattern, long start) throws SQLException {
        return position(pattern.getBytes(1, (int) pattern.length()), start);
    }

    @Override
    public int setBytes(long position, byte[] bytes) throws SQLException {
        return setBytes(position, bytes, 0, bytes.length);
    }

    @Override
    public int setBytes(long position, byte[] bytes, int offset, int length) throws SQLException {
        byte[] old = content();
        LobRange.check(position, length, old.length);
        int from = (int) position - 1;
        byte[] changed = Arrays.copyOf(old, Math.max(old.length, from + length));
        System.arraycopy(bytes, offset, changed, from, length);
        content = changed;
        return length;
    }

    /** Returns a stream whose bytes are applied to this blob when the stream is flushed or closed. */
    @Override
    public OutputStream setBinaryStream(long position) throws SQLException {
        LobRange.check(position, 0, content().length);
        return new ByteArrayOutputStream() {
            @Override
            public void close() {
                flush();
                reset();
            }

            @Override
            public void flush() {
                try {
                    setBytes(position, toByteArray());
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }

    @Override
    public void truncate(long length) throws SQLException {
        byte[] data = content();
        LobRange.checkWithin(1, length, data.length);
        content = Arrays.copyOf(data, (int) length);
    }

    @Override
    public void free() {
        content = null;
    }
}
