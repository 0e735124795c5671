package org.tarndb.txn.capture;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.RetainedTables;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogChange.ForgetMigrations.Extent;
import org.tarndb.txn.ddl.MigrationEntry;

/**
 * The history of migrations and the restore points in a database version. Like the change log, they follow from a
 * commit's record and the version before it, so the leader, recovery and followers agree. The entries are the rows of a
 * shadow table, keyed by ID. All methods require a pin.
 */
public final class MigrationLog {
    private static final int MAX_ENTRIES = 1000;
    private static final long MAX_BYTES = 4 << 20;

    /** Keeps trials, such as the console's checks, from displacing the committed and failed migrations. */
    private static final int MAX_ROLLED_BACK = 100;

    private MigrationLog() {}

    private static SortedStore rowsOf(DatabaseVersion version) {
        long id = version.catalog().historyId();
        return id == 0
                ? SortedStore.empty()
                : Objects.requireNonNull(version.table(id)).rows();
    }

    private static byte[] key(long id) {
        byte[] key = new byte[Long.BYTES];
        BigEndian.putLong(key, 0, id);
        return key;
    }

    private static MigrationEntry decode(byte[] row) {
        return RecordCodec.read(new ByteReader(row, "history of migrations"), MigrationEntry.class);
    }

    /** Returns the entries in ID order. */
    public static List<MigrationEntry> entries(DatabaseVersion version) {
        List<MigrationEntry> entries = new ArrayList<>();
        for (Cursor<byte[]> rows = rowsOf(version).cursor(KeyRange.all()); rows.next(); ) {
            entries.add(decode(rows.value()));
        }
        return entries;
    }

    public static @Nullable MigrationEntry find(DatabaseVersion version, long id) {
        byte[] row = rowsOf(version).get(key(id));
        return row == null ? null : decode(row);
    }

    /** Returns the highest ID, or 0. That entry is never removed. */
    public static long lastId(DatabaseVersion version) {
        Cursor<byte[]> rows = rowsOf(version).cursor(KeyRange.all(), true);
        return rows.next() ? ByteBuffer.wrap(rows.key()).getLong() : 0;
    }

    private static boolean hasRestorePoint(DatabaseVersion version, long id) {
        return version.catalog().restorePoints().stream().anyMatch(point -> point.migrationId() == id);
    }

    /**
     * Returns the IDs of the ended migrations without a restore point that leave no room for another entry. An undo
     * stays for as long as it could be repeated.
     */
    public static List<Long> excess(DatabaseVersion version) {
        SortedStore store = rowsOf(version);
        long bytes = store.heapBytes()
                + store.runs().stream().mapToLong(Run::contentBytes).sum();
        if (bytes > MAX_BYTES) { // That is only an upper bound.
            bytes = 0;
            for (Cursor<byte[]> rows = store.cursor(KeyRange.all()); rows.next(); ) {
                bytes += rows.value().length;
            }
        }
        List<Long> ids = new ArrayList<>();
        Cursor<byte[]> rows = store.cursor(KeyRange.all());
        for (long count = store.size(); (count >= MAX_ENTRIES || bytes > MAX_BYTES) && rows.next(); count--) {
            long id = ByteBuffer.wrap(rows.key()).getLong();
            bytes -= rows.value().length;
            if (!hasRestorePoint(version, id)) {
                MigrationEntry entry = decode(rows.value());
                if (!entry.isRunning() && !(entry.csn() != 0 && hasRestorePoint(version, entry.undoneId()))) {
                    ids.add(id);
                }
            }
        }
        return ids;
    }

    /** Returns the IDs of the rolled back migrations that leave no room for another one. */
    public static List<Long> excessRolledBack(DatabaseVersion version) {
        List<Long> ids = entries(version).stream()
                .filter(entry -> entry.outcome() == MigrationEntry.Outcome.ROLLED_BACK)
                .map(MigrationEntry::id)
                .toList();
        return ids.subList(0, Math.max(0, ids.size() + 1 - MAX_ROLLED_BACK));
    }

