package org.tarndb.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** One pass over the characters of a file that may be compressed with gzip and may start with a byte order mark. */
final class CsvText extends Reader {
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};
    /** The encodings that a byte order mark selects. The mark of UTF-32LE starts with that of UTF-16LE. */
    private static final List<Charset> MARKED =
            List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);
    /** An unpaired surrogate that replaces invalid input, so that the error can name its line. */
    private static final char MALFORMED = Character.MAX_LOW_SURROGATE;

    private static final int BUFFER_BYTES = 1 << 16;

    private final Reader input;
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
     * @param fallback the encoding of a file without a byte order mark
     * @param limit the maximum number of characters to read
     */
    CsvText(FileChannel file, Charset fallback, long limit) throws IOException {
        InputStream bytes = new BufferedInputStream(Channels.newInputStream(file.position(0)), BUFFER_BYTES);
        Charset found = fallback;
        try {
            if (startsWith(bytes, GZIP_MAGIC)) {
                bytes = new BufferedInputStream(new GZIPInputStream(bytes, BUFFER_BYTES));
            }
            for (Charset candidate : MARKED) {
                byte[] mark = "\uFEFF".getBytes(candidate);
                if (startsWith(bytes, mark)) {
                    bytes.skipNBytes(mark.length);
                    found = candidate;
                    break;
                }
            }
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
        this.encoding = found;
        this.limit = limit;
        this.input = new InputStreamReader(
                bytes,
                found.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(MALFORMED)));
    }

    private static boolean startsWith(InputStream bytes, byte[] prefix) throws IOException {
        bytes.mark(prefix.length);
        byte[] first = bytes.readNBytes(prefix.length);
        bytes.reset();
        return Arrays.equals(first, prefix);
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
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
        for (int i = 0; i < count; i++) {
            accept(buffer[offset + i]);
        }
        return count;
    }

    private void accept(char c) throws IOException {
        if (c == 0 || (c == MALFORMED && !Character.isHighSurrogate(previous))) {
            throw new IOException(message(
                    "file is not valid " + encoding + " text",
                    line,
                    "Name the encoding after the table, as in encoding=windows-1252 or encoding=UTF-16LE."));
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

    private IOException damaged(IOException cause) {
        return new IOException(
                message("gzip data is damaged or incomplete", line, "Copy or compress the file again."), cause);
    }

    @Override
    public void close() {}
}
