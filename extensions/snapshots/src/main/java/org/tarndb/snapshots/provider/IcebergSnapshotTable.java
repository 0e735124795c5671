package org.tarndb.snapshots.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergErrors;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.table.IcebergScan;
import org.tarndb.snapshots.table.IcebergSnapshot;
import org.tarndb.snapshots.table.SnapshotProperties;
import org.tarndb.snapshots.table.TableSnapshotReader;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.ColumnRange;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotScan;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.snapshot.VersionSelector;

/** An open version of an Iceberg table. */
final class IcebergSnapshotTable implements SnapshotTable {
    /** Limits the wait for a publisher that commits its tables one after the other to about three seconds. */
    private static final int MAX_WAITS = 8;

    private static final long FIRST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(12);

    private final TableHandle handle;
    private final TableHistory.Entry entry;
    private final TableSnapshotReader reader;
    private final IcebergSnapshot snapshot;
    private final List<FileColumn> columns;
    private final Cancellation cancellation;

    /**
     * Opens a version, and takes ownership of {@code handle} if it succeeds. The latest version and the one at a time
     * give way to that of the run from which one of {@code others} with the same group is read.
     */
    static IcebergSnapshotTable open(
            SnapshotCall call, TableHandle handle, VersionSelector version, List<SnapshotTable> others) {
        boolean isExact = version instanceof VersionSelector.Number || version instanceof VersionSelector.Tag;
        for (int waits = 0; ; waits++) {
            TableHistory history = TableHistory.read(handle);
            TableHistory.Entry chosen = history.choose(version);
            IcebergSnapshotTable first = isExact ? null : inGroup(chosen, others);
            if (first == null) {
                return new IcebergSnapshotTable(handle, history, chosen, call.cancellation());
            }
            for (TableHistory.Entry entry : history.entries()) {
                if (entry.shares(SnapshotProperties.PUBLICATION, first.entry)) {
                    return new IcebergSnapshotTable(handle, history, entry, call.cancellation());
                }
            }
            if (waits == MAX_WAITS) {
                throw new TarnException(
                                ErrorCode.PUBLICATION_CONFLICT,
                                "table at \"" + handle.uri() + "\" has no version that was published with version "
                                        + first.version() + " of \"" + first.uri() + "\"")
                        .withHint("If a publication was interrupted, repeat it or name its manifest store.");
            }
            call.env()
                    .waits()
                    .awaitUninterruptibly(new Signal(), call.env().clock().deadlineAfter(FIRST_WAIT_NANOS << waits));
            call.cancellation().throwIfCancelled();
        }
    }

    private static @Nullable IcebergSnapshotTable inGroup(TableHistory.Entry entry, List<SnapshotTable> tables) {
        for (SnapshotTable table : tables) {
            if (table instanceof IcebergSnapshotTable other && entry.shares(SnapshotProperties.GROUP, other.entry)) {
                return other;
            }
        }
        return null;
    }

    private IcebergSnapshotTable(
            TableHandle handle, TableHistory history, TableHistory.Entry entry, Cancellation cancellation) {
        this.handle = handle;
        this.entry = entry;
        this.cancellation = cancellation;
        this.reader = history.reader();
        this.snapshot = reader.snapshots().stream()
                .filter(candidate -> candidate.snapshotId() == entry.snapshot().snapshotId())
                .findFirst()
                .orElseThrow(() -> TarnException.internal("snapshot is missing from its own metadata"));
        this.columns = snapshot.tableColumns();
    }

    @Override
    public List<SnapshotColumn> columns() {
        return columns.stream()
                .map(column ->
                        new SnapshotColumn(column.name(), column.sqlType(), !column.isRequired(), column.comparison()))
                .toList();
    }

    @Override
    public String uri() {
        return handle.uri();
    }

    @Override
    public long version() {
        return entry.version();
    }

    @Override
    public long rowCount() {
        return TableHistory.rows(entry);
    }

    @Override
    public SnapshotScan scan(List<Integer> projection, List<ColumnRange> ranges) {
        List<ColumnPredicate> predicates = new ArrayList<>();
        for (ColumnRange range : ranges) {
            predicates.add(new ColumnPredicate(
                    columns.get(range.column()).fieldId(),
                    range.low(),
                    range.lowInclusive(),
                    range.high(),
                    range.highInclusive()));
        }
        try {
            return new Scan(
                    reader.scan(snapshot, projection.stream().map(columns::get).toList(), predicates));
        } catch (RuntimeException e) {
            throw translate(e);
        }
    }

    /** Translates a failure. A missing file is not corruption if the version has expired since it was opened. */
    private RuntimeException translate(RuntimeException cause) {
        RuntimeException failure = IcebergErrors.translate(handle.uri(), cause);
        boolean mayHaveExpired = failure instanceof TarnException error && error.code() == ErrorCode.SNAPSHOT_CORRUPTED;
        return mayHaveExpired && hasExpired(failure)
                ? new TarnException(
                                ErrorCode.SNAPSHOT_NOT_FOUND,
                                "version " + entry.version() + " of table at \"" + handle.uri()
                                        + "\" expired while it was being read",
                                failure)
                        .withHint("Read a newer version.")
                : failure;
    }

    private boolean hasExpired(RuntimeException failure) {
        try {
            return TableHistory.read(handle).entries().stream()
                    .noneMatch(candidate -> candidate.snapshot().snapshotId()
                            == entry.snapshot().snapshotId());
        } catch (TarnException e) {
            if (e.code() == ErrorCode.SNAPSHOT_NOT_FOUND) {
                return true; // the whole table was deleted
            }
            e.addSuppressed(failure); // cannot distinguish expiry from corruption
            throw e;
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
            return false;
        }
    }

    private final class Scan implements SnapshotScan {
        private final IcebergScan rows;
        private @Nullable Object[] row = {};

        Scan(IcebergScan rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            cancellation.throwIfCancelled();
            try {
                if (!rows.next()) {
                    return false;
                }
                row = rows.row();
                return true;
            } catch (RuntimeException e) {
                throw translate(e);
            }
        }

        @Override
        public @Nullable Object value(int column) {
            return row[column];
        }

        @Override
        public void close() {
            rows.close();
        }
    }

    @Override
    public void close() {
        handle.close();
    }
}
