package org.tarndb.planner.command.copy;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Objects;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A reader for CSV (RFC 4180), in which only an unquoted field can stand for NULL. */
final class CsvRecordReader extends RecordReader {
    private final Iterator<Boolean> records;
    private long line = 1;

    CsvRecordReader(Reader input, CopyOptions options) {
        super(options);
        // Comments are disabled, but the library still requires their character to differ from the others.
        records = CsvReader.builder()
                .fieldSeparator(options.delimiter)
                .quoteCharacter(options.quote)
                .commentCharacter(Character.MAX_VALUE)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .maxBufferSize(MAX_FIELD_CHARS)
                .build(new FieldHandler(), options.escape == options.quote ? input : new EscapeFilter(input))
                .iterator();
    }

    @Override
    long line() {
        return line;
    }

    @Override
    boolean read() throws IOException {
        try {
            return records.hasNext() && records.next();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (CsvParseException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof TarnException error
                    ? error
                    : new TarnException(ErrorCode.BAD_COPY_FILE_FORMAT, "invalid CSV data", e)
                            .withDetail(cause.getMessage());
        }
    }

    private final class FieldHandler extends AbstractBaseCsvCallbackHandler<Boolean> {
        @Override
        protected void handleBegin(long startingLine) {
            line = startingLine;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            String text = new String(buffer, offset, length);
            if (!quoted && text.indexOf(options.quote) >= 0) {
                throw badFormat("quote character in unquoted CSV field " + (index + 1))
                        .withHint("Quote the whole field, and double the quotes inside it.");
            }
            boolean isNull = text.equals(options.nullText)
                    && (quoted ? options.forceNull.get(index) : !options.forceNotNull.get(index));
            add(isNull ? null : text, !quoted && text.equals(options.defaultText));
        }

        @Override
        protected void handleEmpty() {
            handleField(0, new char[0], 0, 0, false);
        }

        @Override
        protected Boolean buildRecord() {
            return true;
        }
    }

    /** A filter that turns escaped quotes into doubled quotes, because the library has no ESCAPE option. */
    private final class EscapeFilter extends Reader {
        private final PushbackReader input;
        private boolean inQuotes;
        /** Whether the second half of a doubled quote is due. */
        private boolean quotePending;

        EscapeFilter(Reader input) {
            this.input = new PushbackReader(new BufferedReader(input));
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int c = quotePending ? options.quote : input.read();
            if (quotePending) {
                quotePending = false;
            } else {
                // Two quotes end one quoted section and start the next.
                while (inQuotes && c == options.quote && skip(options.quote)) {
                    c = input.read();
                }
                if (inQuotes && c == options.escape) {
                    quotePending = !skip(options.escape) && skip(options.quote);
                    c = quotePending ? options.quote : c;
                } else {
                    inQuotes ^= c == options.quote;
                }
            }
            buffer[offset] = (char) c;
            return c < 0 ? -1 : 1;
        }

        /** Consumes the next character if it is the expected one. */
        private boolean skip(char expected) throws IOException {
            int c = input.read();
            if (c >= 0 && c != expected) {
                input.unread(c);
            }
            return c == expected;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
