package org.tarndb.planner.undo;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.KeyLog.Change;
import org.tarndb.storage.catalog.KeyLog.Kind;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.statement.ChangedKeys;

/**
 * The reader of a table's {@link KeyLog}. It decides which keys of a migration's result still denote the same rows.
 * The caller must hold a pin.
 */
public final class KeyHistory {
    /** Stands for a row that the migration's result lacks, and for an unknown key. */
    private static final String NONE = "";

    /** The result of a log. The keys have the form of {@link ChangedKeys#keyOf}. */
    static final class State {
        /** Descriptions of the earlier rows that have another key. */
        final List<String> moved = new ArrayList<>();
        /** The keys that newer rows have taken. */
        final Set<String> reused = new TreeSet<>();
        /** The keys that a later migration may have given to newer rows. */
        final Set<String> doubtful = new TreeSet<>();

        boolean isIncomplete;
    }

    private final UndoneMigration migration;
    private final TableDef root;

    /** The rows after the migration, by the ID of their partition. */
    private final Map<Long, StoredRows> leaves = new HashMap<>();

    /** The migrations whose undos have returned the earlier rows to their keys. */
    private final Set<Long> cancelled = new HashSet<>();

    /** Those of them after whose undos the table had the same rows as before. Only computed if they have replaced keys. */
    private final Set<Long> reversed = new HashSet<>();

    /** The keys of rows that those migrations have inserted, and that their undos have kept. */
    private final Set<String> survivors = new HashSet<>();

    /** @param root a table after the migration that is not a partition */
    public KeyHistory(UndoneMigration migration, TableDef root, Cancellation cancellation) {
        this.migration = migration;
        this.root = root;
        for (TableDef table : migration.after().withPartitions(root)) {
            StoredRows rows = migration.rows(table.id(), true);
            if (rows != null && !table.isPartitioned()) {
                leaves.put(table.id(), rows);
            }
        }
        cancelled.add(migration.entry().id()); // An undo of this migration that has been undone in turn
        migration.forEachLaterUndo((later, undo) -> cancel(later, undo, cancellation));
    }

    private void cancel(UndoneMigration later, UndoneMigration undo, Cancellation cancellation) {
        if (!undo.point().tableIds().contains(root.id())) {
            return; // The rows that the later migration has inserted may remain.
        }
        long id = later.entry().id();
        cancelled.add(id);
        // No log shows what has happened to a key while the table had another.
        boolean isRekeyed = Lists.anyMatch(
                migration.point().keyLog(root.id()).changes(),
                change -> change.migrationId() == id && change.kind() == Kind.REKEYED);
        boolean isReversed = isRekeyed;
        for (StoredRows leaf : leaves.values()) {
            StoredRows earlier = later.rows(leaf.table().id(), false);
            StoredRows migrated = later.rows(leaf.table().id(), true);
            StoredRows restored = undo.rows(leaf.table().id(), true);
            if (earlier == null || migrated == null || restored == null) {
                isReversed = false;
            } else if (isRekeyed) {
                isReversed = isReversed && haveSameRows(earlier, restored, cancellation);
            } else {
                for (DiffCursor<byte[]> row = restored.changesSince(earlier, cancellation); row.next(); ) {
                    if (row.before() == null && migrated.get(row.key()) != null && leaf.get(row.key()) != null) {
                        survivors.add(ChangedKeys.keyOf(leaf.table(), row.key()));
                    }
                }
            }
        }
        if (isReversed) {
            reversed.add(id);
        }
    }

    private static boolean haveSameRows(StoredRows earlier, StoredRows later, Cancellation cancellation) {
        for (DiffCursor<byte[]> row = later.changesSince(earlier, cancellation); row.next(); ) {
            cancellation.throwIfCancelled();
            byte[] first = row.before();
            byte[] second = row.after();
            if (first == null || second == null || earlier.differs(first, later, second)) {
                return false;
            }
        }
        return true;
    }

