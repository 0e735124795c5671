package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
import org.tarndb.storage.type.Utf8;

/** A reader for the formats in which a delimiter separates fields and a line break ends a record. */
abstract class LineRecordReader extends RecordReader {
    /** The characters of a field that {@link #readField} reads. */
    final StringBuilder field = new StringBuilder();

    /** The character that starts an escape or a quoted part. */
    private final int special;

    private String text = "";

    /** Whether the current field has neither escapes nor quotes. If false, it may or may not. */
    private boolean isPlain;

    private final Reader input;
    private final char[] buffer = new char[8192];
    /** The contents of the buffer, which the records of plain lines refer to. */
    private String chunk = "";
    /** Whether the chunk has no invalid character, and the statement no marker for defaults. */
    private boolean allowsPlainLines;

    // The results of the latest searches in the chunk. They are outdated once the position has passed them.
    private int nextSpecial;
    private int nextReturn;
    private int nextLineFeed;
    private int nextDelimiter;

    private int position;
    private int limit;
    private long line;
    private long nextLine = 1;

    LineRecordReader(Reader input, CopyOptions options, int special) {
        super(options);
        this.special = special;
        this.input = input;
    }

    /** Replaces {@link #field} with the next field. Returns the character that ends it, or -1. */
    abstract int readField() throws IOException;

    /** Decodes a field and passes it to {@link #add}. Unless it is plain, {@link #readField} has just read it. */
    abstract void addField(int index, String text, boolean isPlain);

    /** Returns whether a field ends the data if it is alone on its line. */
    boolean isEndMarker(String text) {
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
        if (allowsPlainLines && readPlainLine()) {
            return true;
        }
        int end = nextField();
        if (end != options.delimiter && isEndMarker(text)) {
            return false;
        }
        addField(0, text, isPlain);
        for (int index = 1; end == options.delimiter; index++) {
            end = nextField();
            addField(index, text, isPlain);
        }
        if (end == '\r' && peek() == '\n') {
            take();
        }
        return true;
    }

    /** Reads a line without copying its fields, if it lies within the chunk and has neither escapes nor quotes. */
    private boolean readPlainLine() {
        nextSpecial = find(special, nextSpecial, position);
        nextReturn = find('\r', nextReturn, position);
        nextLineFeed = find('\n', nextLineFeed, position);
        int end = Math.min(nextLineFeed, nextReturn);
        if (nextSpecial < end || nextLineFeed == limit || end < nextLineFeed - 1) {
            return false;
        }
        int[] starts = new int[options.columns.size() + 1];
        starts[0] = position;
        int count = 0;
        for (int start = position; start <= end; ) {
            nextDelimiter = find(options.delimiter, nextDelimiter, start);
            start = Math.min(nextDelimiter, end) + 1;
            if (++count < starts.length) {
                starts[count] = start;
            }
        }
        addAll(chunk, starts, count);
        position = nextLineFeed + 1;
        return true;
    }

    /** Returns the first offset of a character from a start, or the limit. {@code found} is the previous result. */
    private int find(int c, int found, int start) {
        int offset = found >= start ? found : chunk.indexOf(c, start);
        return offset < 0 ? limit : offset;
    }

    /** Sets {@link #text}, directly from the buffer if possible. Returns the character that ends the field, or -1. */
    private int nextField() throws IOException {
        int delimiter = options.delimiter;
        for (int end = position; end < limit && buffer[end] != special; end++) {
            char c = buffer[end];
            if (c == delimiter || c == '\n' || c == '\r') {
                text = chunk.substring(position, end);
                isPlain = true;
                position = end + 1;
                return c;
            }
        }
        int end = readField();
        text = field.toString();
        isPlain = false;
        return end;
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
            fill();
        }
        return limit < 0 ? -1 : buffer[position];
    }

    private void fill() throws IOException {
        position = 0;
        limit = input.read(buffer);
        chunk = new String(buffer, 0, Math.max(0, limit));
        allowsPlainLines = options.defaultText == null && Utf8.isValid(chunk);
        nextSpecial = -1;
        nextReturn = -1;
        nextLineFeed = -1;
        nextDelimiter = -1;
    }
}
