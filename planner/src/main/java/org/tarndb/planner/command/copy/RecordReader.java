package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.codec.PlainValue;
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

    private static final int MAX_PLAIN_CHARS = 256;

    private static final Object[] NO_VALUES = {};

    /** One record, whose fields are either separate values or parts of a text. Not thread-safe. */
    final class Fields {
        private @Nullable Object[] values = NO_VALUES;
        private String text = "";
        /** See {@link #addAll}. Null if the fields are separate values. */
        private int @Nullable [] starts;

        private @Nullable BitSet defaults;
        private int count;

        /** The 1-based line on which the record starts. */
        long line;

        long heapBytes = OVERHEAD_BYTES;

        // The results of the preparation, which depend on the settings of a session.
        @Nullable
        SessionInfo convertedIn;

        @Nullable
        Object @Nullable [] converted;

        byte @Nullable [] encoded;

        boolean has(int index) {
            return index < count;
        }

        /**
         * Throws if a field is missing or has invalid characters. As in PostgreSQL, that is an error only once the
         * earlier fields have been converted.
         */
        void requireValid(int index) {
            if (!has(index)) {
                throw badFormat("missing data for column \"" + options.columns.get(index) + "\"");
            }
            if (starts == null && values[index] instanceof String value) {
                CopyFiles.requireDecoded(value, options.encoding);
            }
        }

        /** Returns a field that the record {@link #has}. */
        @Nullable
        Object get(int index) {
            if (starts == null) {
                return values[index];
            }
            return isNull(index, starts[index], starts[index + 1] - 1)
                    ? null
                    : text.substring(starts[index], starts[index + 1] - 1);
        }

        /** Tries to put a field that the record {@link #has} into a holder. Returns false for NULL. */
        boolean parse(int index, PlainValue holder) {
            if (starts == null) {
                // The size limit of a row does not count plain values.
                return values[index] instanceof String value
                        && value.length() <= MAX_PLAIN_CHARS
                        && holder.parse(value, 0, value.length());
            }
            int start = starts[index];
            int end = starts[index + 1] - 1;
            return !isNull(index, start, end) && holder.parse(text, start, end);
        }

        private boolean isNull(int index, int start, int end) {
            return end - start == options.nullText.length()
                    && text.startsWith(options.nullText, start)
                    && !options.forceNotNull.get(index);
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

    /** Passes the fields of the next record to {@link #add} or {@link #addAll}, or returns false at the end of the data. */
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
                && (fields.count != options.columns.size()
                        || !IntStream.range(0, fields.count)
                                .mapToObj(fields::get)
                                .toList()
                                .equals(options.columns))) {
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
        if (fields.count > Math.max(1, options.columns.size())) {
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
        if (index == 0) {
            fields.values = new Object[options.columns.size()];
        }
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

    /**
     * Sets all fields of the record to parts of a text, which have only valid characters and need no decoding.
     *
     * @param starts the offset of each field that has a column, and of the next one. One character separates two fields.
     */
    final void addAll(String text, int[] starts, int count) {
        fields.text = text;
        fields.starts = starts;
        fields.count = count;
        long length = starts[Math.min(count, starts.length - 1)] - starts[0];
        fields.heapBytes += OVERHEAD_BYTES + Character.BYTES * length + (long) Integer.BYTES * starts.length;
    }

    /** Returns the type of a field's values. Thread-safe. */
    SqlType type(int index) {
        return SqlType.VARCHAR;
    }

    static TarnException badFormat(String message) {
        return new TarnException(ErrorCode.BAD_COPY_FILE_FORMAT, message);
    }
}
