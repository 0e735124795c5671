package org.tarndb.snapshots.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.api.RecordConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.parquet.FileSummary.ColumnSummary;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A writer for one local, Zstandard-compressed Parquet file. It buffers up to one row group plus one page per column.
 * The file is complete, but not synced, after {@link #finish}. Not thread-safe.
 */
public final class ParquetTableWriter implements AutoCloseable {
    /** The number of leading rows sampled to choose encodings. */
    private static final int SAMPLE_ROWS = 4096;

    private static final double MAX_DISTINCT_RATIO = 0.95;

    /** Limits the number of large rows that Parquet buffers after it has predicted a size from small rows. */
    private static final int MAX_ROWS_BETWEEN_SIZE_CHECKS = 16;

    /** Computing the size is expensive, so it is refreshed only when the row count has grown by 1%. */
    private static final int SIZE_REFRESH_DIVISOR = 100;

    private final Path path;
    private final LocalOutput output;
    private final List<FileColumn> columns;
    private final ColumnStatistics[] statistics;
    private final Builder builder;
    /** Rows buffered until there are enough to choose the encodings. */
    private final List<@Nullable Object[]> sampleRows = new ArrayList<>();

    private long sampleBytes;

    private @Nullable ParquetWriter<@Nullable Object[]> writer;
    private long rows;
    private long knownSizeBytes;
    private long nextSizeAtRow;
    private boolean finished;

    private ParquetTableWriter(Path path, LocalOutput output, List<FileColumn> columns, Builder builder) {
        this.path = path;
        this.output = output;
        this.columns = columns;
        this.statistics = columns.stream().map(ColumnStatistics::new).toArray(ColumnStatistics[]::new);
        this.builder = builder;
    }

    /**
     * Creates a writer for a file that must not exist yet.
     *
     * @param yieldPoint called in the writing thread after each compression step
     */
    public static ParquetTableWriter create(
            FileSystem files, Path path, List<FileColumn> columns, ParquetOptions options, Runnable yieldPoint) {
        LocalOutput output = new LocalOutput(files, path);
        return new ParquetTableWriter(
                path,
                output,
                columns,
                new Builder(output, columns, options)
                        .configure(options, new ZstdCodec(yieldPoint))
                        .withExtraMetaData(Map.of(TailChecksum.KEY, TailChecksum.PLACEHOLDER)));
    }

    /** Opens a writer for an output that cannot be read back, and that therefore gets no {@link TailChecksum}. */
    static ParquetWriter<@Nullable Object[]> openSequential(
            SequentialOutput output, List<FileColumn> columns, ParquetOptions options, ZstdCodec codec)
            throws IOException {
        return new Builder(output, columns, options).configure(options, codec).build();
    }

    /**
     * Adds a row in the representation defined by {@link org.tarndb.snapshots.schema.FileType}. Takes ownership of the
     * array.
     */
    public void write(@Nullable Object[] row) {
        for (int i = 0; i < row.length; i++) {
            statistics[i].add(row[i]);
        }
        rows++;
        ParquetWriter<@Nullable Object[]> delegate = writer;
        if (delegate == null) {
            sampleRows.add(row);
            sampleBytes += bytesOf(row);
            if (sampleRows.size() >= SAMPLE_ROWS || sampleBytes >= builder.pageBytes) {
                begin();
            }
            return;
        }
        try {
            delegate.write(row);
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    /** Estimates the encoded size of a row. */
    private long bytesOf(@Nullable Object[] row) {
        long bytes = 0;
        for (int i = 0; i < row.length; i++) {
            Object value = row[i];
            SqlType type = columns.get(i).sqlType();
            bytes += value == null || type.width() > 0 ? Long.BYTES : type.heapBytes(value);
        }
        return bytes;
    }

    private ParquetWriter<@Nullable Object[]> begin() {
        try {
            ParquetWriter<@Nullable Object[]> delegate =
                    builder.withDictionariesFor(sampleRows).build();
            writer = delegate;
            for (@Nullable Object[] row : sampleRows) {
                delegate.write(row);
            }
            sampleRows.clear();
            return delegate;
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    /** Estimates the file size including buffered data. The estimate may lag by 1% of the rows. */
    public long sizeBytes() {
        ParquetWriter<@Nullable Object[]> delegate = writer;
        if (delegate != null && rows >= nextSizeAtRow) {
            knownSizeBytes = delegate.getDataSize();
            nextSizeAtRow = rows + 1 + rows / SIZE_REFRESH_DIVISOR;
        }
        return knownSizeBytes;
    }

    /** Returns the number of bytes flushed to the file, which grows one row group at a time. */
    public long writtenBytes() {
        return output.sizeBytes();
    }

    /** Completes the file without syncing it. */
    public FileSummary finish() {
        finished = true;
        ParquetWriter<@Nullable Object[]> delegate = writer != null ? writer : begin();
        try {
            delegate.close();
        } catch (IOException e) {
            throw failed(path, e);
        }
        output.writeChecksum(TailChecksum.tailOffset(delegate.getFooter()));
        Map<String, Long> sizes = new HashMap<>();
        List<Long> offsets = new ArrayList<>();
        for (BlockMetaData group : delegate.getFooter().getBlocks()) {
            offsets.add(group.getStartingPos());
            for (ColumnChunkMetaData chunk : group.getColumns()) {
                sizes.merge(chunk.getPath().toDotString(), chunk.getTotalSize(), Long::sum);
            }
        }
        List<ColumnSummary> summaries = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            summaries.add(
                    statistics[i].summary(sizes.getOrDefault(columns.get(i).name(), 0L)));
        }
        return new FileSummary(path, output.sizeBytes(), rows, summaries, offsets);
    }

    /** Closes the file. It is unusable unless {@link #finish} was called first. */
    @Override
    public void close() {
        ParquetWriter<@Nullable Object[]> delegate = writer;
        if (!finished && delegate != null) {
            finished = true;
            try {
                delegate.close();
            } catch (IOException e) {
                throw failed(path, e);
            }
        }
    }

    private static TarnException failed(Path path, IOException cause) {
        if (cause instanceof ClosedByInterruptException) {
            return new TarnException(ErrorCode.INTERRUPTED, "interrupted while writing a data file", cause);
        }
        return new TarnException(
                ErrorCode.IO_ERROR, "could not write data file \"" + path + "\": " + cause.getMessage(), cause);
    }

    private static final class Builder extends ParquetWriter.Builder<@Nullable Object[], Builder> {

        private final List<FileColumn> columns;
        private final Set<String> constants;
        private final int pageBytes;

        Builder(OutputFile file, List<FileColumn> columns, ParquetOptions options) {
            super(file);
            this.constants = options.constants();
            this.pageBytes = options.pageBytes();

            this.columns = columns;
        }

        Builder withDictionariesFor(List<@Nullable Object[]> sampleRows) {
            for (int i = 0; i < columns.size(); i++) {
                FileColumn column = columns.get(i);
                withDictionaryEncoding(
                        column.name(), !constants.contains(column.name()) && shouldUseDictionary(sampleRows, i));
            }
            return this;
        }

        Builder configure(ParquetOptions options, ZstdCodec codec) {
            options.constants().forEach(column -> withStatisticsEnabled(column, false));
            // Parquet orders UUIDs as unsigned numbers, but Iceberg Java compares with these bounds as signed ones.
            columns.stream()
                    .filter(column -> column.fileType() == FileType.UUID)
                    .forEach(column -> withStatisticsEnabled(column.name(), false));
            return withConf(new PlainParquetConfiguration())
                    .withCodecFactory(codec)
                    .withCompressionCodec(CompressionCodecName.ZSTD)
                    .withRowGroupSize((long) options.rowGroupBytes())
                    .withPageSize(options.pageBytes())
                    .withPageRowCountLimit(options.pageRows())
                    .withDictionaryPageSize(options.pageBytes())
                    .withPageWriteChecksumEnabled(true)
                    .withMinRowCountForPageSizeCheck(1)
                    .withMaxRowCountForPageSizeCheck(MAX_ROWS_BETWEEN_SIZE_CHECKS);
        }

        @Override
        protected Builder self() {
            return this;
        }

        @Override
        @SuppressWarnings("deprecation") // required override that is never called
        protected WriteSupport<@Nullable Object[]> getWriteSupport(Configuration configuration) {
            throw TarnException.internal("unexpected Hadoop configuration");
        }

        @Override
        protected WriteSupport<@Nullable Object[]> getWriteSupport(ParquetConfiguration configuration) {
            return new RowWriteSupport(columns);
        }
    }

    /**
     * Returns whether the sampled values repeat enough for dictionary encoding. Parquet would reach the same decision,
     * but only after building the dictionary, which dominates the cost of writing.
     */
    private static boolean shouldUseDictionary(List<@Nullable Object[]> rows, int column) {
        Set<Object> distinct = new HashSet<>();
        int values = 0;
        for (@Nullable Object[] row : rows) {
            Object value = row[column];
            if (value != null) {
                values++;
                distinct.add(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
            }
        }
        return distinct.size() <= MAX_DISTINCT_RATIO * values;
    }

    /** An accumulator of one column's statistics. */
    private static final class ColumnStatistics {
        private final FileColumn column;
        private long values;
        private long nulls;
        private long nans;
        private @Nullable Object low;
        private @Nullable Object high;

        ColumnStatistics(FileColumn column) {
            this.column = column;
        }

        void add(@Nullable Object value) {
            values++;
            if (value == null) {
                nulls++;
            } else if (value instanceof Double number && number.isNaN()) {
                nans++;
            } else if (column.fileType() != FileType.FORMATTED) {
                widen(value);
            }
        }

        @SuppressWarnings("ReferenceEquality") // identity only skips a redundant comparison
        private void widen(Object value) {
            SqlType order = column.isPadded() ? SqlType.TEXT : column.sqlType();
            if (low == null || (value != low && order.compare(value, low) < 0)) {
                low = value;
            }
            if (high == null || (value != high && order.compare(value, high) > 0)) {
                high = value;
            }
        }

        ColumnSummary summary(long sizeBytes) {
            return new ColumnSummary(column, sizeBytes, values, nulls, nans, low, high);
        }
    }

    /** An adapter that passes row arrays to Parquet. */
    private static final class RowWriteSupport extends WriteSupport<@Nullable Object[]> {
        private final List<FileColumn> columns;
        private final ValueWriter[] writers;
        private @Nullable RecordConsumer consumer;

        RowWriteSupport(List<FileColumn> columns) {
            this.columns = columns;
            this.writers = columns.stream().map(ValueWriter::of).toArray(ValueWriter[]::new);
        }

        @Override
        @SuppressWarnings("deprecation") // required override that is never called
        public WriteContext init(Configuration configuration) {
            throw TarnException.internal("unexpected Hadoop configuration");
        }

        @Override
        public WriteContext init(ParquetConfiguration configuration) {
            return new WriteContext(ParquetSchemas.message(columns), Map.of());
        }

        @Override
        public void prepareForWrite(RecordConsumer recordConsumer) {
            consumer = recordConsumer;
        }

        @Override
        public void write(@Nullable Object[] row) {
            RecordConsumer output = consumer;
            if (output == null) {
                throw TarnException.internal("data file is not open");
            }
            output.startMessage();
            for (int i = 0; i < writers.length; i++) {
                Object value = row[i];
                if (value != null) {
                    String name = columns.get(i).name();
                    output.startField(name, i);
                    writers[i].write(output, value);
                    output.endField(name, i);
                } else if (columns.get(i).isRequired()) {
                    throw TarnException.internal(
                            "null value in key column \"" + columns.get(i).name() + "\"");
                }
            }
            output.endMessage();
        }
    }
}
