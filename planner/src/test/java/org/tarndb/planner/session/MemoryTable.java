package org.tarndb.planner.session;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ColumnRange;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotInfo;
import org.tarndb.txn.snapshot.SnapshotScan;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.snapshot.VersionSelector;

/** One table of {@link MemorySnapshots}: its versions, recorded calls and injected behavior. Not thread-safe. */
final class MemoryTable {
    /** A published version. */
    record Version(SnapshotInfo info, List<SnapshotColumn> columns, List<@Nullable Object[]> rows) {}

    /** The arguments of one scan. */
    record Request(List<Integer> columns, List<ColumnRange> ranges) {}

    final List<Version> versions = new ArrayList<>();
    final List<VersionSelector> opened = new ArrayList<>();
    final List<Request> requests = new ArrayList<>();
    Map<String, String> options = Map.of();

    @Nullable
    RetentionPolicy policy;

    @Nullable
    Duration orphansOlderThan;
    /** The cancellation of the last statement that opened the table. */
    Cancellation cancellation = Cancellation.never();

    boolean isExpirable = true;
    /** If set, every call throws this error. */
    @Nullable
    TarnException failure;

    /** A hook that runs before each row is read or published. */
    Runnable onRow = () -> {};
    /** Whether scans also return rows outside the requested ranges, which the provider contract allows. */
    boolean ignoresRanges;

    int openTables;
    int openScans;
    int rowsRead;

    private final String uri;

    MemoryTable(String uri) {
        this.uri = uri;
    }

    void throwFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    Version add(Env env, List<SnapshotColumn> columns, List<@Nullable Object[]> rows, long csn) {
        return add(env.clock().now(), columns, rows, csn);
    }

    Version add(Instant time, List<SnapshotColumn> columns, List<@Nullable Object[]> rows, long csn) {
        long number =
                versions.isEmpty() ? 1 : versions.get(versions.size() - 1).info.version() + 1;
        SnapshotInfo info =
                new SnapshotInfo(number, time, csn, "publication-" + number, 1, rows.size(), 100, List.of());
        Version version = new Version(info, columns, List.copyOf(rows));
        versions.add(version);
        return version;
    }

    void retag(Version version, String tag, boolean add) {
        SnapshotInfo info = version.info;
        List<String> tags = new ArrayList<>(info.tags());
        tags.remove(tag);
        if (add) {
            tags.add(tag);
        }
        SnapshotInfo changed = new SnapshotInfo(
                info.version(),
                info.published(),
                info.csn(),
                info.publicationId(),
                info.files(),
                info.rows(),
                info.bytes(),
                tags);
        versions.set(versions.indexOf(version), new Version(changed, version.columns, version.rows));
    }

    Version find(VersionSelector selector) {
        for (int i = versions.size() - 1; i >= 0; i--) {
            SnapshotInfo info = versions.get(i).info;
            boolean matches = selector instanceof VersionSelector.Latest
                    || (selector instanceof VersionSelector.Number number && number.version() == info.version())
                    || (selector instanceof VersionSelector.At at
                            && !info.published().isAfter(at.time()))
                    || (selector instanceof VersionSelector.Tag tag
                            && info.tags().contains(tag.name()));
            if (matches) {
                return versions.get(i);
            }
        }
        throw MemorySnapshots.notFound(uri + ", " + selector);
    }

    SnapshotTable open(VersionSelector selector) {
        return new OpenTable(find(selector));
    }

    private final class OpenTable implements SnapshotTable {
        private final Version version;
        private boolean closed;

        OpenTable(Version version) {
            this.version = version;
            openTables++;
        }

        @Override
        public List<SnapshotColumn> columns() {
            return version.columns;
        }

        @Override
        public String uri() {
            return uri;
        }

        @Override
        public long version() {
            return version.info.version();
        }

        @Override
        public long rowCount() {
            return version.rows.size();
        }

        @Override
        public SnapshotScan scan(List<Integer> columns, List<ColumnRange> ranges) {
            if (closed) {
                throw new IllegalStateException("table is closed");
            }
            throwFailure();
            requests.add(new Request(columns, ranges));
            return new Scan(version, columns, ranges);
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                openTables--;
            }
        }
    }

    private final class Scan implements SnapshotScan {
        private final Version version;
        private final List<Integer> columns;
        private final List<ColumnRange> ranges;
        private int position = -1;
        private boolean closed;

        Scan(Version version, List<Integer> columns, List<ColumnRange> ranges) {
            this.version = version;
            this.columns = columns;
            this.ranges = ranges;
            openScans++;
        }

        @Override
        public boolean next() {
            do {
                onRow.run();
                throwFailure();
                position++;
            } while (position < version.rows.size() && !ignoresRanges && !isInRange(version.rows.get(position)));
            rowsRead++;
            return position < version.rows.size();
        }

        private boolean isInRange(@Nullable Object[] row) {
            return ranges.stream()
                    .allMatch(range ->
                            contains(version.columns().get(range.column()).type(), range, row[range.column()]));
        }

        @Override
        public @Nullable Object value(int column) {
            return version.rows.get(position)[columns.get(column)];
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                openScans--;
            }
        }
    }

    private static boolean contains(SqlType type, ColumnRange range, @Nullable Object value) {
        if (value == null) {
            return false;
        }
        int low = range.low() == null ? 1 : type.compare(value, range.low());
        int high = range.high() == null ? -1 : type.compare(value, range.high());
        return (low > 0 || (low == 0 && range.lowInclusive())) && (high < 0 || (high == 0 && range.highInclusive()));
    }
}
