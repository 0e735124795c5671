package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotScan;

/**
 * The operator for table snapshot scans. Each row is charged to the memory budget as it is read, because external files
 * can contain values of any size. Batches start small and grow, so a query with a small LIMIT reads little.
 */
final class SnapshotScanOperator implements Operator {
    private static final int INITIAL_BATCH_ROWS = 32;
    private static final int GROWTH_FACTOR = 4;

    private final List<SnapshotColumn> columns;
    private final String uri;
    private final ExecutionContext context;
    /** Null after the scan has started, or if no row can match. */
    private @Nullable Supplier<SnapshotScan> opener;

    private @Nullable SnapshotScan scan;
    private int capacity = INITIAL_BATCH_ROWS;
    private final Reservation memory;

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
        this.memory = context.memory().newReservation();
    }

    @Override
    public @Nullable Batch next() {
        context.cancellation().throwIfCancelled();
        memory.release();
        if (opener != null) {
            scan = opener.get();
            opener = null;
        }
        SnapshotScan source = scan;
        return source == null ? null : read(source);
    }

    private @Nullable Batch read(SnapshotScan source) {
        BatchBuilder batch =
                new BatchBuilder(columns.stream().map(SnapshotColumn::type).toList());
        while (batch.size() < capacity && !batch.isFull()) {
            if (!source.next()) {
                endScan();
                break;
            }
            for (int i = 0; i < columns.size(); i++) {
                batch.set(i, checkNull(source.value(i), i));
            }
            batch.endRow();
            memory.resize(batch.bytes());
        }
        capacity = Math.min(capacity * GROWTH_FACTOR, Batch.CAPACITY);
        return batch.buildOrNull();
    }

    private @Nullable Object checkNull(@Nullable Object value, int column) {
        if (value == null && !columns.get(column).isNullable()) {
            // The plan may have been optimized on the assumption that the column has no NULLs.
            throw new TarnException(
                            ErrorCode.SNAPSHOT_CORRUPTED,
                            "table snapshot \"" + uri + "\" contains a null value in NOT NULL column \""
                                    + columns.get(column).name() + "\"")
                    .withHint("Publish the table again.");
        }
        return value;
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
        memory.release();
        endScan();
    }
}