    /**
     * Returns the version after a commit with the history and the restore points that its changes describe. Reads no
     * row of another table.
     */
    public static DatabaseVersion apply(
            DatabaseVersion before, DatabaseVersion after, List<CatalogChange> changes, long csn, long micros) {
        DatabaseVersion version = after;
        for (int i = 0; i < changes.size(); i++) {
            CatalogChange change = changes.get(i);
            if (change instanceof CatalogChange.RecordMigration record) {
                version = record(before, version, record, csn, micros);
            } else if (change instanceof CatalogChange.ForgetMigrations forget) {
                version = forget(version, forget);
            } else if (change instanceof CatalogChange.RecordChangedKeys keys) {
                List<RestorePoint> points = new ArrayList<>(version.catalog().restorePoints());
                points.replaceAll(point -> withKeys(point, keys, committedIn(changes)));
                version = withPoints(version, points);
            }
        }
        return version;
    }

    private static @Nullable MigrationEntry committedIn(List<CatalogChange> changes) {
        for (CatalogChange change : changes) {
            if (change instanceof CatalogChange.RecordMigration record
                    && record.entry().outcome() == MigrationEntry.Outcome.COMMITTED) {
                return record.entry();
            }
        }
        return null;
    }

    /** Adds the key changes of a commit. The rows that an undo inserts are the earlier ones, so they take no key. */
    private static RestorePoint withKeys(
            RestorePoint point, CatalogChange.RecordChangedKeys keys, @Nullable MigrationEntry writer) {
        long undoneId = writer == null ? 0 : writer.undoneId();
        RestorePoint result = point;
        List<KeyLog.Change> added = new ArrayList<>();
        for (CatalogChange.RecordChangedKeys.Row row : keys.rows()) {
            KeyLog.Change change = row.change();
            if (row.migrationId() != point.migrationId()) {
                continue;
            } else if (change == null) {
                result = result.withChangedKey(row.tableId(), row.description());
            } else if (undoneId == 0 || change.kind() != KeyLog.Kind.TAKEN) {
                added.add(change);
            }
        }
        return added.isEmpty()
                ? result
                : result.withKeyChanges(added, writer == null || undoneId != 0 ? undoneId : writer.id());
    }

    private static DatabaseVersion record(
            DatabaseVersion before,
            DatabaseVersion after,
            CatalogChange.RecordMigration change,
            long csn,
            long micros) {
        MigrationEntry entry = change.entry();
        MigrationEntry old = find(after, entry.id());
        boolean commits = entry.outcome() == MigrationEntry.Outcome.COMMITTED;
        if (old != null && !old.isRunning()) {
            return after;
        }
        DatabaseVersion version = after;
        if (version.catalog().historyId() == 0) {
            TableDef table = TableDef.builder(
                            change.historyId(), new ObjectName(Catalog.PG_CATALOG, "migration_history"))
                    .columns(List.of(new ColumnDef("data", SqlType.BYTEA, false, null)))
                    .build();
            version = version.withCatalog(version.catalog().withShadow(table).withMigrations(table.id(), List.of()))
                    .withTable(table.id(), TableVersion.empty());
        }
        version = put(version, commits ? entry.committedAt(csn, micros) : entry);
        List<RestorePoint.Table> tables = change.tables();
        if (tables == null) {
            return version;
        }
        for (RestorePoint.Table table : tables) {
            version = retain(version, table.beforeId(), before, table.id());
            version =
                    table.afterId() == table.beforeId() ? version : retain(version, table.afterId(), after, table.id());
        }
        Catalog later = withoutJobs(after.catalog());
        Catalog earlier = withoutBuilds(withoutJobs(before.catalog()), later);
        List<RestorePoint> points = new ArrayList<>(version.catalog().restorePoints());
        points.add(new RestorePoint(
                entry.id(), entry.origin().userId(), change.loss(), csn, micros, earlier, later, tables));
        return withPoints(version, points);
    }

