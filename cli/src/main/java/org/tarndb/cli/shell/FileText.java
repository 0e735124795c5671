package org.tarndb.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** One pass over the characters of a file, without its byte order mark. It limits the length of a record. */
final class FileText extends Reader {
    /** Leaves room in the heap for the copies that are made while a record is parsed and loaded. */
    static final int MAX_RECORD_CHARS =
            (int) Math.min(1 << 28, Runtime.getRuntime().maxMemory() / 32);

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String ENCODING_HINT = "Add an option such as encoding=windows-1252, encoding=UTF-16,"
            + " compression=gzip or format=parquet. Save a workbook as CSV first.";

    private final PushbackReader input;
    private Charset encoding;
    private long recordChars;
    private long line = 1;

    /** Starts reading at the beginning of a file, which stays open. */
    FileText(FileChannel file, ImportOptions options) throws IOException {
        this.encoding = options.encoding;
        try {
            InputStream stored = Channels.newInputStream(file.position(0));
            InputStream bytes =
                    new BufferedInputStream(options.gzip ? new GZIPInputStream(stored, BUFFER_BYTES) : stored);
            // The byte order marks of UTF-16 and of little-endian UTF-32 are not valid in UTF-8.
            bytes.mark(4);
            String mark = HexFormat.of().formatHex(bytes.readNBytes(4));
            bytes.reset();
            if (encoding.equals(UTF_8) && mark.matches("(fffe|feff).*")) {
                encoding = Charset.forName(mark.equals("fffe0000") ? "UTF-32" : "UTF-16");
            }
            input = new PushbackReader(new InputStreamReader(bytes, encoding.newDecoder()));
            int first = input.read();
            if (first >= 0 && first != BYTE_ORDER_MARK) {
                input.unread(first);
            }
        } catch (IOException e) {
            throw explain(e);
        }
    }

    void startRecord() {
        recordChars = 0;
    }

    @Override
    public int read(char[] buffer, int offset, int maxCount) throws IOException {
        int count;
        try {
            count = input.read(buffer, offset, Math.min(maxCount, BUFFER_BYTES));
        } catch (IOException e) {
            throw explain(e);
        }
        for (int i = offset; i < offset + count; i++) {
            if (buffer[i] == 0) {
                throw new IOException(Records.message(
                        "file contains a null character",
                        line,
                        line > 1 ? "Remove it, because text cannot contain one." : ENCODING_HINT));
            }
            line += buffer[i] == '\n' ? 1 : 0;
        }
        recordChars += count;
        if (recordChars > MAX_RECORD_CHARS) {
            throw new IOException(Records.message(
                    "row is longer than " + MAX_RECORD_CHARS + " characters",
                    line,
                    "Look for an unclosed quote. If a JSON object holds the rows, add key=NAME."));
        }
        return count;
    }

    private IOException explain(IOException error) {
        if (error instanceof CharacterCodingException) {
            // The decoder reads ahead, so the line is unknown.
            return new IOException("file is not valid " + encoding + " text\n  Hint: " + ENCODING_HINT, error);
        }
        if (error instanceof ZipException || error instanceof EOFException) {
            return new IOException(
                    Records.message(
                            "gzip data is damaged or incomplete",
                            line,
                            "Copy the file again, or add compression=none if it is not compressed."),
                    error);
        }
        return error;
    }

    @Override
    public void close() {}
}
