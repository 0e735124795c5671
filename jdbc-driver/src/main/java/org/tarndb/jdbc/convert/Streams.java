package org.tarndb.jdbc.convert;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.sql.SQLException;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** Helpers that read stream parameters into memory. A stream shorter than its declared length is an error. */
public final class Streams {
    /** The length argument that means "read until the end of the stream". */
    public static final long UNKNOWN_LENGTH = -1;

    private static final int BUFFER_SIZE = 8192;

    private Streams() {}

    /** Reads {@code length} bytes, or the whole stream for {@link #UNKNOWN_LENGTH}. */
    public static byte[] readBytes(InputStream stream, long length) throws SQLException {
        requireLength(length);
        try {
            byte[] bytes = length == UNKNOWN_LENGTH
                    ? stream.readNBytes(SqlType.MAX_LENGTH + 1)
                    : stream.readNBytes((int) length);
            requireComplete(bytes.length, length, "bytes");
            return bytes;
        } catch (IOException e) {
            throw readError(e);
        }
    }

    /** Reads {@code length} characters, or the whole stream for {@link #UNKNOWN_LENGTH}. */
    public static String readText(Reader reader, long length) throws SQLException {
        requireLength(length);
        long limit = length == UNKNOWN_LENGTH ? SqlType.MAX_LENGTH + 1L : length;
        StringBuilder text = new StringBuilder();
        char[] buffer = new char[BUFFER_SIZE];
        try {
            while (text.length() < limit) {
                int read = reader.read(buffer, 0, (int) Math.min(buffer.length, limit - text.length()));
                if (read < 0) {
                    break;
                }
                text.append(buffer, 0, read);
            }
        } catch (IOException e) {
            throw readError(e);
        }
        requireComplete(text.length(), length, "characters");
        return text.toString();
    }

    private static void requireLength(long length) throws SQLException {
        if (length < UNKNOWN_LENGTH || length > SqlType.MAX_LENGTH) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "stream length " + length + " is not between 0 and " + SqlType.MAX_LENGTH);
        }
    }

    private static void requireComplete(int read, long length, String unit) throws SQLException {
        if (length != UNKNOWN_LENGTH && read < length) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_PARAMETER_VALUE, "stream ended after " + read + " of " + length + " " + unit);
        }
        if (read > SqlType.MAX_LENGTH) {
            throw SqlErrors.of(ErrorCode.STRING_TOO_LONG, "stream is longer than " + SqlType.MAX_LENGTH + " " + unit);
        }
    }

    private static SQLException readError(IOException e) {
        return SqlErrors.of(ErrorCode.IO_ERROR, "could not read stream parameter: " + e, e);
    }
}
