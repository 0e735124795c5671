package org.tarndb.snapshots.parquet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Set;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.error.TarnException;

/**
 * A reader for the rows of one data file that match all predicates.
 *
 * <p>It reads only the required columns and uses statistics to skip row groups and pages. Columns added after the file
 * was written read as NULL. One row group is held in memory at a time. Not thread-safe.
 */
public final class ParquetTableReader implements AutoCloseable {
    private final ParquetFile file;
    private final int width;
    private final List<FileColumn> readColumns;
    private final ColumnPredicate[] predicates;
    private final MessageType fileColumns;
    private final RowMaterializer materializer;
    private @Nullable RecordReader<@Nullable Object[]> records;
    /** The row position in the file at which the current row group starts. */
    private long groupStart;
    /** The selected positions in the row group, or null if all rows are read. */
    private PrimitiveIterator.@Nullable OfLong positions;

    private long nextInGroup;
    private long remainingInGroup;
    private long position = -1;
    private @Nullable Object[] row = {};
    private boolean atEnd;

    private ParquetTableReader(
            ParquetFile file,
            int width,
            List<FileColumn> readColumns,
            List<ColumnPredicate> predicates,
            MessageType fileColumns,
            RowMaterializer materializer) {
        this.file = file;
        this.width = width;
        this.readColumns = readColumns;
        this.predicates = predicates.toArray(ColumnPredicate[]::new);
        this.fileColumns = fileColumns;
        this.materializer = materializer;
    }

    /**
     * Opens a file. Takes ownership of {@code reader}, even on failure.
     *
     * @param name the file name for error messages
     * @param projection the columns to return, in output order
     * @param columns all table columns, used to resolve the predicates
     * @throws TarnException SNAPSHOT_CORRUPTED or OBJECT_STORE_FAILED
     */
    public static ParquetTableReader open(
            String name,
            ObjectReader reader,
            List<FileColumn> projection,
            List<ColumnPredicate> predicates,
            List<FileColumn> columns) {
        List<FileColumn> readColumns = new ArrayList<>(projection);
        for (ColumnPredicate predicate : predicates) {
            columns.stream()
                    .filter(column -> column.fieldId() == predicate.fieldId() && !readColumns.contains(column))
                    .forEach(readColumns::add);
        }
        Map<Integer, FileColumn> byId = new HashMap<>();
        readColumns.forEach(column -> byId.put(column.fieldId(), column));
        ParquetFile file = ParquetFile.open(name, reader, byId, predicates);
        return of(file, projection.size(), readColumns, predicates);
    }

    private static ParquetTableReader of(
            ParquetFile file, int width, List<FileColumn> readColumns, List<ColumnPredicate> predicates) {
        List<Type> present = new ArrayList<>();
        List<FileColumn> presentColumns = new ArrayList<>();
        int[] slotIndexes = new int[readColumns.size()];
        for (int i = 0; i < readColumns.size(); i++) {
            PrimitiveType field = file.fields().get(readColumns.get(i).fieldId());
            if (field != null) {
                slotIndexes[present.size()] = i;
                present.add(field);
                presentColumns.add(readColumns.get(i));
            }
        }
        MessageType fileColumns = file.projection(present.toArray(Type[]::new));
        RowMaterializer materializer = new RowMaterializer(
                readColumns.size(), fileColumns, presentColumns, Arrays.copyOf(slotIndexes, present.size()));
        return new ParquetTableReader(file, width, readColumns, predicates, fileColumns, materializer);
    }

    /**
     * Verifies the file against its manifest entry, because footers from other writers have no checksum.
     *
     * @param fieldIds fields that the file must contain
     * @throws TarnException SNAPSHOT_CORRUPTED on a mismatch
     */
    public void check(long rows, Set<Integer> fieldIds) {
        file.check(rows);
        if (!file.fields().keySet().containsAll(fieldIds)) {
            throw file.corrupted(
                    "expected fields " + fieldIds + ", found " + file.fields().keySet());
        }
    }

    /** Advances to the next matching row. Returns false at the end. */
    public boolean next() {
        try {
            while (advance()) {
                if (matchesPredicates()) {
                    return true;
                }
            }
            return false;
        } catch (IOException | RuntimeException e) {
            throw file.translate(e);
        }
    }

    private boolean advance() throws IOException {
        while (remainingInGroup == 0) {
            if (atEnd || !nextRowGroup()) {
                atEnd = true;
                return false;
            }
        }
        remainingInGroup--;
        position = groupStart + (positions != null ? positions.nextLong() : nextInGroup++);
        RecordReader<@Nullable Object[]> recordReader = records;
        row = recordReader == null ? new @Nullable Object[readColumns.size()] : recordReader.read();
        return true;
    }

    private boolean nextRowGroup() throws IOException {
        PageReadStore pages = file.nextRowGroup(fileColumns);
        if (pages == null) {
            return false;
        }
        remainingInGroup = pages.getRowCount();
        positions = pages.getRowIndexes().orElse(null);
        groupStart = pages.getRowIndexOffset().orElse(0L);
        nextInGroup = 0;
        records = fileColumns.getFieldCount() == 0
                ? null
                : new ColumnIOFactory(file.footer().getFileMetaData().getCreatedBy())
                        .getColumnIO(fileColumns, fileColumns, true)
                        .getRecordReader(pages, materializer);
        return true;
    }

    private boolean matchesPredicates() {
        for (ColumnPredicate predicate : predicates) {
            if (!matches(predicate)) {
                return false;
            }
        }
        return true;
    }

    private boolean matches(ColumnPredicate predicate) {
        for (int i = 0; i < readColumns.size(); i++) {
            if (readColumns.get(i).fieldId() == predicate.fieldId()) {
                return predicate.test(readColumns.get(i).sqlType(), row[i]);
            }
        }
        return false; // The file lacks the column, so the value is NULL.
    }

    /** Returns the zero-based position of the current row in the file. */
    public long position() {
        return position;
    }

    /** Returns the projected values of the current row. The caller may keep the array. */
    public @Nullable Object[] row() {
        return row.length == width ? row : Arrays.copyOf(row, width);
    }

    @Override
    public void close() {
        file.close();
    }
}
