package org.tarndb.snapshots.parquet;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnIndex;
import org.apache.parquet.format.PageLocation;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.ParquetDecodingException;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.snapshots.parquet.ColumnPages.Extent;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.error.TarnException;

/**
 * An open Parquet file with a flat schema, which supplies pruned row groups to Parquet's column decoders.
 *
 * <p>This class replaces {@code ParquetFileReader}, whose options cannot be built without Hadoop on the class path
 * (apache/parquet-java issue 3780). Not thread-safe.
 */
final class ParquetFile {
    private static final int MAGIC = 0x31524150; // "PAR1", little-endian
    /** The footer length and the magic number at the end of the file. */
    private static final int TRAILER_BYTES = 8;
    /** Matches the Java identity string that Thrift appends to some messages. */
    private static final Pattern THRIFT_IDENTITY = Pattern.compile(" Struct: [\\w.$]+@[0-9a-f]+");

    private final String name;
    private final VerifiedReader reader;
    private final ParquetMetadata footer;
    private final Map<Integer, PrimitiveType> fields = new HashMap<>();
    private final List<RangeFilter> filters = new ArrayList<>();
    private final Iterator<BlockMetaData> groups;
    private long nextGroupStart;

    private ParquetFile(
            String name, ObjectReader object, Map<Integer, FileColumn> columns, List<ColumnPredicate> predicates)
            throws IOException {
        this.name = name;
        this.reader = new VerifiedReader(name, object);
        this.footer = readFooter(reader.sizeBytes(), reader::read);
        this.groups = footer.getBlocks().iterator();
        for (Type field : footer.getFileMetaData().getSchema().getFields()) {
            if (field.getId() != null && field.isPrimitive()) {
                fields.put(field.getId().intValue(), field.asPrimitiveType());
            }
        }
        for (FileColumn column : columns.values()) {
            PrimitiveType field = fields.get(column.fieldId());
            if (field == null) {
                continue;
            }
            if (!ParquetSchemas.isCompatible(field, column)) {
                throw new ParquetDecodingException(
                        "column \"" + column.name() + "\" of type " + column.sqlType() + " is stored as " + field);
            }
            for (ColumnPredicate predicate : predicates) {
                if (predicate.fieldId() == column.fieldId()) {
                    filters.add(RangeFilter.of(predicate, field, column));
                }
            }
        }
    }

    /**
     * Opens a file. Takes ownership of {@code reader}, even on failure.
     *
     * @param name the file name for error messages
     * @param columns the columns that will be read, by field ID
     * @param predicates used to skip row groups and pages; the caller must still test each row
     * @throws TarnException SNAPSHOT_CORRUPTED or OBJECT_STORE_FAILED
     */
    static ParquetFile open(
            String name, ObjectReader reader, Map<Integer, FileColumn> columns, List<ColumnPredicate> predicates) {
        try {
            return new ParquetFile(name, reader, columns, predicates);
        } catch (IOException | RuntimeException e) {
            TarnException failure = translate(name, e);
            try {
                reader.close();
            } catch (IOException closeFailure) {
                failure.addSuppressed(closeFailure);
            }
            throw failure;
        }
    }

    /** Parses the footer. {@code reader} returns the bytes with a position and a length. */
    static ParquetMetadata readFooter(long sizeBytes, BiFunction<Long, Integer, byte[]> reader) throws IOException {
        long trailerStart = sizeBytes - TRAILER_BYTES;
        ByteBuffer trailer =
                ByteBuffer.wrap(reader.apply(trailerStart, TRAILER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        int length = trailer.getInt();
        if (trailer.getInt() != MAGIC) {
            throw new ParquetDecodingException("not a Parquet file");
        }
        return ColumnPages.CONVERTER.readParquetMetadata(
                new ByteArrayInputStream(reader.apply(trailerStart - length, length)),
                ParquetMetadataConverter.NO_FILTER);
    }

    ParquetMetadata footer() {
        return footer;
    }

    /** Returns the file's fields by field ID. */
    Map<Integer, PrimitiveType> fields() {
        return fields;
    }

    /** Returns a schema that contains only the specified fields. */
    MessageType projection(Type... selected) {
        return new MessageType(footer.getFileMetaData().getSchema().getName(), selected);
    }

    /** Reads the next row group that may contain matching rows, or returns null at the end of the file. */
    @Nullable
    PageReadStore nextRowGroup(MessageType projection) throws IOException {
        while (groups.hasNext()) {
            BlockMetaData group = groups.next();
            long start = nextGroupStart;
            nextGroupStart += group.getRowCount();
            BitSet rows = candidateRows(group);
            if (!rows.isEmpty()) {
                boolean partial = rows.cardinality() < group.getRowCount();
                return new RowGroup(start, rows, partial, readColumns(group, projection, rows, partial));
            }
        }
        return null;
    }

    /** Returns the rows of a row group that its statistics and column indexes do not exclude. */
    private BitSet candidateRows(BlockMetaData group) throws IOException {
        BitSet rows = new BitSet();
        rows.set(0, Math.toIntExact(group.getRowCount()));
        for (RangeFilter filter : filters) {
            ColumnChunkMetaData chunk = chunk(group, filter.field());
            if (!filter.mayMatch(chunk.getStatistics())) {
                return new BitSet();
            }
            var location = chunk.getColumnIndexReference();
            if (location == null || chunk.getOffsetIndexReference() == null) {
                continue;
            }
            ColumnIndex index = Util.readColumnIndex(
                    new ByteArrayInputStream(reader.read(location.getOffset(), location.getLength())));
            List<Extent> pages = pageExtents(chunk);
            for (int i = 0; i < pages.size(); i++) {
                if (!filter.mayMatch(index, i)) {
                    rows.clear(pages.get(i).firstRow(), pages.get(i).endRow());
                }
            }
        }
        return rows;
    }

    private Map<ColumnDescriptor, ColumnPages> readColumns(
            BlockMetaData group, MessageType projection, BitSet rows, boolean partial) throws IOException {
        Map<ColumnDescriptor, List<Extent>> extents = new HashMap<>();
        for (ColumnDescriptor column : projection.getColumns()) {
            ColumnChunkMetaData chunk = chunk(group, column.getPrimitiveType());
            extents.put(
                    column,
                    partial && chunk.getOffsetIndexReference() != null
                            ? selectPages(chunk, rows)
                            : List.of(new Extent(chunk.getStartingPos(), Math.toIntExact(chunk.getTotalSize()), 0, (int)
                                    group.getRowCount())));
        }
        NavigableMap<Long, byte[]> buffers = fetch(extents.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Extent::offset))
                .toList());
        Map<ColumnDescriptor, ColumnPages> columns = new HashMap<>();
        for (Map.Entry<ColumnDescriptor, List<Extent>> column : extents.entrySet()) {
            ColumnPages pages = new ColumnPages(chunk(group, column.getKey().getPrimitiveType()));
            for (Extent extent : column.getValue()) {
                Map.Entry<Long, byte[]> buffer = Objects.requireNonNull(buffers.floorEntry(extent.offset()));
                pages.add(buffer.getValue(), (int) (extent.offset() - buffer.getKey()), extent);
            }
            columns.put(column.getKey(), pages);
        }
        return columns;
    }

