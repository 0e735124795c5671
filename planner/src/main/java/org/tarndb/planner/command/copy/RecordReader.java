package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** A reader that splits COPY data into records of fields. Not thread-safe. */
abstract class RecordReader {
    private static final long MAX_RECORD_CHARS = Runtime.getRuntime().maxMemory() / 8;
    /** Bounds the memory that a missing quote or line break can consume. */
    static final int MAX_FIELD_CHARS = (int) Math.min(1 << 29, MAX_RECORD_CHARS);

    final CopyOptions options;
    private final @Nullable Object[] fields;
    private final boolean[] defaults;
    private int count;
    private long chars;

    RecordReader(CopyOptions options) {
        this.options = options;
        this.fields = new @Nullable Object[options.columns.size()];
        this.defaults = new boolean[fields.length];
    }

    /** Passes the fields of the next record to {@link #add}, or returns false at the end of the data. */
    abstract boolean read() throws IOException;

    /** Returns the 1-based line on which the current record starts. */
    abstract long line();

    /** Skips or verifies the header, if there is one. */
    final void readHeader() throws IOException {
        if (options.header == CopyOptions.Header.NONE) {
            return;
        }
        read();
        if (options.header == CopyOptions.Header.MATCH
                && (count != fields.length || !Arrays.asList(fields).equals(options.columns))) {
            throw badFormat("header line does not match the column names")
                    .withDetail("Expected " + String.join(", ", options.columns) + ".");
        }
    }

    /** Advances to the next record, which must not have more fields than columns. */
    final boolean next() throws IOException {
        count = 0;
        chars = 0;
        if (!read()) {
            return false;
        }
        // An empty line has one field, even if there are no columns.
        if (count > Math.max(1, fields.length)) {
            throw badFormat("extra data after last expected column");
        }
        return true;
    }

    final void add(@Nullable Object value, boolean isDefault) {
        chars += value instanceof String text ? text.length() : 0;
        if (chars > MAX_RECORD_CHARS) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "row is longer than " + MAX_RECORD_CHARS + " characters");
        }
        if (count < fields.length) {
            fields[count] = value;
            defaults[count] = isDefault;
        }
        count++;
    }

    /** Returns a field. As in PostgreSQL, a missing one is an error only once the earlier ones have been converted. */
    final @Nullable Object field(int index) {
        if (index >= count) {
            throw badFormat("missing data for column \"" + options.columns.get(index) + "\"");
        }
        return fields[index];
    }

    /** Returns the type of a field's values. */
    SqlType type(int index) {
        return SqlType.VARCHAR;
    }

    final boolean isDefault(int index) {
        return defaults[index];
    }

    static TarnException badFormat(String message) {
        return new TarnException(ErrorCode.BAD_COPY_FILE_FORMAT, message);
    }
}
