package org.tarndb.snapshots.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.error.TarnException;

/**
 * A fast reader for one required, PLAIN-encoded integer column and its row positions. Unlike
 * {@link ParquetTableReader}, it searches pages without materializing rows. Not thread-safe.
 */
public final class IntegerColumnReader implements AutoCloseable {
    private final ParquetFile file;
    private final ColumnDescriptor column;
    private final boolean isLong;
    private @Nullable PageReader pages;
    /** The values of the current page. */
    private ByteBuffer values = ByteBuffer.allocate(0);

    private int count;
    /** The index of the current row in the page. */
    private int index = -1;
    /** The row position in the file at which the current page starts. */
    private long pageStart;
    /** The row position in the file at which the current row group starts. */
    private long groupStart;

    private IntegerColumnReader(ParquetFile file, PrimitiveType field) {
        MessageType projection = file.projection(field);
        this.file = file;
        this.column = projection.getColumns().get(0);
        this.isLong = field.getPrimitiveTypeName() == PrimitiveTypeName.INT64;
    }

    /**
     * Opens a column. Takes ownership of {@code reader}, even on failure or an empty result.
     *
     * @param name the file name for error messages
     * @param range a pruning hint; values outside it may still be returned
     * @return empty if the column has a different type or encoding
     * @throws TarnException SNAPSHOT_CORRUPTED or OBJECT_STORE_FAILED
     */
    public static Optional<IntegerColumnReader> open(
            String name, ObjectReader reader, FileColumn column, ColumnPredicate range) {
        Map<Integer, FileColumn> byId = Map.of(column.fieldId(), column);
        ParquetFile file = ParquetFile.open(name, reader, byId, List.of(range));
        PrimitiveType field = file.fields().get(column.fieldId());
        if (field == null || !isRequiredInteger(field) || !isPlain(file, field)) {
            file.close();
            return Optional.empty();
        }
        return Optional.of(new IntegerColumnReader(file, field));
    }

    private static boolean isRequiredInteger(PrimitiveType field) {
        PrimitiveTypeName type = field.getPrimitiveTypeName();
        return field.isRepetition(Repetition.REQUIRED)
                && (type == PrimitiveTypeName.INT64 || type == PrimitiveTypeName.INT32);
    }

    /**
     * Returns whether all values are PLAIN-encoded. RLE and BIT_PACKED refer to levels, which a required column omits.
     */
    private static boolean isPlain(ParquetFile file, PrimitiveType field) {
        return file.footer().getBlocks().stream()
                .flatMap(group -> group.getColumns().stream())
                .filter(chunk -> chunk.getPath().toDotString().equals(field.getName()))
                .allMatch(IntegerColumnReader::isPlain);
    }

    private static boolean isPlain(ColumnChunkMetaData chunk) {
        return chunk.getEncodings().stream()
                .allMatch(encoding ->
                        encoding == Encoding.PLAIN || encoding == Encoding.RLE || encoding == Encoding.BIT_PACKED);
    }

    /** Advances to the next row. Returns false at the end. */
    public boolean next() {
        index++;
        return index < count || nextPage();
    }

    /**
     * Advances to the first row whose value is at least the target. The column must be in ascending order.
     *
     * @return false if there is no such row
     */
    public boolean seek(long target) {
        index = Math.max(index, 0);
        while (index >= count || valueAt(count - 1) < target) {
            if (!nextPage()) {
                return false;
            }
        }
        if (valueAt(index) < target) {
            index = search(target);
        }
        return true;
    }

    /**
     * Runs an exponential search. The current value must be below the target, and the page's last value must not be.
     */
    private int search(long target) {
        int low = index;
        int step = 1;
        while (low + step < count && valueAt(low + step) < target) {
            low += step;
            step <<= 1;
        }
        int high = Math.min(low + step, count - 1);
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (valueAt(middle) < target) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    private long valueAt(int valueIndex) {
        return isLong ? values.getLong(valueIndex * Long.BYTES) : values.getInt(valueIndex * Integer.BYTES);
    }

    /** Advances to the first row of the next non-empty page. */
    private boolean nextPage() {
        try {
            do {
                DataPage page = pages == null ? null : pages.readPage();
                if (page != null) {
                    load(page);
                } else if (!nextRowGroup()) {
                    index = count;
                    return false;
                }
            } while (index >= count);
            return true;
        } catch (IOException | RuntimeException e) {
            throw file.translate(e);
        }
    }

    private boolean nextRowGroup() throws IOException {
        PageReadStore group = file.nextRowGroup(file.projection(column.getPrimitiveType()));
        if (group == null) {
            return false;
        }
        groupStart = group.getRowIndexOffset().orElse(0L);

        pages = group.getPageReader(column);
        return true;
    }

    private void load(DataPage page) throws IOException {
        BytesInput bytes = page.accept(new DataPage.Visitor<>() {
            @Override
            public BytesInput visit(DataPageV1 v1) {
                return v1.getBytes();
            }

            @Override
            public BytesInput visit(DataPageV2 v2) {
                return v2.getData();
            }
        });
        values = bytes.toByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
        count = values.remaining() / (isLong ? Long.BYTES : Integer.BYTES);
        if (count != page.getValueCount()) {
            throw file.corrupted("page has " + count + " values, expected " + page.getValueCount());
        }
        pageStart = groupStart + page.getFirstRowIndex().orElseThrow();
        index = 0;
    }

    /** Returns the value of the current row. */
    public long value() {
        return valueAt(index);
    }

    /** Returns the zero-based position of the current row in the file. */
    public long position() {
        return pageStart + index;
    }

    /**
     * Verifies the file's row count.
     *
     * @throws TarnException SNAPSHOT_CORRUPTED on a mismatch
     */
    public void checkRowCount(long rows) {
        file.check(rows);
    }

    @Override
    public void close() {
        file.close();
    }
}
