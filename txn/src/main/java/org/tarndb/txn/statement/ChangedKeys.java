package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys.Row;
import org.tarndb.txn.shared.RestorePoints;

/**
 * The rows that a transaction has given another key or partition after a migration changed or dropped their values. An
 * undo pairs rows by their keys, so the commit lists these rows in that migration's restore point. Not thread-safe.
 *
 * <p>The tip has every restore point that matters, because a row's lock keeps later migrations from changing it.
 */
public final class ChangedKeys {
    private static final int MAX_DESCRIPTION_LENGTH = 400;

    /** Beyond this many rows, a transaction lists only the first one for each table of a restore point. */
    private static final int MAX_ROWS = 100;

    /** A table of a restore point. */
    private record Kept(long migrationId, RestorePoint.Table table, boolean keepsColumns) {
        boolean isAffected(DatabaseVersion tip, byte[] key) {
            try {
                byte[] after = row(tip.table(table.afterId()), key);
                byte[] before = after == null ? null : row(tip.table(table.beforeId()), key);
                return before != null && !(keepsColumns && Arrays.equals(before, after));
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

    /** The rows by their positions. */
    private final TreeMap<Integer, Row> rows = new TreeMap<>();

    /** The numbers of rows, by migration ID and table ID. */
    private final Map<List<Long>, Integer> counts = new HashMap<>();

    /** The tables of {@link #points} that can list more rows, by table ID. */
    private final Map<Long, List<Kept>> open = new HashMap<>();

    private List<RestorePoint> points = List.of();

    /** @param positions returns a new position among the transaction's key moves, to which savepoints refer */
    ChangedKeys(IntSupplier positions) {
        this.positions = positions;
    }

    /**
     * Reports a locked key that a row is leaving, or taking in place of another. Requires a pin.
     *
     * @param key null if any row of the table may get another key
     */
    @SuppressWarnings("ReferenceEquality") // A catalog shares the list until a restore point changes.
    public void add(DatabaseVersion tip, long tableId, byte @Nullable [] key, Supplier<String> description) {
        if (points != tip.catalog().restorePoints()) {
            points = tip.catalog().restorePoints();
            open.clear();
        }
        open.computeIfAbsent(tableId, this::find).removeIf(kept -> {
            if (key != null && !kept.isAffected(tip, key)) {
                return false;
            }
            rows.put(positions.getAsInt(), new Row(kept.migrationId, tableId, abbreviate(description.get())));
            counts.merge(List.of(kept.migrationId, tableId), 1, Integer::sum);
            return isFull(kept.migrationId, kept.table);
        });
    }

    private List<Kept> find(long tableId) {
        List<Kept> found = new ArrayList<>();
        for (RestorePoint point : points) {
            for (RestorePoint.Table table : point.tables()) {
                if (table.id() == tableId && !isFull(point.migrationId(), table)) {
                    found.add(new Kept(
                            point.migrationId(),
                            table,
                            RestorePoints.keepsColumns(point.before(), point.after(), tableId)));
                }
            }
        }
        found.removeIf(kept -> kept.keepsColumns && kept.table.beforeId() == kept.table.afterId());
        return found;
    }

    private boolean isFull(long migrationId, RestorePoint.Table table) {
        int count = table.changedKeys().size() + counts.getOrDefault(List.of(migrationId, table.id()), 0);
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
            Row row = rows.pollLastEntry().getValue();
            counts.merge(List.of(row.migrationId(), row.tableId()), -1, Integer::sum);
            open.remove(row.tableId());
        }
    }

    /** Returns the changes of the transaction's commit with the rows. */
    Changes addTo(Changes changes) {
        return rows.isEmpty() ? changes : changes.with(new RecordChangedKeys(List.copyOf(rows.values())));
    }
}
