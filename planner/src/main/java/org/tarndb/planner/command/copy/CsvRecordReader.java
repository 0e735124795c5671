package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;

/**
 * A reader for PostgreSQL's CSV format. Unlike in RFC 4180, quotes can enclose any part of a field. Only a field without
 * quotes can stand for NULL.
 */
final class CsvRecordReader extends LineRecordReader {
    private boolean hasQuotes;

    CsvRecordReader(Reader input, CopyOptions options) {
        super(input, options, options.quote);
    }

    @Override
    int readField() throws IOException {
        field.setLength(0);
        hasQuotes = false;
        int c;
        while ((c = take()) >= 0 && !endsField(c)) {
            if (c == options.quote) {
                hasQuotes = true;
                readQuoted();
            } else {
                append(c);
            }
        }
        return c;
    }

    private void readQuoted() throws IOException {
        for (int c; (c = take()) >= 0; ) {
            if (c == options.escape && (peek() == options.quote || peek() == options.escape)) {
                append(take());
            } else if (c == options.quote) {
                return;
            } else {
                append(c);
            }
        }
        throw badFormat("unterminated CSV quoted field");
    }

    @Override
    void addField(int index, String text, boolean isPlain) {
        hasQuotes &= !isPlain;
        boolean isNull = text.equals(options.nullText)
                && (hasQuotes ? options.forceNull.get(index) : !options.forceNotNull.get(index));
        add(isNull ? null : text, !hasQuotes && text.equals(options.defaultText));
    }
}
