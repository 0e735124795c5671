package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.KeyLog.Change;
import org.tarndb.storage.catalog.KeyLog.Kind;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferencedColumns;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys.Row;
import org.tarndb.txn.shared.RestorePoints;

/**
 * The changes that a transaction's commit adds to the {@linkplain KeyLog key logs} of restore points. All methods that
 * take a version require a pin. Not thread-safe.
 *
 * <p>The tip has every earlier change of a key, because the caller has locked its row.
 */
public final class ChangedKeys {
    /** Beyond this many changes, a transaction only marks logs as incomplete. */
    private static final int MAX_ROWS = 20 * KeyLog.MAX_WEIGHT;

    /** A committed log with the transaction's own changes. */
    private final class Log {
        final long migrationId;
        final long id;
        KeyLog committed = KeyLog.EMPTY;
        private final Map<String, Change> own = new HashMap<>();
        private int ownWeight;

        Log(long migrationId, long id) {
            this.migrationId = migrationId;
            this.id = id;
            for (Row row : rows.values()) {
                Change change = Objects.requireNonNull(row.change());
                if (row.migrationId() == migrationId && change.logId() == id) {
                    count(change);
                }
            }
        }

        private void count(Change change) {
            own.put(change.key(), change);
            ownWeight += change.weight();
        }

        @Nullable
        Change last(String key) {
            return own.getOrDefault(key, committed.last().get(key));
        }

        boolean isOpen() {
            return last(Kind.UNLISTED.name()) == null;
        }

        void add(Kind kind, String key, String from, boolean isOfStage) {
            add(new Change(id, kind, key, from, 0), isOfStage);
        }

        /** Adds a change unless it is a repetition or irrelevant. If there is no room, marks the log as incomplete. */
        void add(Change change, boolean isOfStage) {
            if ((change.from().isEmpty() && change.equals(last(change.key())))
                    || (change.kind() == Kind.LEFT && committed.exceedsCeiling(change.key()))) {
                return;
            }
            boolean fits = change.kind() == Kind.REKEYED
                    || (committed.weight() + ownWeight + change.weight() <= KeyLog.MAX_WEIGHT
                            && rows.size() < MAX_ROWS);
            Change added = fits ? change : new Change(id, Kind.UNLISTED);
            int position = isOfStage ? Math.min(0, rows.isEmpty() ? 0 : rows.firstKey()) - 1 : positions.getAsInt();
            rows.put(position, new Row(migrationId, 0, "", added));
            count(added);
        }
    }

    /** A table whose rows a restore point keeps. */
    private record Kept(Log log, RestorePoint.Table table, boolean keepsColumns) {
        /** Returns whether the migration has inserted or changed a row. */
        boolean isAffected(DatabaseVersion tip, byte[] key) {
            try {
                byte[] after = row(tip.table(table.afterId()), key);
                return after != null && !(keepsColumns && Arrays.equals(row(tip.table(table.beforeId()), key), after));
            } catch (TarnException e) {
                FileErrors.requireDamage(e); // A damaged restore point must not fail the application's writes.
                return true;
            }
        }

        private static byte @Nullable [] row(@Nullable TableVersion data, byte[] key) {
            return data == null ? null : data.rows().get(key);
        }
    }

    /**
     * A key whose references the undo of a migration may restore.
     *
     * @param ordinals see {@link ReferencedColumns#ordinalsIn}
     */
    private record Parent(
            Log log,
            ReferencedColumns columns,
            KeyCodec codec,
            @Nullable List<Integer> ordinals) {}

    private record Watchers(TableDef table, List<Kept> kept, List<Parent> parents) {}

    private record LogId(long migrationId, long id) {}

    private final IntSupplier positions;

    /** The rows by their positions. A stage outlasts the rollback of its sandbox, so its rows have negative ones. */
    private final TreeMap<Integer, Row> rows = new TreeMap<>();

    // Derived from the points and the rows.
    private final Map<Long, Watchers> watchers = new HashMap<>();
    private final Map<LogId, Log> logs = new HashMap<>();

    private List<RestorePoint> points = List.of();

    /** @param positions returns a new position among the transaction's key moves, to which savepoints refer */
    ChangedKeys(IntSupplier positions) {
        this.positions = positions;
    }

    /** Returns the form of a row's key in a log. */
    public static String keyOf(TableDef table, byte[] key) {
        return KeyLog.encode(Partitions.qualify(key, table.id()));
    }

    /** Reports that a row is leaving its key for another, or its partition. */
    public void onLeft(DatabaseVersion tip, TableDef table, byte[] key) {
        for (Kept kept : watchersOf(tip, table).kept) {
            if (kept.log.isOpen() && (kept.log.last(keyOf(table, key)) != null || kept.isAffected(tip, key))) {
                kept.log.add(Kind.LEFT, keyOf(table, key), "", false);
            }
        }
    }

    /**
     * Reports that a row is taking an unused key.
     *
     * @param from the {@linkplain #keyOf key} that the row has left, or an empty string for a new row
     */
    public void onTaken(DatabaseVersion tip, TableDef table, byte[] key, String from, boolean isOfStage) {
        for (Kept kept : watchersOf(tip, table).kept) {
            Log log = kept.log;
            if (log.isOpen()) {
                String name = keyOf(table, key);
                boolean isFollowed = log.last(from) != null;
                if (isFollowed || log.last(name) != null || kept.isAffected(tip, key)) {
                    log.add(Kind.TAKEN, name, isFollowed ? from : "", isOfStage);
                }
            }
        }
    }