    /** Replays the log of a version. */
    State at(DatabaseVersion version) {
        RestorePoint point = migration.pointIn(version);
        State state = new State();
        point.tables().stream()
                .filter(table -> leaves.containsKey(table.id()))
                .forEach(table -> state.moved.addAll(table.changedKeys()));
        boolean isRekeyed = false;
        // A row is named by the key that it had after the migration.
        Map<String, String> rowsByKey = new HashMap<>();
        Map<String, String> rowsInTransit = new HashMap<>();
        Map<String, String> keysByRow = new LinkedHashMap<>();
        for (Change change : point.keyLog(root.id()).changes()) {
            String key = change.key();
            if ((change.kind() == Kind.REKEYED ? reversed : cancelled).contains(change.migrationId())) {
                continue;
            }
            switch (change.kind()) {
                case UNLISTED -> state.isIncomplete = true;
                case REKEYED -> isRekeyed = true;
                case LEFT -> {
                    String row = Objects.requireNonNullElse(rowsByKey.put(key, NONE), key);
                    rowsInTransit.put(key, row);
                    keysByRow.put(row, NONE);
                    if (change.migrationId() == 0) { // The log would not show that an undo has returned the row.
                        state.reused.remove(key);
                    }
                }
                case TAKEN -> {
                    String row = Objects.requireNonNullElse(rowsInTransit.remove(change.from()), NONE);
                    rowsByKey.put(key, row);
                    keysByRow.put(row, key);
                    if (row.equals(key)) {
                        state.reused.remove(key);
                        state.doubtful.remove(key);
                    } else { // A stage also reports the rows that it later withdraws.
                        (change.migrationId() == 0 ? state.reused : state.doubtful).add(key);
                    }
                }
            }
        }
        survivors.forEach(key -> (key.equals(keysByRow.get(key)) ? state.doubtful : state.reused).add(key));
        state.reused.removeIf(key -> row(key) == null);
        state.doubtful.removeIf(key -> row(key) == null);
        if (isRekeyed) {
            state.moved.add("all rows of " + root.describe());
        } else {
            keysByRow.forEach((row, key) -> {
                if (!row.equals(key) && existedBefore(row)) {
                    state.moved.add(describeMove(row, key));
                }
            });
        }
        return state;
    }

    /** Returns the stored keys that newer rows have in a version of the table or a partition, in ascending order. */
    public List<byte[]> reusedKeys(DatabaseVersion version, TableDef leaf) {
        return at(version).reused.stream()
                .filter(key -> tableId(key) == leaf.id())
                .map(KeyHistory::rowKey)
                .toList();
    }

    private boolean existedBefore(String key) {
        StoredRows earlier = row(key) == null ? null : migration.rows(tableId(key), false);
        return earlier != null && earlier.get(rowKey(key)) != null;
    }

    private String describeMove(String from, String to) {
        TableDef table = leaf(from).table();
        if (to.equals(NONE)) {
            return table.hasPrimaryKey() ? RowText.key(table, rowKey(from)) : RowText.row(table, rowKey(from));
        }
        return tableId(to) == table.id()
                ? RowText.key(table, rowKey(from)) + " -> " + RowText.key(table, rowKey(to))
                : RowText.row(table, rowKey(from)) + " -> "
                        + migration.after().requireTable(tableId(to)).describe();
    }

    List<String> describe(Set<String> keys) {
        return keys.stream()
                .map(key -> leaf(key).describe(Objects.requireNonNull(row(key))))
                .toList();
    }

    private StoredRows leaf(String key) {
        return Objects.requireNonNull(leaves.get(tableId(key)));
    }

    private byte @Nullable [] row(String key) {
        return key.equals(NONE) || !leaves.containsKey(tableId(key))
                ? null
                : leaf(key).get(rowKey(key));
    }

    static long tableId(String key) {
        return Partitions.partitionId(KeyLog.decode(key));
    }

    static byte[] rowKey(String key) {
        return Partitions.rowKey(KeyLog.decode(key));
    }
}
