package org.tarndb.cli.shell;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** One pass over the characters of a file that may be compressed with gzip. It omits a byte order mark. */
final class CsvText extends Reader {
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String ENCODING_HINT =
            "Name the encoding after the table, as in encoding=windows-1252 or encoding=UTF-16.";

    private final PushbackReader input;
    private final Charset encoding;
    private final long limit;
    private long length;
    private long trimmedLength;
    private long line = 1;
    private char previous;

    /** The field delimiter, or zero if quotes are not checked. */
    private char delimiter;

    private boolean quoted;

    /**
     * Starts reading at the beginning of a file, which stays open.
     *
     * @param limit the maximum number of characters to read
     */
    CsvText(FileChannel file, Charset encoding, long limit) throws IOException {
        this.encoding = encoding;
        this.limit = limit;
        try {
            input = new PushbackReader(new InputStreamReader(decompress(file), encoding.newDecoder()));
            int first = input.read();
            if (first >= 0 && first != BYTE_ORDER_MARK) {
                input.unread(first);
            }
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private static InputStream decompress(FileChannel file) throws IOException {
        InputStream bytes = new BufferedInputStream(Channels.newInputStream(file.position(0)), BUFFER_BYTES);
        bytes.mark(GZIP_MAGIC.length);
        boolean compressed = Arrays.equals(bytes.readNBytes(GZIP_MAGIC.length), GZIP_MAGIC);
        bytes.reset();
        return compressed ? new GZIPInputStream(bytes, BUFFER_BYTES) : bytes;
    }

    /** Rejects a quote inside an unquoted field, which COPY would read as the start of a quoted section. */
    void checkQuotes(char fieldDelimiter) {
        delimiter = fieldDelimiter;
    }

    /** Formats the message of an error in the file. */
    static String message(String problem, long line, String hint) {
        return problem + " (line " + line + ")\n  Hint: " + hint;
    }

    /** Returns the number of characters read, not counting the line breaks at their end. */
    long trimmedLength() {
        return trimmedLength;
    }

    @Override
    public int read(char[] buffer, int offset, int maxCount) throws IOException {
        int count;
        try {
            count = length == limit ? -1 : input.read(buffer, offset, (int) Math.min(maxCount, limit - length));
        } catch (IOException e) {
            throw explain(e);
        }
        for (int i = 0; i < count; i++) {
            accept(buffer[offset + i]);
        }
        return count;
    }

    private void accept(char c) throws IOException {
        if (c == 0) {
            throw new IOException(message("file contains a null character", line, ENCODING_HINT));
        }
        if (c == '"' && delimiter != 0) {
            if (!quoted && length > 0 && previous != delimiter && "\"\r\n".indexOf(previous) < 0) {
                throw new IOException(message(
                        "unquoted field contains a quote",
                        line,
                        "Enclose the field in quotes, and double the quotes inside it."));
            }
            quoted = !quoted;
        }
        length++;
        if (c != '\r' && c != '\n') {
            trimmedLength = length;
        } else if (c == '\r' || previous != '\r') {
            line++;
        }
        previous = c;
    }

    private IOException explain(IOException error) {
        if (error instanceof CharacterCodingException) {
            // The decoder reads ahead, so the line is unknown.
            return new IOException("file is not valid " + encoding + " text\n  Hint: " + ENCODING_HINT, error);
        }
        if (error instanceof ZipException || error instanceof EOFException) {
            return new IOException(
                    message("gzip data is damaged or incomplete", line, "Copy or compress the file again."), error);
        }
        return error;
    }

    @Override
    public void close() {}
}