    /** Returns the dictionary page, if any, and the data pages that contain any of the rows. */
    private List<Extent> selectPages(ColumnChunkMetaData chunk, BitSet rows) throws IOException {
        List<Extent> pages = pageExtents(chunk);
        int dictionaryBytes = Math.toIntExact(pages.get(0).offset() - chunk.getStartingPos());
        pages.removeIf(page -> rows.get(page.firstRow(), page.endRow()).isEmpty());
        if (dictionaryBytes > 0) {
            pages.add(0, new Extent(chunk.getStartingPos(), dictionaryBytes, 0, 0));
        }
        return pages;
    }

    /** Returns one extent per data page, from the chunk's offset index. */
    private List<Extent> pageExtents(ColumnChunkMetaData chunk) throws IOException {
        var location = chunk.getOffsetIndexReference();
        List<PageLocation> pages = Util.readOffsetIndex(
                        new ByteArrayInputStream(reader.read(location.getOffset(), location.getLength())))
                .getPage_locations();
        List<Extent> extents = new ArrayList<>();
        for (int i = 0; i < pages.size(); i++) {
            PageLocation page = pages.get(i);
            long endRow = i + 1 < pages.size() ? pages.get(i + 1).getFirst_row_index() : chunk.getValueCount();
            extents.add(new Extent(
                    page.getOffset(),
                    page.getCompressed_page_size(),
                    Math.toIntExact(page.getFirst_row_index()),
                    Math.toIntExact(endRow)));
        }
        return extents;
    }

    /** Reads sorted extents, merging adjacent ones into one request. Returns the buffers by file offset. */
    private NavigableMap<Long, byte[]> fetch(List<Extent> extents) {
        NavigableMap<Long, byte[]> buffers = new TreeMap<>();
        int next = 0;
        while (next < extents.size()) {
            long start = extents.get(next).offset();
            long end = start;
            while (next < extents.size() && extents.get(next).offset() == end) {
                end += extents.get(next++).length();
            }
            buffers.put(start, reader.read(start, Math.toIntExact(end - start)));
        }
        return buffers;
    }

    private static ColumnChunkMetaData chunk(BlockMetaData group, PrimitiveType field) {
        ColumnPath path = ColumnPath.get(field.getName());
        return group.getColumns().stream()
                .filter(chunk -> chunk.getPath().equals(path))
                .findFirst()
                .orElseThrow(() -> new ParquetDecodingException("row group lacks column " + path));
    }

    /** Throws SNAPSHOT_CORRUPTED unless the file has the expected number of rows. */
    void check(long expectedRows) {
        long rows = footer.getBlocks().stream()
                .mapToLong(BlockMetaData::getRowCount)
                .sum();
        if (rows != expectedRows) {
            throw corrupted("expected " + expectedRows + " rows, found " + rows);
        }
    }

    TarnException corrupted(String reason) {
        return StoreErrors.corrupted(name, reason, null);
    }

    /** Reports a decoding failure as corruption. Store failures are already TarnExceptions and pass through. */
    TarnException translate(Exception cause) {
        return translate(name, cause);
    }

    private static TarnException translate(String name, Exception cause) {
        return cause instanceof TarnException error ? error : StoreErrors.corrupted(name, describe(cause), cause);
    }

    static String describe(Exception cause) {
        return THRIFT_IDENTITY.matcher(String.valueOf(cause.getMessage())).replaceAll("");
    }

    void close() {
        reader.close();
    }

    /** The pages read from a row group. If it is {@code partial}, the decoders skip to the selected rows. */
    private record RowGroup(long start, BitSet rows, boolean partial, Map<ColumnDescriptor, ColumnPages> columns)
            implements PageReadStore {
        @Override
        public PageReader getPageReader(ColumnDescriptor column) {
            return Objects.requireNonNull(columns.get(column));
        }

        @Override
        public long getRowCount() {
            return rows.cardinality();
        }

        @Override
        public Optional<Long> getRowIndexOffset() {
            return Optional.of(start);
        }

        @Override
        public Optional<PrimitiveIterator.OfLong> getRowIndexes() {
            return partial ? Optional.of(rows.stream().asLongStream().iterator()) : Optional.empty();
        }
    }
}
