package org.tarndb.planner.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotInfo;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.snapshot.VersionSelector;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.VersionReadView;

/**
 * An in-memory fake of the table snapshot provider, registered through {@link java.util.ServiceLoader}. It records
 * calls and can inject failures. All instances share their tables, so each test must use its own URIs.
 */
public final class MemorySnapshots implements SnapshotProvider {
    private static final Map<String, MemoryTable> TABLES = new ConcurrentHashMap<>();

    /** Returns the table at a URI, creating an empty entry if necessary. */
    static MemoryTable at(String uri) {
        return TABLES.computeIfAbsent(uri, MemoryTable::new);
    }

    private static MemoryTable access(SnapshotLocation location) {
        MemoryTable table = at(location.uri());
        table.options = location.options();
        table.throwFailure();
        return table;
    }

    @Override
    public PublicationService attach(PublicationService.Source source) {
        return (tables, location, takeoverId, call) -> {
            DatabaseVersion version = source.confirmed().get();
            return publish(call, version, tables.apply(version.catalog()), location);
        };
    }

    private static List<PublishedTable> publish(
            SnapshotCall call, DatabaseVersion version, List<TableDef> tables, SnapshotLocation location) {
        access(location);
        List<PublishedTable> published = new ArrayList<>();
        for (TableDef def : tables) {
            String uri = location.uri();
            if (tables.size() > 1) {
                uri += "/" + def.name().name().toLowerCase(Locale.ROOT);
            }
            MemoryTable table = at(uri);
            List<SnapshotColumn> columns = def.columns().stream()
                    .map(column -> new SnapshotColumn(column.name(), column.type(), column.nullable()))
                    .toList();
            List<@Nullable Object[]> rows = rows(call, version, def, table);
            MemoryTable.Version added = table.add(call.env(), columns, rows, version.csn());
            published.add(new PublishedTable(
                    def.name().name(), uri, added.info().version(), 1, rows.size(), 10L * rows.size()));
        }
        return published;
    }

    private static List<@Nullable Object[]> rows(
            SnapshotCall call, DatabaseVersion version, TableDef def, MemoryTable table) {

        List<@Nullable Object[]> rows = new ArrayList<>();
        RowCursor cursor = VersionReadView.of(version).table(def).scan(KeyRange.all(), false);

        while (cursor.next()) {

            table.onRow.run();
            call.cancellation().throwIfCancelled();
            rows.add(def.layout().decode(cursor.row()));
        }
        return rows;
    }

    @Override
    public void checkExpirable(SnapshotLocation location) {
        if (!at(location.uri()).isExpirable) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot expire snapshots at " + location);
        }
    }

    @Override
    public List<SnapshotInfo> list(SnapshotCall call, SnapshotLocation location) {
        MemoryTable table = access(location);
        table.find(new VersionSelector.Latest());
        return table.versions.stream().map(MemoryTable.Version::info).toList();
    }

    @Override
    public SnapshotTable open(SnapshotCall call, SnapshotLocation location, VersionSelector version) {
        MemoryTable table = access(location);
        call.cancellation().throwIfCancelled();
        table.cancellation = call.cancellation();
        table.opened.add(version);
        return table.open(version);
    }

    @Override
    public void tag(SnapshotCall call, SnapshotLocation location, String tag, VersionSelector version) {
        MemoryTable table = access(location);
        MemoryTable.Version tagged = table.find(version);
        untag(call, location, tag, true);
        table.retag(tagged, tag, true);
    }

    @Override
    public void untag(SnapshotCall call, SnapshotLocation location, String tag, boolean ifExists) {
        MemoryTable table = access(location);
        for (MemoryTable.Version version : table.versions) {
            if (version.info().tags().contains(tag)) {
                table.retag(version, tag, false);
                return;
            }
        }
        if (!ifExists) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, location + " has no tag '" + tag + "'");
        }
    }

    @Override
    public ExpiredSnapshots expire(
            SnapshotCall call, SnapshotLocation location, RetentionPolicy policy, @Nullable Duration orphansOlderThan) {
        MemoryTable table = access(location);
        table.find(new VersionSelector.Latest());
        table.policy = policy;
        table.orphansOlderThan = orphansOlderThan;
        int before = table.versions.size();
        int old = Math.max(0, before - policy.versions());
        table.versions.subList(0, old).removeIf(version -> version.info().tags().isEmpty());
        int expired = before - table.versions.size();
        return new ExpiredSnapshots(expired, expired, 100L * expired, 7);
    }

    @Override
    public void finalizePending(SnapshotCall call, SnapshotLocation to, List<TableDef> tables) {
        access(to);
    }

    static TarnException notFound(String location) {
        return new TarnException(ErrorCode.SNAPSHOT_NOT_FOUND, "nothing is published at " + location);
    }
}