    /** Reports that any row of a table may get another primary key. */
    public void onRekeyed(DatabaseVersion tip, TableDef table) {
        watchersOf(tip, table).kept.forEach(kept -> kept.log.add(new Change(kept.log.id, Kind.REKEYED), false));
    }

    /**
     * Reports the update or the deletion of a row that may be referenced.
     *
     * @param oldRow returns the row's values by ordinal
     * @param newRow null if the row leaves the table
     */
    public void onParentWritten(
            DatabaseVersion tip,
            TableDef table,
            IntFunction<@Nullable Object> oldRow,
            @Nullable IntFunction<@Nullable Object> newRow,
            boolean isOfStage) {
        for (Parent parent : watchersOf(tip, table).parents) {
            if (!parent.log.isOpen()) {
                continue;
            }
            List<Integer> ordinals = parent.ordinals;
            if (ordinals == null) {
                parent.log.add(new Change(parent.log.id, Kind.UNLISTED), isOfStage);
                continue;
            }
            byte[] key = keyOf(parent, ordinals, oldRow);
            if (key != null && (newRow == null || !Arrays.equals(key, keyOf(parent, ordinals, newRow)))) {
                parent.log.add(Kind.LEFT, KeyLog.encode(key), "", isOfStage);
            }
        }
    }

    /**
     * Reports a removed key that no row references. The migration that has removed its references may have committed
     * after {@link #onParentWritten}.
     */
    public void onUnreferenced(
            DatabaseVersion tip, TableDef table, ForeignKeyDef foreignKey, byte[] key, boolean isOfStage) {
        for (Parent parent : watchersOf(tip, table).parents) {
            if (parent.log.isOpen()
                    && parent.columns.equals(ReferencedColumns.of(foreignKey))
                    && parent.ordinals != null) {
                parent.log.add(Kind.LEFT, KeyLog.encode(key), "", isOfStage);
            }
        }
    }

    private static byte @Nullable [] keyOf(Parent parent, List<Integer> ordinals, IntFunction<@Nullable Object> row) {
        @Nullable Object[] values = new @Nullable Object[ordinals.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = row.apply(ordinals.get(i));
            if (values[i] == null) {
                return null;
            }
        }
        return parent.codec.encode(values);
    }

    /**
     * Reports that all rows of a table that may be referenced lose their values.
     *
     * @param ordinal the only column whose values change, or -1
     */
    public void onParentsReplaced(DatabaseVersion tip, TableDef table, int ordinal) {
        for (Parent parent : watchersOf(tip, table).parents) {
            if (ordinal < 0 || parent.ordinals == null || parent.ordinals.contains(ordinal)) {
                parent.log.add(new Change(parent.log.id, Kind.UNLISTED), false);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // A catalog shares the list until a restore point changes.
    private Watchers watchersOf(DatabaseVersion tip, TableDef table) {
        if (points != tip.catalog().restorePoints()) {
            points = tip.catalog().restorePoints();
            watchers.clear();
        }
        Watchers found = watchers.get(table.id());
        if (found == null || found.table != table) {
            found = find(table);
            watchers.put(table.id(), found);
        }
        return found;
    }

    private Watchers find(TableDef current) {
        long tableId = current.id();
        Watchers found = new Watchers(current, new ArrayList<>(), new ArrayList<>());
        for (RestorePoint point : points) {
            if (!(point.before().object(tableId) instanceof TableDef earlier)) {
                continue;
            }
            for (RestorePoint.Table table : point.tables()) {
                if (table.id() == tableId && point.after().object(tableId) instanceof TableDef later) {
                    boolean keepsColumns = RestorePoints.keepsColumns(point.before(), point.after(), tableId);
                    List<TableDef> levels = point.after().withAncestors(later);
                    if (!keepsColumns || table.beforeId() != table.afterId() || levels.size() > 1) {
                        found.kept.add(new Kept(
                                log(point, levels.get(levels.size() - 1).id()), table, keepsColumns));
                    }
                }
            }
            for (ReferencedColumns columns : point.parents()) {
                if (point.before().withAncestors(earlier).stream().anyMatch(level -> level.id() == columns.tableId())) {
                    found.parents.add(new Parent(
                            log(point, columns.logId()),
                            columns,
                            columns.codec(point.before()),
                            columns.ordinalsIn(current, point.before())));
                }
            }
        }
        return found;
    }

    private Log log(RestorePoint point, long id) {
        Log log = logs.computeIfAbsent(new LogId(point.migrationId(), id), key -> new Log(key.migrationId, id));
        log.committed = point.keyLog(id);
        return log;
    }

    /** Rolls back the rows from a position on. */
    void truncate(int position) {
        while (!rows.isEmpty() && rows.lastKey() >= position) {
            rows.pollLastEntry();
            watchers.clear();
            logs.clear();
        }
    }

    /** Returns the changes of the transaction's commit with the rows. */
    Changes addTo(Changes changes) {
        return rows.isEmpty() ? changes : changes.with(new RecordChangedKeys(List.copyOf(rows.values())));
    }
}
