package org.tarndb.txn.shared;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.RetainedTables;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;

/** The rules for what restore points keep, for how long, and how they are read. All methods require a pin. */
public final class RestorePoints {
    private static final int MAX_POINTS = 100;
    private static final long DEFAULT_RETENTION_MICROS = TimeUnit.DAYS.toMicros(1);
    private static final long DEFAULT_LIMIT_BYTES = 10L << 30;

    /** The estimated heap size of a definition with its entries in the catalog. */
    private static final long OBJECT_BYTES = 2 << 10;

    private RestorePoints() {}

    static long retentionMicros(Catalog catalog) {
        String text = catalog.property(DatabaseProperty.RESTORE_POINT_RETENTION);
        return text == null
                ? DEFAULT_RETENTION_MICROS
                : ((Interval) SqlType.INTERVAL.parse(text, ZoneOffset.UTC)).toMicros();
    }

    /** Returns the time at which a restore point expires under a catalog's setting. */
    public static long untilMicros(RestorePoint point, Catalog catalog) {
        return point.micros() + Math.min(retentionMicros(catalog), Long.MAX_VALUE / 2);
    }

    /** Returns the restore points that have not expired at a time. */
    static List<RestorePoint> validAt(long micros, Catalog catalog) {
        return retentionMicros(catalog) == 0
                ? List.of()
                : catalog.restorePoints().stream()
                        .filter(point -> untilMicros(point, catalog) > micros)
                        .toList();
    }

    /**
     * Selects the tables that a commit creates, drops or writes, or in which it drops a column or changes a type,
     * together with the other partitions of their root.
     *
     * @param after the catalog after the commit
     * @param ids the source of IDs for the shadow tables
     */
    static List<RestorePoint.Table> tablesOf(Changes changes, Catalog before, Catalog after, LongSupplier ids) {
        Set<Long> written = new HashSet<>();
        for (int i = 0; i < changes.writeSet().tableCount(); i++) {
            written.add(changes.writeSet().tableId(i));
        }
        for (CatalogChange change : changes.catalogChanges()) {
            if (change instanceof CatalogChange.AdoptRows
                    || change instanceof CatalogChange.CreateTable
                    || change instanceof CatalogChange.DropTable
                    || (change instanceof CatalogChange.AlterTable alter && alter.isRewrite())) {
                written.add(change.tableId());
            }
        }
        Set<Long> affected = new HashSet<>(written);
        for (long id : changes.tableIds()) {
            if (before.object(id) instanceof TableDef old
                    && after.object(id) instanceof TableDef table
                    && !keepsColumns(old, table)) {
                affected.add(id);
            }
        }
        Set<Long> kept = new TreeSet<>();
        for (Catalog catalog : List.of(before, after)) {
            Set<Long> roots = new HashSet<>();
            for (long id : affected) {
                if (catalog.object(id) instanceof TableDef table
                        && !table.name().isTemporary()) {
                    List<TableDef> levels = catalog.withAncestors(table);
                    TableDef root = levels.get(levels.size() - 1);
                    if (roots.add(root.id())) {
                        catalog.withPartitions(root).forEach(member -> kept.add(member.id()));
                    }
                }
            }
        }
        List<RestorePoint.Table> tables = new ArrayList<>();
        for (long id : kept) {
            long beforeId = ids.getAsLong();
            tables.add(new RestorePoint.Table(id, beforeId, written.contains(id) ? ids.getAsLong() : beforeId));
        }
        return tables;
    }

