package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys.Row;
import org.tarndb.txn.ddl.CatalogChange.RecordMigration;
import org.tarndb.txn.shared.RestorePoints;

/**
 * The keys that a transaction has separated from the rows that a migration changed: a row has left its key or
 * partition, or another row has taken the key. An undo pairs rows by their keys, so the commit lists these keys in that
 * migration's restore point. Not thread-safe.
 *
 * <p>The tip has every restore point that matters, because a row's lock keeps later migrations from changing it.
 */
public final class ChangedKeys {
    private static final int MAX_DESCRIPTION_LENGTH = 400;

    /** Beyond this many rows, a transaction adds only the first one to each list. */
    private static final int MAX_ROWS = 100;

    /** The changed or the reused keys of a table of a restore point. */
    private record KeyList(long migrationId, RestorePoint.Table table, boolean keepsColumns, boolean isReused) {
        boolean isAffected(DatabaseVersion tip, byte[] key) {
            try {
                byte[] after = row(tip.table(table.afterId()), key);
                if (after == null) {
                    return false;
                }
                byte[] before = row(tip.table(table.beforeId()), key);
                // The undo would delete a newer row that equals an inserted one.
                return before == null ? isReused : !(keepsColumns && Arrays.equals(before, after));
            } catch (TarnException e) {
                FileErrors.requireDamage(e); // A damaged restore point must not fail the application's writes.
                return true;
            }
        }

        private static byte @Nullable [] row(@Nullable TableVersion data, byte[] key) {
            return data == null ? null : data.rows().get(key);
        }
    }

    private final IntSupplier positions;

    /** The rows by their positions. A stage outlasts the rollback of its sandbox, so its rows have negative ones. */
    private final TreeMap<Integer, Row> rows = new TreeMap<>();

    /** The lists of {@link #points} that have room, by table ID. */
    private final Map<Long, List<KeyList>> open = new HashMap<>();

    private List<RestorePoint> points = List.of();

    /** @param positions returns a new position among the transaction's key moves, to which savepoints refer */
    ChangedKeys(IntSupplier positions) {
        this.positions = positions;
    }

    /**
     * Reports a locked key that a row is leaving for another. Requires a pin.
     *
     * @param key null if any row of the table may get another key
     */
    public void add(DatabaseVersion tip, long tableId, byte @Nullable [] key, Supplier<String> description) {
        openLists(tip, tableId)
                .removeIf(list -> !list.isReused
                        && (key == null || list.isAffected(tip, key))
                        && fill(list, description.get(), positions));
    }

    /** Reports an unused primary key that a row is taking. Requires a pin. */
    public void addTaken(DatabaseVersion tip, TableDef table, byte[] key, boolean isOfStage) {
        for (Iterator<KeyList> lists = openLists(tip, table.id()).iterator(); lists.hasNext(); ) {
            KeyList list = lists.next();
            if (list.isReused
                    && list.isAffected(tip, key)
                    && fill(list, RowText.key(table, key), isOfStage ? this::stagePosition : positions)) {
                lists.remove();
            }
        }
    }

    private int stagePosition() {
        return -1 - rows.headMap(0).size();
    }

    @SuppressWarnings("ReferenceEquality") // A catalog shares the list until a restore point changes.
    private List<KeyList> openLists(DatabaseVersion tip, long tableId) {
        if (points != tip.catalog().restorePoints()) {
            points = tip.catalog().restorePoints();
            open.clear();
        }
        return open.computeIfAbsent(tableId, this::find);
    }

    private List<KeyList> find(long tableId) {
        List<KeyList> found = new ArrayList<>();
        for (RestorePoint point : points) {
            for (RestorePoint.Table table : point.tables()) {
                if (table.id() == tableId && point.before().object(tableId) != null) {
                    boolean keepsColumns = RestorePoints.keepsColumns(point.before(), point.after(), tableId);
                    found.add(new KeyList(point.migrationId(), table, keepsColumns, false));
                    found.add(new KeyList(point.migrationId(), table, keepsColumns, true));
                }
            }
        }
        found.removeIf(list -> (list.keepsColumns && list.table.beforeId() == list.table.afterId()) || isFull(list));
        return found;
    }

    /** Adds a row to a list unless it is there, and returns whether that has made the list full. */
    private boolean fill(KeyList list, String description, IntSupplier position) {
        Row row = new Row(list.migrationId, list.table.id(), abbreviate(description), list.isReused);
        if (list.table.keys(list.isReused).contains(row.description()) || rows.containsValue(row)) {
            return false;
        }
        rows.put(position.getAsInt(), row);
        return isFull(list);
    }

    private boolean isFull(KeyList list) {
        int count = list.table.keys(list.isReused).size();
        for (Row row : rows.values()) {
            if (row.migrationId() == list.migrationId
                    && row.tableId() == list.table.id()
                    && row.isReused() == list.isReused) {
                count++;
            }
        }
        return count >= (rows.size() < MAX_ROWS ? RestorePoint.MAX_CHANGED_KEYS : 1);
    }

    private static String abbreviate(String text) {
        return text.length() <= MAX_DESCRIPTION_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_DESCRIPTION_LENGTH / 2)) + "...";
    }

    /** Rolls back the rows from a position on. */
    void truncate(int position) {
        while (!rows.isEmpty() && rows.lastKey() >= position) {
            open.remove(rows.pollLastEntry().getValue().tableId());
        }
    }

    /** Returns the changes of the transaction's commit with the rows. An undo returns keys to their earlier rows. */
    Changes addTo(Changes changes) {
        if (rows.isEmpty()) {
            return changes;
        }
        boolean isUndo = changes.catalogChanges().stream()
                .anyMatch(change -> change instanceof RecordMigration record
                        && record.entry().undoneId() != 0);
        List<Row> listed = rows.values().stream()
                .filter(row -> !(isUndo && row.isReused()))
                .toList();
        return listed.isEmpty() ? changes : changes.with(new RecordChangedKeys(listed));
    }
}
