package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** A reader that splits COPY data into records of fields. Not thread-safe. */
abstract class RecordReader {
    private static final long MAX_RECORD_CHARS = Runtime.getRuntime().maxMemory() / 8;
    /** Bounds the memory that a missing quote or line break can consume. */
    static final int MAX_FIELD_CHARS = (int) Math.min(1 << 29, MAX_RECORD_CHARS);

    /** The object headers of a record, or of a field and its bytes. */
    private static final int OVERHEAD_BYTES = 48;

    /** One record. Not thread-safe. */
    final class Fields {
        private final @Nullable Object[] values = new @Nullable Object[options.columns.size()];
        private @Nullable BitSet defaults;
        private int count;

        /** The 1-based line on which the record starts. */
        long line;

        long heapBytes = OVERHEAD_BYTES;

        // The results of a worker, which depend on the settings of its session.
        @Nullable
        SessionInfo convertedIn;

        @Nullable
        Object @Nullable [] converted;

        byte @Nullable [] encoded;

        /** Returns a field. As in PostgreSQL, a missing one is an error only once the earlier ones have been converted. */
        @Nullable
        Object get(int index) {
            if (index >= count) {
                throw badFormat("missing data for column \"" + options.columns.get(index) + "\"");
            }
            return values[index];
        }

        boolean isDefault(int index) {
            return defaults != null && defaults.get(index);
        }

        boolean hasDefaults() {
            return defaults != null;
        }
    }

    final CopyOptions options;
    private Fields fields;
    private long chars;

    RecordReader(CopyOptions options) {
        this.options = options;
        this.fields = new Fields();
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
                && (fields.count != fields.values.length
                        || !Arrays.asList(fields.values).equals(options.columns))) {
            throw badFormat("header line does not match the column names")
                    .withDetail("Expected " + String.join(", ", options.columns) + ".");
        }
    }

    /** Returns the next record, which must not have more fields than columns, or null at the end of the data. */
    final @Nullable Fields next() throws IOException {
        fields = new Fields();
        chars = 0;
        if (!read()) {
            return null;
        }
        // An empty line has one field, even if there are no columns.
        if (fields.count > Math.max(1, fields.values.length)) {
            throw badFormat("extra data after last expected column");
        }
        fields.line = line();
        return fields;
    }

    final void add(@Nullable Object value, boolean isDefault) {
        chars += value instanceof String text ? text.length() : 0;
        if (chars > MAX_RECORD_CHARS) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "row is longer than " + MAX_RECORD_CHARS + " characters");
        }
        int index = fields.count++;
        if (index >= fields.values.length || (value == null && !isDefault)) {
            return;
        }
        fields.values[index] = value;
        fields.heapBytes += OVERHEAD_BYTES
                + (value instanceof String text
                        ? text.length()
                        : value == null ? 0 : type(index).heapBytes(value));
        if (isDefault) {
            fields.defaults = fields.defaults == null ? new BitSet() : fields.defaults;
            fields.defaults.set(index);
        }
    }

    /** Returns the type of a field's values. Thread-safe. */
    SqlType type(int index) {
        return SqlType.VARCHAR;
    }

    static TarnException badFormat(String message) {
        return new TarnException(ErrorCode.BAD_COPY_FILE_FORMAT, message);
    }
}
