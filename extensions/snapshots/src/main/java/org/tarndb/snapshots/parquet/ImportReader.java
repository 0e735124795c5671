package org.tarndb.snapshots.parquet;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.ParquetDecodingException;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ParquetFormat;

/**
 * A reader for all rows of any program's Parquet file. Such a file may have row groups that are larger than the heap,
 * so the reader holds only the dictionary and the current page of each column.
 */
final class ImportReader implements ParquetFormat.RowSource {
    /** The approximate ratio of a parsed footer's size to its stored size. */
    private static final int FOOTER_EXPANSION = 8;
    /** The approximate heap size of a dictionary entry without its bytes. */
    private static final int ENTRY_BYTES = 40;

    private static final int HEADER_BUFFER_BYTES = 512;

    private final ParquetFormat.Input input;
    private final long sizeBytes;
    private final LongConsumer memory;
    private final TextMaterializer materializer;
    private final MessageColumnIO columnIo;
    private final Iterator<BlockMetaData> groups;
    private @Nullable RecordReader<@Nullable String[]> records;
    private long remainingInGroup;
    private long groupBytes;

    ImportReader(ParquetFormat.Input input, long sizeBytes, ZoneId zone, LongConsumer memory) {
        this.input = input;
        this.sizeBytes = sizeBytes;
        this.memory = memory;
        try {
            ParquetMetadata footer = ParquetFile.readFooter(sizeBytes, (position, length) -> {
                requireInFile(position, length);
                memory.accept((long) FOOTER_EXPANSION * length);
                return read(position, length);
            });
            MessageType schema = footer.getFileMetaData().getSchema();
            materializer = new TextMaterializer(schema, zone);
            columnIo = new ColumnIOFactory(footer.getFileMetaData().getCreatedBy()).getColumnIO(schema);
            groups = footer.getBlocks().iterator();
        } catch (IOException | RuntimeException e) {
            throw translate(e);
        }
    }

    @Override
    public List<SqlType.Field> columns() {
        return materializer.columns();
    }

    @Override
    public void readAsJson(int column) {
        materializer.readAsJson(column);
    }

    @Override
    public @Nullable String @Nullable [] next() {
        try {
            while (remainingInGroup <= 0) {
                records = null;
                reserve(-groupBytes);
                if (!groups.hasNext()) {
                    return null;
                }
                BlockMetaData group = groups.next();
                remainingInGroup = group.getRowCount();
                if (remainingInGroup > 0) {
                    records = columnIo.getRecordReader(new RowGroup(group), materializer);
                }
            }
            remainingInGroup--;
            return Objects.requireNonNull(records).read();
        } catch (RuntimeException e) {
            throw translate(e);
        }
    }

    private void reserve(long bytes) {
        groupBytes += bytes;
        memory.accept(bytes);
    }

    private void requireInFile(long position, int length) {
        if (position < 0 || length < 0 || position > sizeBytes - length) {
            throw new ParquetDecodingException("the file is incomplete");
        }
    }

    private byte[] read(long position, int length) {
        byte[] bytes = new byte[length];
        try {
            if (new Range(position).readNBytes(bytes, 0, length) < length) {
                throw new EOFException("the file is incomplete");
            }
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reports a decoding failure as a format error. Parquet may have wrapped an error of the engine. */
    private static TarnException translate(Exception error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof TarnException own) {
                return own;
            }
        }
        return new TarnException(
                ErrorCode.BAD_COPY_FILE_FORMAT, "invalid Parquet file: " + ParquetFile.describe(error), error);
    }

    /** The bytes from a position to the end of the file. */
    private final class Range extends InputStream {
        private long position;

        Range(long position) {
            this.position = position;
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = position >= sizeBytes
                    ? -1
                    : input.read(position, target, offset, (int) Math.min(length, sizeBytes - position));
            position += Math.max(0, count);
            return count <= 0 ? -1 : count;
        }
    }

    /** A stream for a page header, whose length is known only after it has been parsed. */
    private static final class HeaderStream extends BufferedInputStream {
        private final Range range;

        HeaderStream(Range range) {
            super(range, HEADER_BUFFER_BYTES);
            this.range = range;
        }

        long position() {
            return range.position - (count - pos);
        }
    }

    private final class RowGroup implements PageReadStore {
        private final long rowCount;
        private final Map<ColumnPath, ColumnChunkMetaData> chunks = new HashMap<>();

        RowGroup(BlockMetaData group) {
            rowCount = group.getRowCount();
            group.getColumns().forEach(chunk -> chunks.put(chunk.getPath(), chunk));
        }

        @Override
        public PageReader getPageReader(ColumnDescriptor column) {
            ColumnChunkMetaData chunk = chunks.get(ColumnPath.get(column.getPath()));
            if (chunk == null
                    || chunk.getValueCount() < rowCount
                    || (column.getMaxRepetitionLevel() == 0 && chunk.getValueCount() > rowCount)) {
                throw new ParquetDecodingException(
                        "column " + String.join(".", column.getPath()) + " has the wrong number of values");
            }
            return new Pages(chunk);
        }

        @Override
        public long getRowCount() {
            return rowCount;
        }
    }

    /** The pages of a column chunk, which are read on demand. */
    private final class Pages implements PageReader {
        private final ColumnChunkMetaData chunk;
        private final ColumnPages decoder;
        private long position;
        private long valuesRead;
        private long pageBytes;
        private @Nullable DataPage first;

        Pages(ColumnChunkMetaData chunk) {
            this.chunk = chunk;
            decoder = new ColumnPages(chunk);
            position = chunk.getStartingPos();
            first = readPage(); // Any dictionary precedes it.
        }

        @Override
        public @Nullable DictionaryPage readDictionaryPage() {
            return decoder.readDictionaryPage();
        }

        @Override
        public long getTotalValueCount() {
            return chunk.getValueCount();
        }

        @Override
        public @Nullable DataPage readPage() {
            DataPage page = first;
            first = null;
            while (page == null && valuesRead < chunk.getValueCount()) {
                int count = loadPage();
                valuesRead += count;
                page = decoder.readPage();
                page = count > 0 ? page : null;
            }
            return page;
        }

        private int loadPage() {
            try {
                HeaderStream stream = new HeaderStream(new Range(position));
                PageHeader header = Util.readPageHeader(stream);
                int storedBytes = header.getCompressed_page_size();
                requireInFile(stream.position(), storedBytes);
                position = stream.position() + storedBytes;
                long bytes = (long) storedBytes + Math.max(0, header.getUncompressed_page_size());
                if (header.isSetDictionary_page_header()) {
                    reserve(bytes
                            + (long) ENTRY_BYTES
                                    * Math.max(
                                            0,
                                            header.getDictionary_page_header().getNum_values()));
                } else {
                    reserve(bytes - pageBytes);
                    pageBytes = bytes;
                }
                return decoder.addPage(header, read(position - storedBytes, storedBytes), 0, valuesRead);
            } catch (IOException e) {
                throw new ParquetDecodingException("invalid page header", e);
            }
        }
    }
}
