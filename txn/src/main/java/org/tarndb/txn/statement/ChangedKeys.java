package org.tarndb.txn.statement;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.KeyLog.Change;
import org.tarndb.storage.catalog.KeyLog.Kind;
import org.tarndb.storage.catalog.KeyWatchers.Kept;
import org.tarndb.storage.catalog.KeyWatchers.Parent;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferencedColumns;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys.Row;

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
        final KeyLog committed;

        Log(DatabaseVersion tip, int position, long id) {
            RestorePoint point = tip.catalog().restorePoints().get(position);
            this.migrationId = point.migrationId();
            this.id = id;
            this.committed = point.keyLog(id);
        }

        private @Nullable Own own() {
            return rows.isEmpty() ? null : owned.get(new LogId(migrationId, id));
        }

        @Nullable
        Change last(String key) {
            Own own = own();
            Change change = own == null ? null : own.last.get(key);
            return change == null ? committed.last().get(key) : change;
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
            Own own = own();
            boolean fits = change.kind() == Kind.REKEYED
                    || (committed.weight() + (own == null ? 0 : own.weight) + change.weight() <= KeyLog.MAX_WEIGHT
                            && rows.size() < MAX_ROWS);
            Change added = fits ? change : new Change(id, Kind.UNLISTED);
            int position = isOfStage ? Math.min(0, rows.isEmpty() ? 0 : rows.firstKey()) - 1 : positions.getAsInt();
            Row row = new Row(migrationId, 0, "", added);
            rows.put(position, row);
            count(row);
        }
    }

    /** The transaction's changes to one log. */
    private static final class Own {
        final Map<String, Change> last = new HashMap<>();
        int weight;
    }

    private record LogId(long migrationId, long id) {}

    private final IntSupplier positions;

    /** The rows by their positions. A stage outlasts the rollback of its sandbox, so its rows have negative ones. */
    private final TreeMap<Integer, Row> rows = new TreeMap<>();

    /** The position of the first {@link #onReassigned} for each table ID. */
    private final Map<Long, Integer> reassigned = new HashMap<>();

    /** The IDs of the tables that {@link #onRenumbered} has reported, even if that has been rolled back. */
    private final Set<Long> renumbered = new HashSet<>();

    /** Derived from the rows. */
    private final Map<LogId, Own> owned = new HashMap<>();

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
        String name = keyOf(table, key);
        for (Kept kept : tip.catalog().keyWatchers(table).kept()) {
            Log log = new Log(tip, kept.point(), kept.logId());
            if (log.isOpen() && (log.last(name) != null || isAffected(tip, kept, key, false))) {
                log.add(Kind.LEFT, name, "", false);
            }
        }
    }

    /**
     * Reports that a row is taking an unused key.
     *
     * @param from the {@linkplain #keyOf key} that the row has left, or an empty string for a new row
     */
    public void onTaken(DatabaseVersion tip, TableDef table, byte[] key, String from, boolean isOfStage) {
        String name = keyOf(table, key);
        for (Kept kept : tip.catalog().keyWatchers(table).kept()) {
            Log log = new Log(tip, kept.point(), kept.logId());
            if (log.isOpen()) {
                boolean isFollowed = log.last(from) != null;
                if (isFollowed || log.last(name) != null || isAffected(tip, kept, key, kept.hasReferences())) {
                    log.add(Kind.TAKEN, name, isFollowed ? from : "", isOfStage);
                }
            }
        }
    }

    /** Returns whether the migration has inserted or changed a row, or if any row counts, whether it has left one. */
    private static boolean isAffected(DatabaseVersion tip, Kept kept, byte[] key, boolean anyCounts) {
        try {
            byte[] after = row(tip.table(kept.table().afterId()), key);
            return after != null
                    && (anyCounts
                            || !kept.keepsColumns()
                            || !Arrays.equals(row(tip.table(kept.table().beforeId()), key), after));
        } catch (TarnException e) {
            FileErrors.requireDamage(e); // A damaged restore point must not fail the application's writes.
            return true;
        }
    }

    private static byte @Nullable [] row(@Nullable TableVersion data, byte[] key) {
        return data == null ? null : data.rows().get(key);
    }

    /** Reports that a row is taking the key of a committed row, which the transaction has removed. */
    public void onReassigned(TableDef table, boolean isOfStage) {
        if (isOfStage) {
            reassigned.put(table.id(), -1);
        } else if (!reassigned.containsKey(table.id())) {
            reassigned.put(table.id(), positions.getAsInt());
        }
    }

    /** Returns the IDs of those tables, for the transaction's own restore point. */
    public Set<Long> reassignedTables() {
        return reassigned.keySet();
    }

    public Set<Long> renumberedTables() {
        return renumbered;
    }

    /** Reports that a unique value may pass to a row with another primary key. */
    public void onRenumbered(long tableId) {
        renumbered.add(tableId);
    }

    /** Reports that any row of a table may get another primary key. */
    public void onRekeyed(DatabaseVersion tip, TableDef table) {
        onReassigned(table, false);
        for (Kept kept : tip.catalog().keyWatchers(table).kept()) {
            new Log(tip, kept.point(), kept.logId()).add(new Change(kept.logId(), Kind.REKEYED), false);
        }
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
        for (Parent parent : tip.catalog().keyWatchers(table).parents()) {
            List<Integer> ordinals = parent.ordinals();
            if (ordinals == null) {
                addToLogs(tip, parent, Kind.UNLISTED, Kind.UNLISTED.name(), isOfStage);
                continue;
            }
            byte[] key = keyOf(parent, ordinals, oldRow);
            if (key != null && (newRow == null || !Arrays.equals(key, keyOf(parent, ordinals, newRow)))) {
                addToLogs(tip, parent, Kind.LEFT, KeyLog.encode(key), isOfStage);
            }
        }
    }

    /**
     * Reports a removed key that no row references. The migration that has removed its references may have committed
     * after {@link #onParentWritten}.
     */
    public void onUnreferenced(
            DatabaseVersion tip, TableDef table, ForeignKeyDef foreignKey, byte[] key, boolean isOfStage) {
        for (Parent parent : tip.catalog().keyWatchers(table).parents()) {
            if (parent.columns().equals(ReferencedColumns.of(foreignKey)) && parent.ordinals() != null) {
                addToLogs(tip, parent, Kind.LEFT, KeyLog.encode(key), isOfStage);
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
        return parent.codec().encode(values);
    }

    /**
     * Reports that all rows of a table that may be referenced lose their values.
     *
     * @param ordinal the only column whose values change, or -1
     */
    public void onParentsReplaced(DatabaseVersion tip, TableDef table, int ordinal) {
        for (Parent parent : tip.catalog().keyWatchers(table).parents()) {
            List<Integer> ordinals = parent.ordinals();
            if (ordinal < 0 || ordinals == null || ordinals.contains(ordinal)) {
                addToLogs(tip, parent, Kind.UNLISTED, Kind.UNLISTED.name(), false);
            }
        }
    }

    /** Adds a change to each open log of a referenced key. */
    private void addToLogs(DatabaseVersion tip, Parent parent, Kind kind, String key, boolean isOfStage) {
        for (int point : parent.points()) {
            Log log = new Log(tip, point, parent.columns().logId());
            if (log.isOpen()) {
                log.add(kind, key, "", isOfStage);
            }
        }
    }

    private void count(Row row) {
        Change change = Objects.requireNonNull(row.change());
        Own own = owned.computeIfAbsent(new LogId(row.migrationId(), change.logId()), id -> new Own());
        own.last.put(change.key(), change);
        own.weight += change.weight();
    }

    /** Rolls back the rows from a position on. */
    void truncate(int position) {
        reassigned.values().removeIf(first -> first >= position);
        if (!rows.isEmpty() && rows.lastKey() >= position) {
            rows.tailMap(position).clear();
            owned.clear();
            rows.values().forEach(this::count);
        }
    }

    /** Returns the changes of the transaction's commit with the rows. */
    Changes addTo(Changes changes) {
        return rows.isEmpty() ? changes : changes.with(new RecordChangedKeys(List.copyOf(rows.values())));
    }
}
