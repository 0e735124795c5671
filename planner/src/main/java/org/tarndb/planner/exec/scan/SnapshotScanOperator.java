package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.HeapSize;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Representation;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotScan;

/**
 * The operator for table snapshot scans. Each row is charged to the memory budget as it is read, because external files
 * can contain values of any size. Batches start small and grow, so a query with a small LIMIT reads little.
 */
final class SnapshotScanOperator implements Operator {
    private static final int INITIAL_BATCH_ROWS = 32;
    private static final int GROWTH_FACTOR = 4;
    /** A batch ends early when it reaches this size. */
    private static final long BATCH_BYTES = 1 << 20;

    private final List<SnapshotColumn> columns;
    private final String uri;
    private final ExecutionContext context;
    /** Null after the scan has started, or if no row can match. */
    private @Nullable Supplier<SnapshotScan> opener;

    private @Nullable SnapshotScan scan;
    private int capacity = INITIAL_BATCH_ROWS;
    private long reservedBytes;

    /** Creates an operator that calls {@code opener} on first use. A null opener produces no rows. */
    SnapshotScanOperator(
            @Nullable Supplier<SnapshotScan> opener,
            List<SnapshotColumn> columns,
            String uri,
            ExecutionContext context) {
        this.opener = opener;
        this.columns = columns;
        this.uri = uri;
        this.context = context;
    }

    @Override
    public @Nullable Batch next() {
        context.cancellation().throwIfCancelled();
        release();
        if (opener != null) {
            scan = opener.get();
            opener = null;
        }
        SnapshotScan source = scan;
        return source == null ? null : read(source);
    }

    private @Nullable Batch read(SnapshotScan source) {
        ColumnVector[] vectors = columns.stream()
                .map(column -> ColumnVector.of(column.type().representation(), capacity))
                .toArray(ColumnVector[]::new);
        int size = 0;
        while (size < capacity && reservedBytes < BATCH_BYTES) {
            if (!source.next()) {
                endScan();
                break;
            }
            long bytes = 0;
            for (int i = 0; i < vectors.length; i++) {
                bytes += store(source.value(i), i, vectors[i], size);
            }
            reserve(bytes);
            size++;
        }
        capacity = Math.min(capacity * GROWTH_FACTOR, Batch.CAPACITY);
        return size == 0 ? null : Batch.of(vectors, size);
    }

    /** Stores a value in a vector and returns its estimated size in bytes. */
    private long store(@Nullable Object value, int column, ColumnVector destination, int position) {
        if (value == null && !columns.get(column).isNullable()) {
            // The plan may have been optimized on the assumption that the column has no NULLs.
            throw new TarnException(
                            ErrorCode.SNAPSHOT_CORRUPTED,
                            "table snapshot \"" + uri + "\" contains a null value in NOT NULL column \""
                                    + columns.get(column).name() + "\"")
                    .withHint("Publish the table again.");
        }
        destination.set(position, value);
        return destination.representation() == Representation.OBJECT
                ? HeapSize.of(columns.get(column).type(), value)
                : Long.BYTES;
    }

    private void reserve(long bytes) {
        context.memory().reserve(bytes, "SnapshotScan");
        reservedBytes += bytes;
    }

    private void release() {
        context.memory().release(reservedBytes);
        reservedBytes = 0;
    }

    private void endScan() {
        SnapshotScan open = scan;
        if (open != null) {
            scan = null;
            open.close();
        }
    }

    @Override
    public void close() {
        opener = null;
        release();
        endScan();
    }
}