    private static boolean keepsColumns(TableDef old, TableDef table) {
        for (int i = 0; i < old.columns().size(); i++) {
            int ordinal = table.ordinalOfNumber(old.columnNumber(i));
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

    /** Returns a view of what some restore points of a version keep for a CSN, or null if they keep nothing. */
    static @Nullable ReadView viewAt(long csn, List<RestorePoint> points, DatabaseVersion source) {
        Catalog catalog = null;
        Map<Long, Long> shadowIds = new HashMap<>();
        for (RestorePoint point : points) {
            if (csn == point.csn() || csn == point.csn() - 1) {
                catalog = csn == point.csn() ? point.after() : catalog != null ? catalog : point.before();
                point.tables()
                        .forEach(table ->
                                shadowIds.put(table.id(), csn == point.csn() ? table.afterId() : table.beforeId()));
            }
        }
        if (catalog == null) {
            return null;
        }
        catalog = catalog.withUnusableIndexes(shadowIds.keySet());
        DatabaseVersion version = DatabaseVersion.empty().withCatalog(catalog);
        for (Map.Entry<Long, Long> kept : shadowIds.entrySet()) {
            version = version.withTable(
                    kept.getKey(), Objects.requireNonNullElse(source.table(kept.getValue()), TableVersion.empty()));
        }
        VersionReadView.Guard guard = (table, read) -> {
            if (!shadowIds.containsKey(table.id())) {
                throw new TarnException(
                                ErrorCode.VERSION_NOT_AVAILABLE,
                                "version of " + table.describe() + " as of CSN " + csn + " is not available")
                        .withDetail("A restore point keeps only the tables whose data its migration has affected.");
            }
            return read;
        };
        return new VersionReadView(
                version.withCsn(csn), catalog, WriteSet.EMPTY, VersionReadView.NO_INDEXES, null, Set.of(), null, guard);
    }

    /** Returns the space that each restore point adds on this node to the tables and the newer points, by migration ID. */
    public static Map<Long, Long> sizes(DatabaseVersion version) {
        return fitting(version, version.catalog().restorePoints(), Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Returns the IDs of the migrations whose restore points have expired at a time, or exceed a limit. */
    static List<Long> excess(DatabaseVersion version, long micros, StoreManager stores) {
        Catalog catalog = version.catalog();
        String text = catalog.property(DatabaseProperty.MAX_RESTORE_POINT_SIZE);
        long heapBytes = Runtime.getRuntime().maxMemory() / 8;
        // On a full disk, dropping a table must free its space.
        long availableBytes = stores.hasDirectory() ? stores.directory().freeBytes() : heapBytes;
        long limitBytes = Math.min(text == null ? DEFAULT_LIMIT_BYTES : Long.parseLong(text), availableBytes);
        Map<Long, Long> kept = fitting(version, validAt(micros, catalog), limitBytes, heapBytes);
        return catalog.restorePoints().stream()
                .map(RestorePoint::migrationId)
                .filter(id -> !kept.containsKey(id))
                .toList();
    }

    /** Returns the sizes of the restore points that fit, newest first. One that is too large displaces no older one. */
    private static Map<Long, Long> fitting(
            DatabaseVersion version, List<RestorePoint> points, long limitBytes, long definitionLimitBytes) {
        Map<Long, Long> sizes = new HashMap<>();
        Map<Long, Long> successorIds = new HashMap<>();
        Catalog newer = version.catalog();
        long total = 0;
        long definitionTotal = 0;
        for (int i = points.size() - 1; i >= 0 && sizes.size() < MAX_POINTS; i--) {
            RestorePoint point = points.get(i);
            long definitions = OBJECT_BYTES
                    * (point.after().idsNotSharedWith(newer).size()
                            + point.before().idsNotSharedWith(point.after()).size());
            long bytes = definitions;
            for (RestorePoint.Table table : point.tables()) {
                TableVersion after = version.table(table.afterId());
                bytes += RetainedTables.bytesNotIn(
                        after, version.table(successorIds.getOrDefault(table.id(), table.id())));
                bytes += RetainedTables.bytesNotIn(version.table(table.beforeId()), after);
            }
            if (total + bytes <= limitBytes && definitionTotal + definitions <= definitionLimitBytes) {
                total += bytes;
                definitionTotal += definitions;
                newer = point.before();
                sizes.put(point.migrationId(), bytes);
                point.tables().forEach(table -> successorIds.put(table.id(), table.beforeId()));
            }
        }
        return sizes;
    }
}
