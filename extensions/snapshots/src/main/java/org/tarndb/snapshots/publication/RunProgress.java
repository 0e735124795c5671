package org.tarndb.snapshots.publication;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.progress.RateMeter;
import org.tarndb.txn.snapshot.PublishPhase;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** The progress of one run. Updated by one thread at a time and readable by any thread. */
final class RunProgress implements PublishListener {
    private final long id;
    private final @Nullable String publication;
    private final SnapshotLocation location;
    private final Clock clock;
    private final Instant started;
    private final Map<Long, TableRun> tables = new LinkedHashMap<>();
    private volatile @Nullable Completion completion;

    private record Completion(
            Instant at, PublishPhase phase, @Nullable TarnException failure) {}

    RunProgress(long id, @Nullable String publication, SnapshotLocation location, List<TableDef> tables, Clock clock) {
        this.id = id;
        this.publication = publication;
        this.location = location;
        this.clock = clock;
        this.started = clock.now();
        tables.forEach(table -> this.tables.put(table.id(), new TableRun(table.id(), table.name())));
    }

    @Override
    public void onProgress(PublishProgress progress) {
        TableRun table = tables.get(progress.tableId());
        if (table != null) {
            table.update(progress, clock.nanoTime());
        }
    }

    void complete() {
        completion = new Completion(clock.now(), PublishPhase.DONE, null);
    }

    void fail(TarnException reason, boolean wasCanceled) {
        completion = new Completion(clock.now(), wasCanceled ? PublishPhase.CANCELED : PublishPhase.FAILED, reason);
    }

    boolean isEnded() {
        return completion != null;
    }

    /** Returns one status per table, in statement order. */
    List<RunStatus> statuses() {
        Completion end = completion;
        return tables.values().stream().map(table -> status(table, end)).toList();
    }

    private RunStatus status(TableRun table, @Nullable Completion end) {
        PublishProgress progress = table.last();
        long speed = end == null ? table.rowsPerSecond() : averageRate(progress.rowsDone(), end.at);
        return new RunStatus(
                id,
                publication,
                table.table(),
                location.uri(),
                end == null ? progress.phase() : end.phase,
                progress.rowsDone(),
                progress.rowsTotal(),
                speed,
                progress.bytesWritten(),
                table.restarts(),
                started,
                end != null || speed == 0 || progress.rowsTotal() == RunStatus.UNKNOWN
                        ? null
                        : clock.now()
                                .plusMillis(Math.max(0, progress.rowsTotal() - progress.rowsDone()) * 1000 / speed),
                end == null ? null : end.at,
                end == null ? null : end.failure);
    }

    private long averageRate(long rows, Instant end) {
        long millis = Duration.between(started, end).toMillis();
        return millis <= 0 ? 0 : Math.round(rows * 1000.0 / millis);
    }

    /** The progress of one table within a run. */
    private static final class TableRun {
        private final ObjectName table;
        private final RateMeter meter = new RateMeter();
        private volatile PublishProgress last;
        private volatile long rowsPerSecond;
        private volatile int restarts;

        TableRun(long tableId, ObjectName table) {
            this.table = table;
            this.last = new PublishProgress(tableId, PublishPhase.WAITING, 0, RunStatus.UNKNOWN, 0);
        }

        ObjectName table() {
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
}
