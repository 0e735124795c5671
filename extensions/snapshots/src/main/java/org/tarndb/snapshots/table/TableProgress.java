package org.tarndb.snapshots.table;

import java.util.function.LongSupplier;
import org.tarndb.snapshots.publication.PublishListener;
import org.tarndb.snapshots.publication.PublishProgress;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.snapshot.PublishPhase;
import org.tarndb.txn.snapshot.RunStatus;

/** A progress reporter for one table that also checks for cancellation and yields the CPU. Not thread-safe. */
final class TableProgress {
    private static final int ROWS_BETWEEN_REPORTS = 1024;
    /** Processing this many rows takes a few microseconds. */
    private static final int ROWS_BETWEEN_CHECKS = 16;

    private final long tableId;
    private final PublishListener listener;
    private final Cancellation cancellation;
    private final TimeSlice slice;
    private final LongSupplier bytesWritten;
    private int checks;
    private PublishPhase phase = PublishPhase.WAITING;
    private long rows;
    private long total = RunStatus.UNKNOWN;

    TableProgress(long tableId, PublishContext context, LongSupplier bytesWritten) {
        this.tableId = tableId;
        this.listener = context.listener();
        this.cancellation = context.cancellation();
        this.slice = context.slice();
        this.bytesWritten = bytesWritten;
    }

    /** Starts a phase. {@code rowsTotal} may be {@link RunStatus#UNKNOWN}. */
    void begin(PublishPhase next, long rowsTotal) {
        rows = 0;
        total = rowsTotal;
        enter(next);
    }

    /** Changes the phase without resetting the row counts. */
    void enter(PublishPhase next) {
        slice.yieldIfDue();
        phase = next;
        report();
    }

    /** Counts one processed row. */
    void countRow() {
        check();
        if (++rows % ROWS_BETWEEN_REPORTS == 0) {
            report();
        }
    }

    /** Sets the number of processed rows. */
    void setRowsDone(long done) {
        rows = done;
        report();
    }

    /** Periodically checks for cancellation and yields, without counting a row. */
    void check() {
        if (++checks % ROWS_BETWEEN_CHECKS == 0) {
            cancellation.throwIfCancelled();
            slice.yieldIfDue();
        }
    }

    private void report() {
        listener.onProgress(new PublishProgress(tableId, phase, rows, total, bytesWritten.getAsLong()));
    }
}
