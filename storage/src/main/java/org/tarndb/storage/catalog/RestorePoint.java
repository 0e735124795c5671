package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tarndb.storage.format.Stored;

/**
 * The definitions, and the affected tables, as they were just before and just after the commit of a migration. The
 * catalogs share all other objects with the database's. Immutable. See docs/internals/migrations.md.
 *
 * @param userId the session user of the migration
 * @param csn the CSN of the commit. The earlier state is that of the preceding number.
 * @param micros the time of the commit
 */
public record RestorePoint(
        long migrationId,
        long userId,
        Loss loss,
        long csn,
        long micros,
        Catalog before,
        Catalog after,
        List<Table> tables) {
    /** The option that marks the shadow tables of restore points. */
    public static final String OPTION = "restore_point";

    /** The number of rows that {@link Table#changedKeys} and {@link Table#reusedKeys} each describe at most. */
    public static final int MAX_CHANGED_KEYS = 10;

    /** What a migration has dropped or overwritten, in descending order of importance. */
    public enum Loss {
        DATA,
        /** A small part of the rows, without DDL, as in one of many batches. */
        FEW_ROWS,
        /** No stored value. */
        NONE
    }

    /**
     * A table whose rows are kept. The two IDs name shadow tables, and are equal if the migration has changed no row. A
     * version without rows has no shadow table.
     *
     * @param changedKeys descriptions of the first rows that the migration has changed, and that have got another key or partition since
     * @param reusedKeys descriptions of the first keys of changed or inserted rows that another row has taken since
     */
    public record Table(
            @Stored(1) long id,
            @Stored(2) long beforeId,
            @Stored(3) long afterId,
            @Stored(4) List<String> changedKeys,
            @Stored(5) List<String> reusedKeys) {
        public List<String> keys(boolean areReused) {
            return areReused ? reusedKeys : changedKeys;
        }

        private Table withKey(String row, boolean isReused) {
            List<String> keys = Stream.concat(keys(isReused).stream(), Stream.of(row))
                    .distinct()
                    .limit(MAX_CHANGED_KEYS)
                    .toList();
            return new Table(id, beforeId, afterId, isReused ? changedKeys : keys, isReused ? keys : reusedKeys);
        }
    }

    /** The form in a stored catalog. Each catalog is described by its difference from the next newer one. */
    record StoredPoint(
            @Stored(1) long migrationId,
            @Stored(2) long csn,
            @Stored(3) long micros,
            @Stored(4) CatalogDifference before,
            @Stored(5) CatalogDifference after,
            @Stored(6) List<Table> tables,
            @Stored(7) long userId,
            @Stored(8) Loss loss) {}

    public RestorePoint {
        tables = List.copyOf(tables);
    }

    /** Returns whether a shadow table belongs to a restore point. It never changes, so it is never compacted. */
    public static boolean owns(TableDef table) {
        return table.options().containsKey(OPTION);
    }

    /** Returns the IDs of the tables whose rows are kept. */
    public List<Long> tableIds() {
        return tables.stream().map(Table::id).toList();
    }

    /** Returns a copy that describes another row among the {@link Table#keys} of a table, if there is room. */
    public RestorePoint withChangedKey(long tableId, String row, boolean isReused) {
        List<Table> changed = new ArrayList<>(tables);
        changed.replaceAll(table -> table.id == tableId ? table.withKey(row, isReused) : table);
        return new RestorePoint(migrationId, userId, loss, csn, micros, before, after, changed);
    }

    /** Encodes the restore points of a catalog, newest first. */
    static List<StoredPoint> encode(Catalog catalog) {
        List<RestorePoint> points = catalog.restorePoints();
        List<StoredPoint> stored = new ArrayList<>();
        Catalog newer = catalog;
        for (int i = points.size() - 1; i >= 0; i--) {
            RestorePoint point = points.get(i);
            stored.add(new StoredPoint(
                    point.migrationId,
                    point.csn,
                    point.micros,
                    CatalogDifference.between(point.before, point.after),
                    CatalogDifference.between(point.after, newer),
                    point.tables,
                    point.userId,
                    point.loss));
            newer = point.before;
        }
        return stored;
    }

    static List<RestorePoint> decode(List<StoredPoint> stored, Catalog catalog) {
        List<RestorePoint> points = new ArrayList<>();
        Catalog newer = catalog;
        for (StoredPoint point : stored) {
            Catalog after = point.after.applyTo(newer);
            newer = point.before.applyTo(after);
            points.add(
                    0,
                    new RestorePoint(
                            point.migrationId,
                            point.userId,
                            point.loss,
                            point.csn,
                            point.micros,
                            newer,
                            after,
                            point.tables));
        }
        return points;
    }
}
