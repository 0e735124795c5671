package org.tarndb.jdbc.convert;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** A {@link Clob} backed by an in-memory string. Positions count UTF-16 code units. Not thread-safe. */
public final class TextLob implements NClob {
    private @Nullable String content;

    public TextLob(String content) {
        this.content = content;
    }

    private String content() throws SQLException {
        String text = content;
        if (text == null) {
            throw SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "Clob has been freed");
        }
        return text;
    }

    @Override
    public long length() throws SQLException {
        return content().length();
    }

    @Override
    public String getSubString(long position, int length) throws SQLException {
        String text = content();
        LobRange.check(position, Math.min(length, 0), text.length());
        int from = (int) position - 1;
        return text.substring(from, from + Math.min(length, text.length() - from));
    }

    @Override
    public Reader getCharacterStream() throws SQLException {
        return new StringReader(content());
    }

    @Override
    public Reader getCharacterStream(long position, long length) throws SQLException {
        LobRange.checkWithin(position, length, content().length());
        return new StringReader(getSubString(position, (int) length));
    }

    @Override
    public InputStream getAsciiStream() throws SQLException {
        return new ByteArrayInputStream(content().getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public long position(String pattern, long start) throws SQLException {
        String text = content();
        LobRange.check(start, 0, text.length());
        int index = text.indexOf(pattern, (int) start - 1);
        return index < 0 ? -1 : index + 1L;
    }

    @Override
    public long position(Clob pattern, long start) throws SQLException {
        return position(pattern.getSubString(1, (int) pattern.length()), start);
    }

    @Override
    public int setString(long position, String text) throws SQLException {
        return setString(position, text, 0, text.length());
    }

    @Override
    public int setString(long position, String text, int offset, int length) throws SQLException {
        StringBuilder changed = new StringBuilder(content());
        LobRange.check(position, length, changed.length());
        int from = (int) position - 1;
        changed.replace(from, Math.min(from + length, changed.length()), text.substring(offset, offset + length));
        content = changed.toString();
        return length;
    }

    /** Returns a stream whose bytes are applied to this clob when the stream is flushed or closed. */
    @Override
    public OutputStream setAsciiStream(long position) throws SQLException {
        LobRange.check(position, 0, content().length());
        return new ByteArrayOutputStream() {
            @Override
            public void flush() {
                writeBack(position, toString(StandardCharsets.US_ASCII));
            }

            @Override
            public void close() {
                flush();
                reset();
            }
        };
    }

    /** Returns a writer whose text is applied to this clob when the writer is flushed or closed. */
    @Override
    public Writer setCharacterStream(long position) throws SQLException {
        LobRange.check(position, 0, content().length());
        return new StringWriter() {
            @Override
            public void flush() {
                writeBack(position, toString());
            }

            @Override
            public void close() {
                flush();
                getBuffer().setLength(0);
            }
        };
    }

    private void writeBack(long position, String text) {
        try {
            setString(position, text);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void truncate(long length) throws SQLException {
        LobRange.checkWithin(1, length, content().length());
        content = content().substring(0, (int) length);
    }

    @Override
    public void free() {
        content = null;
    }
}
