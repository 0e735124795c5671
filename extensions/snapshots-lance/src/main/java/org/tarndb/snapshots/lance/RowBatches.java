package org.tarndb.snapshots.lance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/**
 * Reads a table as Arrow batches in row key order. Lance copies each batch before it requests the next, so only one
 * batch is in memory. Not thread-safe.
 */
final class RowBatches extends ArrowReader {
    /** Receives the total number of rows read so far. */
    @FunctionalInterface
    interface Progress {
        void rows(long done);
    }

    /**
     * Batch size limits.
     *
     * @param rows the maximum number of rows
     * @param bytes the total encoded row size at which a batch ends
     */
    record Limits(int rows, long bytes) {
        static final Limits DEFAULT = new Limits(4096, 4 << 20);
    }

    private final Schema schema;
    private final RowConverter fileRows;
    private final Cursor<byte[]> cursor;
    private final Limits limits;
    private final Progress progress;
    private final Cancellation cancellation;
    private long rowsRead;
    private long bytesRead;
    private @Nullable RuntimeException failure;

    RowBatches(
            BufferAllocator allocator,
            Schema schema,
            RowConverter fileRows,
            SortedStore rows,
            Limits limits,
            Progress progress,
            Cancellation cancellation) {
        super(allocator);
        this.schema = schema;
        this.fileRows = fileRows;
        this.cursor = rows.cursor(KeyRange.all());
        this.limits = limits;
        this.progress = progress;
        this.cancellation = cancellation;
    }

    /** Returns the exception that ended the read, or null. Lance propagates only the message. */
    @Nullable
    RuntimeException failure() {
        return failure;
    }

    @Override
    public boolean loadNextBatch() {
        try {
            VectorSchemaRoot root = getVectorSchemaRoot();
            root.clear(); // Lance now owns the previous batch's buffers.
            root.allocateNew();
            int rows = fill(writers(root));
            root.setRowCount(rows);
            rowsRead += rows;
            progress.rows(rowsRead);
            return rows > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private List<ColumnWriter> writers(VectorSchemaRoot root) {
        List<ColumnWriter> writers = new ArrayList<>();
        List<FileColumn> columns = fileRows.schema().columns();
        List<FieldVector> vectors = root.getFieldVectors();
        for (int i = 0; i < columns.size(); i++) {
            writers.add(ColumnWriter.of(columns.get(i), vectors.get(i)));
        }
        return writers;
    }

    private int fill(List<ColumnWriter> writers) {
        int rows = 0;
        long start = bytesRead;
        while (rows < limits.rows() && bytesRead - start < limits.bytes() && cursor.next()) {
            cancellation.throwIfCancelled();
            byte[] row = cursor.value();
            bytesRead += row.length;
            @Nullable Object[] values = fileRows.convert(cursor.key(), row);
            for (int i = 0; i < values.length; i++) {
                Object value = values[i];
                if (value != null) {
                    writers.get(i).write(rows, value);
                } // A new vector is initially all NULL.
            }
            rows++;
        }
        return rows;
    }

    /** Returns the encoded size of the rows read so far. */
    @Override
    public long bytesRead() {
        return bytesRead;
    }

    @Override
    protected void closeReadSource() {}

    @Override
    protected Schema readSchema() {
        return schema;
    }
}