    private static DatabaseVersion retain(DatabaseVersion version, long id, DatabaseVersion source, long tableId) {
        TableVersion data = source.table(tableId);
        return data == null || data.rows().isEmpty()
                ? version
                : RetainedTables.retain(version, id, source, tableId, Map.of(RestorePoint.OPTION, ""));
    }

    private static Catalog withoutJobs(Catalog catalog) {
        Catalog result = catalog.definitionsOnly();
        for (TableDef table : catalog.tablesWithJobs()) {
            result = result.withTable(table.jobs().complete(table.jobs().completedId()).toBuilder()
                    .statementJob(null, table.jobs().completedStatementId())
                    .build());
        }
        return result;
    }

    /** Removes the indexes and foreign keys that a commit activates, because its migration has added them. */
    private static Catalog withoutBuilds(Catalog before, Catalog after) {
        Catalog result = before;
        for (long id : before.idsNotSharedWith(after)) {
            if (before.object(id) instanceof TableDef old && after.object(id) instanceof TableDef table) {
                for (ForeignKeyDef key : old.foreignKeys()) {
                    ForeignKeyDef now = table.foreignKey(key.id());
                    IndexDef index = old.index(key.supportingIndexId());
                    if (!key.isActive() && now != null && now.isActive()) {
                        result = result.withoutForeignKey(id, key.id());
                        result = index != null && index.isOwnedByForeignKey() ? result.withoutIndex(index) : result;
                    }
                }
                for (IndexDef index : old.indexes()) {
                    IndexDef now = table.index(index.id());
                    result = !index.isActive() && now != null && now.isActive() ? result.withoutIndex(index) : result;
                }
            }
        }
        return result;
    }

    private static DatabaseVersion put(DatabaseVersion version, MigrationEntry entry) {
        ByteWriter out = new ByteWriter();
        RecordCodec.write(out, MigrationEntry.class, entry);
        return withRows(version, rowsOf(version).put(key(entry.id()), out.toBytes()));
    }

    private static DatabaseVersion withRows(DatabaseVersion version, SortedStore rows) {
        return version.withTable(
                version.catalog().historyId(), TableVersion.empty().withRows(rows));
    }

    private static DatabaseVersion withPoints(DatabaseVersion version, List<RestorePoint> points) {
        return version.withCatalog(
                version.catalog().withMigrations(version.catalog().historyId(), points));
    }

    private static DatabaseVersion forget(DatabaseVersion original, CatalogChange.ForgetMigrations change) {
        DatabaseVersion version = release(original, point -> change.ids().contains(point.migrationId()));
        for (long id : change.ids()) {
            MigrationEntry entry = change.extent() == Extent.RESTORE_POINT ? null : find(version, id);
            if (entry != null) {
                version = change.extent() == Extent.TEXT
                        ? put(version, entry.withoutText())
                        : withRows(version, rowsOf(version).remove(key(id)));
            }
        }
        return version;
    }

    private static DatabaseVersion release(DatabaseVersion original, Predicate<RestorePoint> released) {
        DatabaseVersion version = original;
        List<RestorePoint> kept = new ArrayList<>();
        for (RestorePoint point : original.catalog().restorePoints()) {
            if (!released.test(point)) {
                kept.add(point);
                continue;
            }
            for (RestorePoint.Table table : point.tables()) {
                version = RetainedTables.release(RetainedTables.release(version, table.beforeId()), table.afterId());
            }
        }
        return kept.size() == original.catalog().restorePoints().size() ? original : withPoints(version, kept);
    }

    /** Returns a version without the history and the restore points, for a copy that starts another history. */
    public static DatabaseVersion without(DatabaseVersion original) {
        long id = original.catalog().historyId();
        if (id == 0) {
            return original;
        }
        DatabaseVersion version = RetainedTables.release(release(original, point -> true), id);
        return version.withCatalog(version.catalog().withMigrations(0, List.of()));
    }
}
