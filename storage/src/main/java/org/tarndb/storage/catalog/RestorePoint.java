package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.storage.format.Stored;

/**
 * The definitions, and the affected tables, as they were just before and just after the commit of a migration. The
 * catalogs share all other objects with the database's. Immutable. See docs/internals/migrations.md.
 *
 * @param userId the session user of the migration
 * @param csn the CSN of the commit. The earlier state is that of the preceding number.
 * @param micros the time of the commit
 * @param parents the keys whose departures are logged, because the undo may restore references to them
 * @param keyLogs the logs by their IDs
 */
public record RestorePoint(
        long migrationId,
        long userId,
        Loss loss,
        long csn,
        long micros,
        Catalog before,
        Catalog after,
        List<Table> tables,
        List<ReferencedColumns> parents,
        Map<Long, KeyLog> keyLogs) {
    /** The option that marks the shadow tables of restore points. */
    public static final String OPTION = "restore_point";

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
     * @param changedKeys descriptions of rows that have got another key, which earlier versions stored instead of a log
     * @param keepsKeys whether the migration is known to have given no row a primary key that a row had before it
     * @param updatedColumns the numbers of the only columns that the migration may have written, if it is known to have
     *     only updated rows under their keys; otherwise empty
     */
    public record Table(
            @Stored(1) long id,
            @Stored(2) long beforeId,
            @Stored(3) long afterId,
            @Stored(4) List<String> changedKeys,
            @Stored(value = 5, optional = true) boolean keepsKeys,
            @Stored(value = 6, optional = true) List<Integer> updatedColumns) {}

    /** The form in a stored catalog. Each catalog is described by its difference from the next newer one. */
    record StoredPoint(
            @Stored(1) long migrationId,
            @Stored(2) long csn,
            @Stored(3) long micros,
            @Stored(4) CatalogDifference before,
            @Stored(5) CatalogDifference after,
            @Stored(6) List<Table> tables,
            @Stored(7) long userId,
            @Stored(8) Loss loss,
            @Stored(9) List<KeyLog.Change> keyChanges) {}

    public RestorePoint {
        tables = List.copyOf(tables);
    }

    /** Creates a restore point with empty logs. */
    public RestorePoint(
            long migrationId,
            long userId,
            Loss loss,
            long csn,
            long micros,
            Catalog before,
            Catalog after,
            List<Table> tables) {
        this(
                migrationId,
                userId,
                loss,
                csn,
                micros,
                before,
                after,
                tables,
                loss == Loss.NONE ? List.of() : parentsOf(before, after, tables),
                Map.of());
    }

    private RestorePoint withLogs(List<KeyLog.Change> stored) {
        Map<Long, KeyLog> logs = new TreeMap<>();
        byLog(stored).forEach((id, changes) -> logs.put(id, KeyLog.of(changes)));
        return new RestorePoint(migrationId, userId, loss, csn, micros, before, after, tables, parents, logs);
    }

    /** Returns whether a shadow table belongs to a restore point. It never changes, so it is never compacted. */
    public static boolean owns(TableDef table) {
        return table.options().containsKey(OPTION);
    }

    /** Returns the IDs of the tables whose rows are kept. */
    public List<Long> tableIds() {
        return tables.stream().map(Table::id).toList();
    }

    /**
     * Returns whether the undo may have to tell the newer references in an earlier table from the others. Its log then
     * has the reused keys of all rows, and not only of those that the migration has changed.
     */
    public boolean comparesReferences(TableDef old) {
        return old.foreignKeys().stream()
                .anyMatch(key -> !new ForeignKeyReference(old, key).existsIn(after)
                        || tables.stream()
                                .anyMatch(table -> table.id == key.referencedTableId()
                                        && (!table.keepsKeys
                                                || key.referencedIndexId() != ForeignKeyDef.PRIMARY_KEY
                                                || before.requireTable(table.id).isPartitioned())));
    }

    /** Returns the IDs of the tables in which a key may denote different rows before and after the migration. */
    public List<Long> reassignedTableIds() {
        return tables.stream()
                .filter(table -> !table.keepsKeys && table.beforeId != table.afterId)
                .map(Table::id)
                .toList();
    }

    /** Returns the keys to which the undo may restore references, and whose tables it does not create. */
    public static List<ReferencedColumns> parentsOf(Catalog before, Catalog after, List<Table> tables) {
        Set<ReferencedColumns> parents = new LinkedHashSet<>();
        for (Table kept : tables) {
            if (before.object(kept.id) instanceof TableDef table && !table.isPartitioned()) {
                for (ForeignKeyDef key : table.foreignKeys()) {
                    if (after.object(key.referencedTableId()) != null
                            && (kept.beforeId != kept.afterId || !keepsColumns(key, table, after))) {
                        parents.add(ReferencedColumns.of(key));
                    }
                }
            }
        }
        return List.copyOf(parents);
    }

    /** Returns whether a later definition of a table has the stored values of all its columns. */
    public static boolean keepsColumns(TableDef old, TableDef table) {
        for (int i = 0; i < old.columns().size(); i++) {
            int ordinal = table.ordinalOfSameColumn(old, i);
            if (ordinal < 0
                    || !table.columns()
                            .get(ordinal)
                            .type()
                            .equals(old.columns().get(i).type())
                    || (old.columns().get(i).isGenerated()
                            && !table.columns().get(ordinal).isGenerated())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a later catalog has the referencing columns of a foreign key with the same types. */
    public static boolean keepsColumns(ForeignKeyDef key, TableDef table, Catalog after) {
        return after.object(table.id()) instanceof TableDef later
                && key.columns().stream().allMatch(old -> {
                    int ordinal = later.ordinalOfSameColumn(table, old);
                    return ordinal >= 0
                            && later.layout()
                                    .type(ordinal)
                                    .equals(table.layout().type(old));
                });
    }

    public KeyLog keyLog(long id) {
        return keyLogs.getOrDefault(id, KeyLog.EMPTY);
    }

    /** Returns the {@linkplain Partitions#qualify qualified} keys that rows have taken between two states of the logs. */
    public static List<byte[]> keysTaken(List<RestorePoint> earlier, List<RestorePoint> later) {
        Map<Long, RestorePoint> known = new HashMap<>();
        earlier.forEach(point -> known.put(point.migrationId, point));
        List<byte[]> keys = new ArrayList<>();
        for (RestorePoint point : later) {
            RestorePoint old = known.getOrDefault(point.migrationId, point);
            point.keyLogs.forEach(
                    (id, log) -> log
                            .changes()
                            .subList(
                                    old.keyLog(id).changes().size(),
                                    log.changes().size())
                            .stream()
                            .filter(change -> change.kind() == KeyLog.Kind.TAKEN)
                            .forEach(change -> keys.add(KeyLog.decode(change.key()))));
        }
        return keys;
    }

    /**
     * Returns a copy with the key changes of a commit.
     *
     * @param laterId see {@link KeyLog.Change#migrationId}
     */
    public RestorePoint withKeyChanges(List<KeyLog.Change> changes, long laterId) {
        Map<Long, KeyLog> logs = new TreeMap<>(keyLogs);
        byLog(changes).forEach((id, added) -> logs.put(id, keyLog(id).with(added, laterId)));
        return new RestorePoint(migrationId, userId, loss, csn, micros, before, after, tables, parents, logs);
    }

    private static Map<Long, List<KeyLog.Change>> byLog(List<KeyLog.Change> changes) {
        return changes.stream().collect(Collectors.groupingBy(KeyLog.Change::logId));
    }

    /** Returns a copy with another of the {@link Table#changedKeys} of a table. */
    public RestorePoint withChangedKey(long tableId, String row) {
        List<Table> changed = new ArrayList<>(tables);
        changed.replaceAll(table -> table.id == tableId
                ? new Table(
                        table.id,
                        table.beforeId,
                        table.afterId,
                        Stream.concat(table.changedKeys.stream(), Stream.of(row))
                                .toList(),
                        table.keepsKeys,
                        table.updatedColumns)
                : table);
        return new RestorePoint(migrationId, userId, loss, csn, micros, before, after, changed, parents, keyLogs);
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
                    point.loss,
                    point.keyLogs.values().stream()
                            .flatMap(log -> log.changes().stream())
                            .toList()));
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
                                    point.tables)
                            .withLogs(point.keyChanges));
        }
        return points;
    }
}
