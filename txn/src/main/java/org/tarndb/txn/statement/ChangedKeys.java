package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKey;
import org.tarndb.txn.shared.RestorePoints;

/**
 * The rows that a transaction has given another key or partition after a migration changed or dropped their values. An
 * undo pairs rows by their keys, so the commit lists these rows in that migration's restore point. Not thread-safe.
 *
 * <p>The tip has every restore point that matters, because a row's lock keeps later migrations from changing it.
 */
public final class ChangedKeys {
    private static final int MAX_DESCRIPTION_LENGTH = 400;

    /** A table of a restore point. */
    private record Kept(long migrationId, RestorePoint.Table table, boolean keepsColumns) {
        boolean isAffected(DatabaseVersion tip, byte[] key) {
            byte[] after = row(tip.table(table.afterId()), key);
            byte[] before = after == null ? null : row(tip.table(table.beforeId()), key);
            return before != null && !(keepsColumns && Arrays.equals(before, after));
        }

        private static byte @Nullable [] row(@Nullable TableVersion data, byte[] key) {
            return data == null ? null : data.rows().get(key);
        }
    }

    private final List<RecordChangedKey> records = new ArrayList<>();

    /** The tables of {@link #points} that can list more rows, by table ID. */
    private final Map<Long, List<Kept>> open = new HashMap<>();

    private List<RestorePoint> points = List.of();

    /**
     * Reports a locked row that is leaving its key. Requires a pin.
     *
     * @param key the earlier key, or null if any row of the table may get another one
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
            records.add(new RecordChangedKey(kept.migrationId, tableId, abbreviate(description.get())));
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
        return found;
    }

    private boolean isFull(long migrationId, RestorePoint.Table table) {
        long own = records.stream()
                .filter(record -> record.migrationId() == migrationId && record.rowsOf() == table.id())
                .count();
        return table.changedKeys().size() + own >= RestorePoint.MAX_CHANGED_KEYS;
    }

    private static String abbreviate(String text) {
        return text.length() <= MAX_DESCRIPTION_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_DESCRIPTION_LENGTH / 2)) + "...";
    }

    int size() {
        return records.size();
    }

    /** Rolls back all records after the first {@code count}. */
    void truncate(int count) {
        if (records.size() > count) {
            records.subList(count, records.size()).clear();
            open.clear();
        }
    }

    /** Returns the changes of the transaction's commit with the records. */
    Changes addTo(Changes changes) {
        Changes all = changes;
        for (RecordChangedKey record : records) {
            all = all.with(record);
        }
        return all;
    }
}
