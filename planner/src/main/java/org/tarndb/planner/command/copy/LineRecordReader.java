package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;

/** A reader for the formats in which a delimiter separates fields and a line break ends a record. */
abstract class LineRecordReader extends RecordReader {
    /** The characters of the current field. */
    final StringBuilder field = new StringBuilder();

    private final Reader input;
    private final char[] buffer = new char[8192];
    private int position;
    private int limit;
    private long line;
    private long nextLine = 1;

    LineRecordReader(Reader input, CopyOptions options) {
        super(options);
        this.input = input;
    }

    /** Replaces {@link #field} with the next field. Returns the character that ends it, or -1. */
    abstract int readField() throws IOException;

    /** Decodes the current field and passes it to {@link #add}. */
    abstract void addField(int index);

    /** Returns whether the current field ends the data if it is alone on its line. */
    boolean isEndMarker() {
        return false;
    }

    @Override
    final long line() {
        return line;
    }

    @Override
    final boolean read() throws IOException {
        line = nextLine++;
        if (peek() < 0) {
            return false;
        }
        int end = readField();
        if (end != options.delimiter && isEndMarker()) {
            return false;
        }
        addField(0);
        for (int index = 1; end == options.delimiter; index++) {
            end = readField();
            addField(index);
        }
        if (end == '\r' && peek() == '\n') {
            take();
        }
        return true;
    }

    final boolean endsField(int c) {
        return c == options.delimiter || c == '\n' || c == '\r';
    }

    final void append(int c) {
        if (field.length() == MAX_FIELD_CHARS) {
            throw badFormat("field is longer than " + MAX_FIELD_CHARS + " characters");
        }
        nextLine += c == '\n' ? 1 : 0;
        field.append((char) c);
    }

    /** Consumes the next character, or returns -1 at the end of the data. */
    final int take() throws IOException {
        return peek() < 0 ? -1 : buffer[position++];
    }

    final int peek() throws IOException {
        while (position == limit) {
            position = 0;
            limit = input.read(buffer);
        }
        return limit < 0 ? -1 : buffer[position];
    }
}
