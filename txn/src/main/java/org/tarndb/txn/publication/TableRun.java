package org.tarndb.txn.publication;

import org.tarndb.storage.catalog.TableName;
import org.tarndb.txn.progress.RateMeter;
import org.tarndb.txn.snapshot.PublishPhase;
import org.tarndb.txn.snapshot.PublishProgress;

/** The progress of one table within a run. */
final class TableRun {
    private final TableName table;
    private final RateMeter meter = new RateMeter();
    private volatile PublishProgress last;
    private volatile long rowsPerSecond;
    private volatile int restarts;

    TableRun(long tableId, TableName table) {
        this.table = table;
        this.last = new PublishProgress(tableId, PublishPhase.WAITING, 0, PublishProgress.UNKNOWN, 0);
    }

    TableName table() {
        return table;
    }

    PublishProgress last() {
        return last;
    }

    /** Returns the recent rate, or 0 if unknown. */
    long rowsPerSecond() {
        return rowsPerSecond;
    }

    int restarts() {
        return restarts;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // there is only one writer at a time
    void update(PublishProgress progress, long nowNanos) {
        PublishPhase before = last.phase();
        if (progress.phase() != before) {
            meter.reset();
            if (before == PublishPhase.COMMITTING) {
                restarts++;
            }
        }
        rowsPerSecond = meter.update(progress.rowsDone(), nowNanos);
        last = progress;
    }
}
