package org.tarndb.server.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The decoder of binary COPY data. See "Binary Format" under COPY in the PostgreSQL manual. Not thread-safe. */
public final class BinaryCopyReader {
    /** The first bytes of the data, in ISO 8859-1. */
    public static final String SIGNATURE = "PGCOPY\n\377\r\n\0";

    private final InputStream input;
    private final int maxRowBytes;
    private boolean started;
    private int rowBytes;

    public BinaryCopyReader(InputStream input, int maxRowBytes) {
        this.input = input;
        this.maxRowBytes = maxRowBytes;
    }

    /** Returns the field count of the next row, or -1 at the end. As in PostgreSQL, the trailer is optional. */
    public int readRow() throws IOException {
        if (!started) {
            started = true;
            readHeader();
        }
        rowBytes = 0;
        int high = input.read();
        if (high < 0) {
            return -1;
        }
        int count = (short) ((high << 8) | (read(1).get() & 0xFF));
        require(count != -1 || input.read() < 0, "received copy data after EOF marker");
        return count;
    }

    private void readHeader() throws IOException {
        require(
                SIGNATURE.contentEquals(StandardCharsets.ISO_8859_1.decode(read(SIGNATURE.length()))),
                "COPY file signature not recognized");
        require(readInt() >>> 16 == 0, "unrecognized critical flags in COPY file header");
        read(readInt()); // The header extension
    }

    /** Reads a field. Returns null for SQL NULL. */
    public @Nullable Object readField(SqlType type, ZoneId zone) throws IOException {
        int length = readInt();
        return length == -1 ? null : ValueReader.decode(read(length), type, zone);
    }

    private int readInt() throws IOException {
        return read(Integer.BYTES).getInt();
    }

    private ByteBuffer read(int length) throws IOException {
        require(length >= 0, "invalid field size");
        if (length > maxRowBytes - rowBytes) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "row is longer than " + maxRowBytes + " bytes");
        }
        rowBytes += length;
        byte[] bytes = input.readNBytes(length);
        require(bytes.length == length, "unexpected EOF in COPY data");
        return ByteBuffer.wrap(bytes);
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new TarnException(ErrorCode.BAD_COPY_FILE_FORMAT, problem);
        }
    }
}
