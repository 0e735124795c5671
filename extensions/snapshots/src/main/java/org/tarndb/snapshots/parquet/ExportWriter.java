package org.tarndb.snapshots.parquet;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.io.PositionOutputStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ParquetFormat;

/** A writer that sends a Parquet file to a stream, with the types of published tables. */
final class ExportWriter implements ParquetFormat.RowSink {
    private static final int MIN_PAGE_BYTES = 1 << 10;
    /** A dictionary occupies several times its encoded size, and does not count toward the size of a row group. */
    private static final int PAGES_PER_COLUMN = 8;

    private final List<FileColumn> columns = new ArrayList<>();
    private final ZstdCodec codec = new ZstdCodec(() -> {});
    private final ParquetWriter<@Nullable Object[]> writer;

    ExportWriter(OutputStream output, List<SqlType.Field> fields, int bufferBytes, LongConsumer memory)
            throws IOException {
        if (fields.isEmpty()) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "a Parquet file must have a column");
        }
        Set<String> names = new HashSet<>();
        for (SqlType.Field field : fields) {
            if (!names.add(field.name())) {
                throw new TarnException(
                                ErrorCode.DUPLICATE_COLUMN, "column \"" + field.name() + "\" specified more than once")
                        .withHint("Give each column of a Parquet file its own name with AS.");
            }
            FileType type = switch (field.type().kind()) {
                case OID_ALIAS, SYSTEM, UNKNOWN -> FileType.FORMATTED;
                default -> FileType.of(field.type());
            };
            columns.add(
                    new FileColumn(columns.size() + 1, field.name(), FileColumn.Role.VALUE, field.type(), type, false));
        }
        memory.accept(bufferBytes);
        ParquetOptions defaults = ParquetOptions.defaults();
        int pageBytes = Math.max(
                MIN_PAGE_BYTES, Math.min(defaults.pageBytes(), bufferBytes / 2 / PAGES_PER_COLUMN / fields.size()));
        writer = ParquetTableWriter.openSequential(
                blockSizeHint -> new CountingStream(output),
                columns,
                new ParquetOptions(bufferBytes / 2, pageBytes, defaults.pageRows()),
                codec);
    }

    @Override
    public void write(@Nullable Object[] row) throws IOException {
        for (int i = 0; i < row.length; i++) {
            // DuckDB represents -infinity as the negated maximum, and rejects the minimum.
            if (row[i] instanceof Long value
                    && value < 0
                    && isNegativeInfinity(columns.get(i).fileType(), value)) {
                row[i] = value + 1;
            }
        }
        writer.write(row);
    }

    private static boolean isNegativeInfinity(FileType type, long value) {
        return switch (type) {
            case DATE -> value == DateTimes.DATE_NEGATIVE_INFINITY;
            case TIMESTAMP, INSTANT -> value == DateTimes.NEGATIVE_INFINITY;
            default -> false;
        };
    }

    @Override
    public void finish() throws IOException {
        writer.close();
    }

    @Override
    public void close() {
        codec.release();
    }

    /** A stream that counts its bytes. Closing it only flushes the underlying stream. */
    private static final class CountingStream extends PositionOutputStream {
        private final OutputStream output;
        private long position;

        CountingStream(OutputStream output) {
            this.output = new BufferedOutputStream(output, 1 << 16);
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void write(int b) throws IOException {
            output.write(b);
            position++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            output.write(bytes, offset, length);
            position += length;
        }

        @Override
        public void close() throws IOException {
            output.flush();
        }
    }
}
